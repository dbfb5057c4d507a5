import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { type CommitTiming, commitsOf } from '../writes/commit-timing.ts';
import { WriteIndex } from '../writes/write-index.ts';
import { addToHistogram, type Histogram, mergeHistogram } from './histogram.ts';

/**
 * An interval of simulated time, divided into equal slices. Measurements are aggregated per slice.
 */
export interface TimeSlices {
  readonly fromUs: Micros;
  readonly toUs: Micros;
  readonly sliceUs: Micros;
}

const MAX_SLICES = 40;
const MAX_ACKS = 6;
/**
 * How long to keep simulating after the interval ends, so that late acks are counted. They usually
 * arrive within this time.
 */
const LATE_ACK_GRACE_US: Micros = 5_000;

/** Divides an interval into at most `MAX_SLICES` slices. */
export const createTimeSlices = (fromUs: Micros, toUs: Micros): TimeSlices => {
  const sliceUs = Math.max(1, Math.ceil((toUs - fromUs) / MAX_SLICES));
  return { fromUs, toUs, sliceUs };
};

const sliceCount = ({ fromUs, toUs, sliceUs }: TimeSlices): number =>
  Math.max(1, Math.ceil((toUs - fromUs) / sliceUs));

/**
 * Latency histograms aggregated over many runs, with one histogram per time slice. Values are in
 * microseconds.
 */
export interface LatencyHistograms {
  /** The latency of the commits acknowledged in each slice. */
  readonly waits: readonly Histogram[];
  /**
   * `acks[i][slice]` holds the time until ack number i + 1 arrived, for the commits queued in that
   * slice.
   */
  readonly acks: readonly (readonly Histogram[])[];
  /** The time until the write quorum was reached, for the commits queued in each slice. */
  readonly quorums: readonly Histogram[];
  /** The replica lag, sampled each time a replica advanced its read point. */
  readonly lags: readonly Histogram[];
}

export function emptyLatencyHistograms(slices: TimeSlices): LatencyHistograms {
  const emptySeries = (): Histogram[] =>
    Array.from({ length: sliceCount(slices) }, () => new Map());
  const acks = Array.from({ length: MAX_ACKS }, emptySeries);
  return { waits: emptySeries(), acks, quorums: emptySeries(), lags: emptySeries() };
}

/** Adds the counts of `other` to `latencies` in place. Both must use the same time slices. */
export function mergeLatencyHistograms(
  latencies: LatencyHistograms,
  other: LatencyHistograms,
): void {
  const add = (to: readonly Histogram[], from: readonly Histogram[]): void =>
    to.forEach((histogram, i) => {
      mergeHistogram(histogram, from[i] ?? new Map());
    });
  add(latencies.waits, other.waits);
  add(latencies.quorums, other.quorums);
  add(latencies.lags, other.lags);
  latencies.acks.forEach((each, i) => {
    add(each, other.acks[i] ?? []);
  });
}

/**
 * Returns the time until which a run must be simulated to measure the whole interval, including
 * late acks.
 */
export const simulationEndUs = ({ toUs }: TimeSlices): Micros => toUs + LATE_ACK_GRACE_US;

/** Reads the events of one run and adds its latencies to histograms shared with other runs. */
export class LatencyCollector {
  readonly #slices: TimeSlices;
  readonly #histograms: LatencyHistograms;
  readonly #writes = new WriteIndex(Infinity);

  constructor(slices: TimeSlices, latencies: LatencyHistograms) {
    this.#slices = slices;
    this.#histograms = latencies;
  }

  read(event: AuroraEvent): void {
    const { timeUs, notes } = event;
    this.#writes.read(event);
    for (const note of notes) {
      if (note.type === 'commit-returned')
        this.#record(this.#histograms.waits, timeUs, note.waitedUs);
      else if (note.type === 'read-view') this.#record(this.#histograms.lags, timeUs, note.lagUs);
    }
  }

  /**
   * Records the ack and quorum latencies; call it after the last event. Returns the number of
   * commits queued by the end of the interval that were neither acknowledged nor interrupted.
   */
  finish(): number {
    const commits = commitsOf(this.#writes.all);
    for (const { queuedUs, quorumUs, acks } of commits.filter(({ returned }) => returned)) {
      acks.forEach(({ atUs }, i) => {
        this.#record(this.#histograms.acks[i] ?? [], queuedUs, atUs - queuedUs);
      });
      if (quorumUs !== null) this.#record(this.#histograms.quorums, queuedUs, quorumUs - queuedUs);
    }
    const isPending = ({ queuedUs, returned, interruptedUs }: CommitTiming): boolean =>
      returned === null && interruptedUs === null && queuedUs <= this.#slices.toUs;
    return commits.filter(isPending).length;
  }

  #record(series: readonly Histogram[], timeUs: Micros, latencyUs: Micros): void {
    const slice = this.#sliceAt(timeUs);
    const histogram = slice === null ? undefined : series[slice];
    if (histogram) addToHistogram(histogram, latencyUs);
  }

  #sliceAt(timeUs: Micros): number | null {
    const { fromUs, toUs, sliceUs } = this.#slices;
    if (timeUs < fromUs || timeUs > toUs) return null;
    return Math.min(sliceCount(this.#slices) - 1, Math.floor((timeUs - fromUs) / sliceUs));
  }
}
