import type { AvailabilityChange } from '../../../analysis/history/timeline/availability-history.ts';
import type {
  IncidentSpan,
  TimelineData,
} from '../../../analysis/history/timeline/timeline-history.ts';
import { formatClockTime } from '../../../sim/aurora/narration/clock-text.ts';
import { isInstanceId, zoneOfHost, zoneOfInstance } from '../../../sim/aurora/volume/topology.ts';
import type { VolumeAvailability } from '../../../status/cluster/classify.ts';

/**
 * Returns a short description of the volume's availability for the timeline. Empty if reads and
 * writes work and all segments are healthy.
 */
export function describeAvailability({
  writes,
  reads,
  worst,
  stallReason,
}: VolumeAvailability): string {
  const segmentsText =
    worst && worst.healthy < worst.copies
      ? `PG ${worst.group} has ${worst.healthy} of ${worst.copies} segments`
      : null;
  if (reads === 'lost')
    return `reads and writes unavailable: ${segmentsText ?? 'no segment responds'}`;
  if (writes === 'lost')
    return `writes unavailable, data at risk: ${segmentsText ?? 'too few segments'}`;
  const reasons = {
    'no writer': 'no writer is available',
    'too few acks': 'too few segments respond',
  };
  const reason = stallReason === null ? (segmentsText ?? '') : reasons[stallReason];
  if (reads === 'blocked') return 'reads and writes blocked: no instance is available';
  if (writes === 'blocked') return `writes blocked: ${reason}`;
  return segmentsText === null ? '' : `writes continue: ${segmentsText}`;
}

/**
 * Returns the volume's availability at the given time, or null if that history has been discarded
 * or never recorded.
 */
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

/** True if the instance or storage node is in the given Availability Zone. */
const isHostInZone = ({ placement = {} }: TimelineData, host: string, az: string): boolean =>
  (isInstanceId(host) ? zoneOfInstance(host, placement) : zoneOfHost(host)) === az;

const covers = (us: number, { fromUs, toUs }: IncidentSpan): boolean =>
  fromUs <= us && (toUs === null || us < toUs);

/** If more hosts than this are down, the text gives their count instead of their names. */
const MAX_NAMED_HOSTS = 3;

/**
 * Describes the outages, recoveries and failovers in progress at the given time. A failed zone is
 * listed instead of its hosts.
 */
export function describeIncidentsAt(track: TimelineData, us: number): string {
  const active = track.incidents.filter((incident) => covers(us, incident));
  const zones = active.filter(({ kind }) => kind === 'zone').map(({ id }) => id);
  const hosts = active.filter(
    ({ kind, id }) => kind === 'machine' && !zones.some((az) => isHostInZone(track, id, az)),
  );
  const others = active.filter(({ kind }) => kind !== 'machine').map(incidentLabel);
  const named =
    hosts.length > MAX_NAMED_HOSTS
      ? [`${hosts.length} nodes and instances down`]
      : hosts.map(incidentLabel);
  return [...others, ...named].join(', ');
}

/** A notable point on the timeline that the user can jump to. */
export interface TimelineLandmark {
  readonly key: string;
  readonly atUs: number;
  readonly text: string;
}

/** Lists outages, recoveries, epoch changes and availability changes, oldest first. */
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

const isPartOfZoneOutage = (track: TimelineData, { id, fromUs }: IncidentSpan): boolean =>
  track.incidents.some(
    (zone) => zone.kind === 'zone' && isHostInZone(track, id, zone.id) && covers(fromUs, zone),
  );

/** Lists the points at which reads or writes become blocked, become unavailable, or resume. */
function availabilityLandmarks({ availability }: TimelineData): readonly TimelineLandmark[] {
  return availability.flatMap((change, i) => {
    const before = availability[i - 1];
    const { fromUs, writes, reads } = change;
    if (!before || (before.writes === writes && before.reads === reads)) return [];
    const text =
      writes === 'available' && reads === 'available'
        ? 'reads and writes resume'
        : describeAvailability(change);
    return [{ key: `level ${fromUs}`, atUs: fromUs, text }];
  });
}
