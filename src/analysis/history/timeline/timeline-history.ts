import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { keyEventKindOf } from '../../../sim/aurora/narration/key-events.ts';
import type { AuroraNote, NoteOf } from '../../../sim/aurora/notes/notes.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { isDownOrDestroyed, isUp, type WithNodeState } from '../../../status/components/nodes.ts';
import { isZoneDown } from '../../../status/components/zones.ts';
import { DownsampledTimestamps } from './downsampled-times.ts';
import { SpanTracker, type TimeSpan } from './spans.ts';
import {
  type ClusterTopology,
  computeAvailability,
  initialVolumeStatus,
  type VolumeAvailability,
  type VolumeStatus,
  volumeStatusAfterEvent,
  volumeStatusFromView,
} from './volume-status.ts';

/** `node` and `zone` are down; `recovery` and `failover` are under way. */
export type IncidentKind = 'machine' | 'zone' | 'recovery' | 'failover';
/** A stretch of the timeline during which something was down or under way. */
export type IncidentSpan = TimeSpan<IncidentKind>;

/** From a moment on. */
export interface AvailabilityChange extends VolumeAvailability {
  readonly fromUs: Micros;
}

/** A volume epoch, from the moment its writer had the volume open. */
export interface VolumeEpochMarker {
  readonly epoch: number;
  readonly atUs: Micros;
  readonly writer: string;
}

/** A stretch of the run of which nothing was read: its accounts were gone before anybody looked. */
export interface HistoryGap {
  readonly fromUs: Micros;
  readonly toUs: Micros;
}

/** What the timeline is painted from. */
export interface TimelineData {
  readonly commits: DownsampledTimestamps;
  readonly keyEvents: DownsampledTimestamps;
  readonly incidents: readonly IncidentSpan[];
  /** In order; the first from the beginning on. */
  readonly availability: readonly AvailabilityChange[];
  readonly epochs: readonly VolumeEpochMarker[];
  readonly gaps: readonly HistoryGap[];
}

/** Changes are few; older ones are let go of. */
const MAX_ENTRIES = 2_000;

interface StatusChange extends AvailabilityChange {
  readonly status: VolumeStatus;
}

/**
 * What a run's timeline shows, event by event. What a change of the past leaves as it was is kept: `truncateFrom`
 * goes back to how things stood at the fork.
 */
export class TimelineHistory implements TimelineData {
  readonly commits = new DownsampledTimestamps();
  readonly keyEvents = new DownsampledTimestamps();
  readonly #spans = new SpanTracker<IncidentKind>();
  readonly #topology: ClusterTopology;
  #changes: StatusChange[];
  #epochs: VolumeEpochMarker[] = [];
  #gaps: HistoryGap[] = [];

  constructor(topology: ClusterTopology) {
    this.#topology = topology;
    const status = initialVolumeStatus(topology);
    this.#changes = [{ fromUs: 0, status, ...computeAvailability(status, topology) }];
  }

  get incidents(): readonly IncidentSpan[] {
    return this.#spans.all;
  }
  get availability(): readonly AvailabilityChange[] {
    return this.#changes;
  }
  get epochs(): readonly VolumeEpochMarker[] {
    return this.#epochs;
  }
  get gaps(): readonly HistoryGap[] {
    return this.#gaps;
  }

  read(event: AuroraEvent): void {
    const { timeUs, notes } = event;
    if (keyEventKindOf(event) !== null) this.keyEvents.add(timeUs);
    for (const note of notes) this.#onNote(note, timeUs);
    this.#updateStatus(event);
  }

  /** Events of a stretch are gone: what they did is not guessed, and what they led to is looked at. */
  skipGap(gap: HistoryGap, after: ClusterView): void {
    this.#gaps = [...this.#gaps, gap];
    const status = volumeStatusFromView(after, this.#topology);
    const { toUs: fromUs } = gap;
    this.#changes.push({ fromUs, status, ...computeAvailability(status, this.#topology) });
    for (const node of [...after.hosts, ...after.instances]) this.#trackNode(node.id, node, fromUs);
    for (const { az } of after.zones) this.#trackZone(az, isZoneDown(after, az), fromUs);
  }

  truncateFrom(fromUs: Micros): void {
    this.commits.truncateFrom(fromUs);
    this.keyEvents.truncateFrom(fromUs);
    this.#spans.truncateFrom(fromUs);
    this.#epochs = this.#epochs.filter(({ atUs }) => atUs < fromUs);
    this.#gaps = this.#gaps.filter((gap) => gap.fromUs < fromUs);
    const retained = this.#changes.filter((change) => change.fromUs < fromUs);
    // The first is how every run begins.
    this.#changes = retained.length > 0 ? retained : this.#changes.slice(0, 1);
  }

  #updateStatus(event: AuroraEvent): void {
    const last = this.#changes.at(-1);
    if (last === undefined) return;
    const status = volumeStatusAfterEvent(last.status, event, this.#topology);
    if (status === last.status) return;
    const fromUs = event.timeUs;
    const change = { fromUs, status, ...computeAvailability(status, this.#topology) };
    // What comes about within one microsecond is one change.
    if (last.fromUs === fromUs && this.#changes.length > 1) this.#changes.pop();
    this.#changes.push(change);
    if (this.#changes.length > MAX_ENTRIES) this.#evictOldest();
  }

  #evictOldest(): void {
    const [first] = this.#changes;
    const rest = this.#changes.slice(-MAX_ENTRIES / 2);
    const toUs = rest[0]?.fromUs;
    if (first === undefined || toUs === undefined) return;
    this.#changes = [first, ...rest];
    this.#gaps = [{ fromUs: 0, toUs }, ...this.#gaps.filter((gap) => gap.toUs > toUs)];
  }

  #onNote(note: AuroraNote, timeUs: Micros): void {
    switch (note.type) {
      case 'commit-returned':
        this.commits.add(timeUs);
        break;
      case 'node':
        this.#trackNode(note.host, note, timeUs);
        break;
      case 'instance':
        this.#trackNode(note.instance, note, timeUs);
        this.#spans.end('recovery', note.instance, timeUs);
        break;
      case 'zone':
        this.#trackZone(note.az, isDownOrDestroyed(note), timeUs);
        break;
      default:
        this.#trackRecovery(note, timeUs);
    }
  }

  #trackNode(id: string, node: WithNodeState, timeUs: Micros): void {
    if (isDownOrDestroyed(node)) this.#spans.begin('machine', id, timeUs);
    if (isUp(node)) this.#spans.end('machine', id, timeUs);
  }

  #trackZone(az: string, isDown: boolean, timeUs: Micros): void {
    if (isDown) this.#spans.begin('zone', az, timeUs);
    else this.#spans.end('zone', az, timeUs);
  }

  #trackRecovery(note: AuroraNote, timeUs: Micros): void {
    switch (note.type) {
      case 'recovery':
        this.#spans.begin('recovery', note.instance, timeUs);
        break;
      case 'volume-opened':
        this.#spans.end('recovery', note.instance, timeUs);
        this.#spans.end('machine', note.instance, timeUs);
        this.#epochs = [
          ...this.#epochs,
          { epoch: note.epoch, atUs: timeUs, writer: note.instance },
        ].slice(-MAX_ENTRIES);
        break;
      case 'failover':
        this.#trackFailover(note, timeUs);
    }
  }

  #trackFailover({ step, from }: NoteOf<'failover'>, timeUs: Micros): void {
    if (step === 'done' || step === 'cancelled') this.#spans.end('failover', from, timeUs);
    else this.#spans.begin('failover', from, timeUs);
  }
}
