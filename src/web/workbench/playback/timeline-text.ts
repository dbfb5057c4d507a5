import type {
  AvailabilityChange,
  IncidentSpan,
  TimelineData,
} from '../../../analysis/history/timeline/timeline-history.ts';
import type { VolumeAvailability } from '../../../analysis/history/timeline/volume-status.ts';
import { formatClockTime } from '../../../sim/aurora/narration/clock-text.ts';
import { isInstanceId, zoneOfHost, zoneOfInstance } from '../../../sim/aurora/volume/topology.ts';

/** What the bands mean, in as few words as it takes; empty while all is well and all copies are there. */
export function describeAvailability({
  writes,
  reads,
  worst,
  stallReason,
}: VolumeAvailability): string {
  const segmentsText =
    worst && `PG ${worst.group} has ${worst.healthy} of ${worst.copies} segments`;
  if (reads === 'lost')
    return `reads and writes unavailable: ${segmentsText ?? 'no segment responds'}`;
  if (writes === 'lost')
    return `writes unavailable, data at risk: ${segmentsText ?? 'too few segments'}`;
  const reasons = {
    'no writer': 'no writer is available',
    'not heard': 'too few segments respond',
  };
  const reason = stallReason === null ? (segmentsText ?? '') : reasons[stallReason];
  if (reads === 'waits') return 'reads and writes blocked: no instance is available';
  if (writes === 'waits') return `writes blocked: ${reason}`;
  return segmentsText === null ? '' : `writes continue: ${segmentsText}`;
}

/** How available the volume was at a moment; null where that is not known. */
export function availabilityAt(track: TimelineData, us: number): AvailabilityChange | null {
  if (track.gaps.some(({ fromUs, toUs }) => us >= fromUs && us < toUs)) return null;
  return track.availability.findLast(({ fromUs }) => fromUs <= us) ?? null;
}

const INCIDENT_LABELS: { readonly [K in IncidentSpan['kind']]: (id: string) => string } = {
  machine: (id) => `${id} down`,
  zone: (id) => `Availability Zone ${id} down`,
  recovery: (id) => `crash recovery on ${id}`,
  failover: (id) => `failover from ${id}`,
};

const incidentLabel = ({ kind, id }: Pick<IncidentSpan, 'kind' | 'id'>): string =>
  INCIDENT_LABELS[kind](id);

/** Whether a machine stands in a zone. */
const isHostInZone = (host: string, az: string): boolean =>
  (isInstanceId(host) ? zoneOfInstance(host) : zoneOfHost(host)) === az;

const covers = (us: number, { fromUs, toUs }: IncidentSpan): boolean =>
  fromUs <= us && (toUs === null || us < toUs);

/** More machines than this are counted rather than named. */
const MAX_NAMED_HOSTS = 3;

/** What was down or under way at a moment: a zone rather than its machines. */
export function describeIncidentsAt(track: TimelineData, us: number): string {
  const active = track.incidents.filter((incident) => covers(us, incident));
  const zones = active.filter(({ kind }) => kind === 'zone').map(({ id }) => id);
  const hosts = active.filter(
    ({ kind, id }) => kind === 'machine' && !zones.some((az) => isHostInZone(id, az)),
  );
  const others = active.filter(({ kind }) => kind !== 'machine').map(incidentLabel);
  const named =
    hosts.length > MAX_NAMED_HOSTS
      ? [`${hosts.length} nodes and instances down`]
      : hosts.map(incidentLabel);
  return [...others, ...named].join(', ');
}

/** A moment that one may want to go to. */
export interface TimelineLandmark {
  readonly key: string;
  readonly atUs: number;
  readonly text: string;
}

/** Outages, recoveries, and changes of what can be written and read, oldest first. */
export function listTimelineLandmarks(track: TimelineData): readonly TimelineLandmark[] {
  const incidents = track.incidents.flatMap((incident) => {
    const { kind, id, fromUs, toUs } = incident;
    const suffix = toUs === null ? ', ongoing' : `, until ${formatClockTime(toUs)}`;
    const inZone = kind === 'machine' && isPartOfZoneOutage(track, incident);
    return inZone
      ? []
      : [{ key: `${kind} ${id} ${fromUs}`, atUs: fromUs, text: incidentLabel(incident) + suffix }];
  });
  const epochs = track.epochs.map(({ epoch, atUs, writer }) => ({
    key: `epoch ${epoch} ${atUs}`,
    atUs,
    text: `${writer} opens the volume in epoch ${epoch}`,
  }));
  return [...incidents, ...epochs, ...availabilityLandmarks(track)].toSorted(
    (a, b) => a.atUs - b.atUs,
  );
}

const isPartOfZoneOutage = ({ incidents }: TimelineData, { id, fromUs }: IncidentSpan): boolean =>
  incidents.some(
    (zone) => zone.kind === 'zone' && isHostInZone(id, zone.id) && covers(fromUs, zone),
  );

/** Moments at which writes or reads begin to wait, are lost, or go on. */
function availabilityLandmarks({ availability }: TimelineData): readonly TimelineLandmark[] {
  return availability.flatMap((change, i) => {
    const before = availability[i - 1];
    const { fromUs, writes, reads } = change;
    if (!before || (before.writes === writes && before.reads === reads)) return [];
    const text =
      writes === 'yes' && reads === 'yes'
        ? 'reads and writes resume'
        : describeAvailability(change);
    return [{ key: `level ${fromUs}`, atUs: fromUs, text }];
  });
}
