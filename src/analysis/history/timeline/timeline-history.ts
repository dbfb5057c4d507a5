/**
 * Collects the data that the timeline displays for a run: commits, key events, incidents, epochs,
 * and availability.
 *
 * `TimelineHistory` reads the run's events in order and keeps a summary of bounded size.
 * `downsampled-times.ts` stores the timestamps of commits and key events, and `spans.ts` stores
 * outages, recoveries, and failovers. Availability needs the cluster's state, so
 * `availability-history.ts` records it while the run is simulated.
 */

import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { keyEventKindOf } from '../../../sim/aurora/narration/key-events.ts';
import type { AuroraNote, NoteOf } from '../../../sim/aurora/notes/notes.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { InstancePlacement } from '../../../sim/aurora/volume/topology.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { isDownOrDestroyed, isUp, type WithNodeState } from '../../../status/components/nodes.ts';
import { isZoneDown } from '../../../status/components/zones.ts';
import type { AvailabilityChange } from './availability-history.ts';
import { DownsampledTimestamps } from './downsampled-times.ts';
import { SpanTracker, type TimeSpan } from './spans.ts';

/**
 * A `machine` or `zone` incident is an outage. A `recovery` or `failover` incident is an operation
 * in progress.
 */
export type IncidentKind = 'machine' | 'zone' | 'recovery' | 'failover';
/** The interval of an outage, a recovery, or a failover. */
export type IncidentSpan = TimeSpan<IncidentKind>;

/** Marks the time at which a writer opened the volume with a new epoch. */
export interface VolumeEpochMarker {
  readonly epoch: number;
  readonly atUs: Micros;
  readonly writer: string;
}

/** An interval for which there is no timeline data, because its events were evicted. */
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

/** The maximum number of epochs to keep. The oldest are dropped first. */
const MAX_EPOCHS = 2_000;

/**
 * Builds the timeline data incrementally from a run's events. When the user forks the run at an
 * earlier time, `truncateFrom` discards only the data from that time on.
 */
export class TimelineHistory implements TimelineData {
  readonly commits = new DownsampledTimestamps();
  readonly keyEvents = new DownsampledTimestamps();
  readonly placement: InstancePlacement;
  availability: readonly AvailabilityChange[] = [];
  readonly #spans = new SpanTracker<IncidentKind>();
  #epochs: VolumeEpochMarker[] = [];
  #gaps: HistoryGap[] = [];

  constructor(placement: InstancePlacement) {
    this.placement = placement;
  }

  get incidents(): readonly IncidentSpan[] {
    return this.#spans.all;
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
  }

  /**
   * Records an interval whose events are no longer available. The history makes no guess about the
   * interval itself, and reads the state at its end from the view `after`.
   */
  skipGap(gap: HistoryGap, after: ClusterView): void {
    this.#gaps = [...this.#gaps, gap];
    const { toUs: fromUs } = gap;
    for (const node of [...after.hosts, ...after.instances]) this.#trackNode(node.id, node, fromUs);
    for (const { az } of after.zones) this.#trackZone(az, isZoneDown(after, az), fromUs);
  }

  truncateFrom(fromUs: Micros): void {
    this.commits.truncateFrom(fromUs);
    this.keyEvents.truncateFrom(fromUs);
    this.#spans.truncateFrom(fromUs);
    this.#epochs = this.#epochs.filter(({ atUs }) => atUs < fromUs);
    this.#gaps = this.#gaps.filter((gap) => gap.fromUs < fromUs);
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
        ].slice(-MAX_EPOCHS);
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
