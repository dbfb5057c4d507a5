/**
 * Collects the data that the timeline displays for a run: commits, key events, incidents, epochs,
 * and availability.
 *
 * `TimelineHistory` reads the run's events in order and keeps a summary of bounded size.
 * `downsampled-times.ts` stores the timestamps of commits and key events, and `spans.ts` stores
 * outages, recoveries, and failovers. `volume-status.ts` tracks which segments are reachable and
 * derives read and write availability from the quorums.
 */

import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { keyEventKindOf } from '../../../sim/aurora/narration/key-events.ts';
import type { AuroraNote, NoteOf } from '../../../sim/aurora/notes/notes.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { InstancePlacement } from '../../../sim/aurora/volume/topology.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { isDownOrDestroyed, isUp, type WithNodeState } from '../../../status/components/nodes.ts';
import { isZoneDown } from '../../../status/components/zones.ts';
import { DownsampledTimestamps } from './downsampled-times.ts';
import { SpanTracker, type TimeSpan } from './spans.ts';
import {
  computeAvailability,
  initialVolumeStatus,
  type VolumeAvailability,
  type VolumeStatus,
  type VolumeTopologyConfig,
  volumeStatusAfterEvent,
  volumeStatusFromView,
} from './volume-status.ts';

/**
 * A `machine` or `zone` incident is an outage. A `recovery` or `failover` incident is an operation
 * in progress.
 */
export type IncidentKind = 'machine' | 'zone' | 'recovery' | 'failover';
/** The interval of an outage, a recovery, or a failover. */
export type IncidentSpan = TimeSpan<IncidentKind>;

/** The volume's availability from `fromUs` until the next change. */
export interface AvailabilityChange extends VolumeAvailability {
  readonly fromUs: Micros;
}

/** Marks the time at which a writer opened the volume with a new epoch. */
export interface VolumeEpochMarker {
  readonly epoch: number;
  readonly atUs: Micros;
  readonly writer: string;
}

/** An interval for which there is no timeline data, because its events or entries were evicted. */
export interface HistoryGap {
  readonly fromUs: Micros;
  readonly toUs: Micros;
}

/** The data needed to render the timeline. */
export interface TimelineData {
  readonly commits: DownsampledTimestamps;
  readonly keyEvents: DownsampledTimestamps;
  readonly incidents: readonly IncidentSpan[];
  /** Availability changes in time order. The first entry is at time zero. */
  readonly availability: readonly AvailabilityChange[];
  readonly epochs: readonly VolumeEpochMarker[];
  readonly gaps: readonly HistoryGap[];
  /** The settings that place the run's instances in zones. */
  readonly placement?: InstancePlacement;
}

/**
 * The maximum number of availability changes, and of epochs, to keep. Both are rare, and the oldest
 * are dropped first.
 */
const MAX_ENTRIES = 2_000;

interface StatusChange extends AvailabilityChange {
  readonly status: VolumeStatus;
}

/**
 * Builds the timeline data incrementally from a run's events. When the user forks the run at an
 * earlier time, `truncateFrom` discards only the data from that time on.
 */
export class TimelineHistory implements TimelineData {
  readonly commits = new DownsampledTimestamps();
  readonly keyEvents = new DownsampledTimestamps();
  readonly #spans = new SpanTracker<IncidentKind>();
  readonly #topology: VolumeTopologyConfig;
  #changes: StatusChange[];
  #epochs: VolumeEpochMarker[] = [];
  #gaps: HistoryGap[] = [];

  constructor(topology: VolumeTopologyConfig) {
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
  get placement(): InstancePlacement {
    return this.#topology;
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

  /**
   * Records an interval whose events are no longer available. The history makes no guess about the
   * interval itself, and reads the state at its end from the view `after`.
   */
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
    // Always keep the first entry, because every run starts with the same status.
    this.#changes = retained.length > 0 ? retained : this.#changes.slice(0, 1);
  }

  #updateStatus(event: AuroraEvent): void {
    const last = this.#changes.at(-1);
    if (last === undefined) return;
    const status = volumeStatusAfterEvent(last.status, event, this.#topology);
    if (status === last.status) return;
    const fromUs = event.timeUs;
    const change = { fromUs, status, ...computeAvailability(status, this.#topology) };
    // Merge changes that occur in the same microsecond into one entry.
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
        if (note.cause === 'removal') this.#spans.end('machine', note.instance, timeUs);
        else this.#trackNode(note.instance, note, timeUs);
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
