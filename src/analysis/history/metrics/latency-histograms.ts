import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { Micros, Position } from '../../../sim/engine/time.ts';
import { type CommitLifecycle, CommitTracker } from '../commits/commit-tracker.ts';
import { addToHistogram, type Histogram, mergeHistogram } from './histogram.ts';

/** A stretch of simulated time in slices of one length: what happens in one slice is counted together. */
export interface TimeSlices {
  readonly fromUs: Micros;
  readonly toUs: Micros;
  readonly sliceUs: Micros;
}

const MAX_SLICES = 40;
const MAX_ACKS = 6;
/** Copies that are late answer within this time, as a rule: nothing else is counted after the stretch. */
const LATE_ACK_GRACE_US: Micros = 5_000;

/** A stretch cut into slices. */
export const createTimeSlices = (fromUs: Micros, toUs: Micros): TimeSlices => {
  const sliceUs = Math.max(1, Math.ceil((toUs - fromUs) / MAX_SLICES));
  return { fromUs, toUs, sliceUs };
};

const sliceCount = ({ fromUs, toUs, sliceUs }: TimeSlices): number =>
  Math.max(1, Math.ceil((toUs - fromUs) / sliceUs));

/** What many runs did, by slice of time; lengths of time in microseconds. */
export interface LatencyHistograms {
  /** Waiting of the commits answered in each slice. */
  readonly waits: readonly Histogram[];
  /** Of the commits that began to wait in each slice: when their first acknowledgement came, their second … */
  readonly acks: readonly (readonly Histogram[])[];
  /** When they had their write quorum. */
  readonly quorums: readonly Histogram[];
  /** How late replicas moved their read points. */
  readonly lags: readonly Histogram[];
}

/** Nothing counted yet. */
export function emptyLatencyHistograms(slices: TimeSlices): LatencyHistograms {
  const emptySeries = (): Histogram[] =>
    Array.from({ length: sliceCount(slices) }, () => new Map());
  const acks = Array.from({ length: MAX_ACKS }, emptySeries);
  return { waits: emptySeries(), acks, quorums: emptySeries(), lags: emptySeries() };
}

/** Adds what other runs did in the same slices. */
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

/** How long a run is played to be counted whole. */
export const simulationEndUs = ({ toUs }: TimeSlices): Micros => toUs + LATE_ACK_GRACE_US;

/** Counts what one run does, event by event, into what others did. */
export class LatencyCollector {
  readonly #slices: TimeSlices;
  readonly #histograms: LatencyHistograms;
  readonly #tracker = new CommitTracker();
  readonly #ackedCommits: CommitLifecycle[] = [];

  constructor(slices: TimeSlices, latencies: LatencyHistograms) {
    this.#slices = slices;
    this.#histograms = latencies;
  }

  read({ count: eventNumber, timeUs, n, envelope, notes }: AuroraEvent): void {
    const at: Position = { timeUs, n };
    for (const note of notes) {
      const commit = this.#tracker.read(note, envelope.to, at, eventNumber);
      if (commit && note.type === 'commit-returned') {
        this.#record(this.#histograms.waits, timeUs, note.waitedUs);
        if (this.#sliceAt(commit.queuedUs) !== null) this.#ackedCommits.push(commit);
      } else if (note.type === 'read-view') this.#record(this.#histograms.lags, timeUs, note.lagUs);
    }
  }

  /** After the last event. How many commits began to wait in the stretch and were not answered, nor broken off. */
  finish(): number {
    for (const { queuedUs, quorumUs, acks } of this.#ackedCommits) {
      acks.forEach(({ atUs }, i) => {
        this.#record(this.#histograms.acks[i] ?? [], queuedUs, atUs - queuedUs);
      });
      if (quorumUs !== null) this.#record(this.#histograms.quorums, queuedUs, quorumUs - queuedUs);
    }
    const isPending = ({ queuedUs, returned, interruptedUs }: CommitLifecycle): boolean =>
      returned === null && interruptedUs === null && queuedUs <= this.#slices.toUs;
    return this.#tracker.all.filter(isPending).length;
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
