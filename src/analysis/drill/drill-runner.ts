/** Simulates drills one after another, in slices, and measures what the application experienced. */
import { runWithStallLink } from '../../scenario/links/stall-link.ts';
import type { Run } from '../../scenario/run.ts';
import { isReplicaId } from '../../sim/aurora/volume/topology.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { type Micros, millis, seconds } from '../../sim/engine/time.ts';
import type { OperationsRecord } from '../incidents/record.ts';
import { OperationsRecorder } from '../incidents/recorder.ts';
import { outageOf } from '../incidents/requests.ts';
import { LostCommitCounter } from '../writes/lost-commit-counter.ts';
import { type Drill, FAULT_AT_US } from './drills.ts';

export interface DrillResult {
  readonly drill: Drill;
  /** The drill's run, ending where the drill stopped. */
  readonly run: Run;
  /** The reader that became the writer. Null if none did, even if the writer was recreated. */
  readonly promoted: ActorId | null;
  /**
   * The time from the first write that failed until writes succeeded again, or 0 if none failed. If
   * `recovered` is false, it is only a lower bound: the time until the drill stopped waiting.
   */
  readonly writeOutageMs: number;
  readonly recovered: boolean;
  /** The number of acknowledged commits that the cluster no longer has. */
  readonly lostCommits: number;
}

/** Twice the failure detection timeout, so that any failover has started before a drill ends. */
const MIN_OBSERVATION_US = seconds(10);
/** How long writes must succeed after an outage before a drill ends. */
const SETTLE_US = seconds(5);
const CHECK_INTERVAL_US = seconds(1);

function hasSettled(record: OperationsRecord): boolean {
  const { untilUs, failovers } = record;
  if (untilUs < FAULT_AT_US + MIN_OBSERVATION_US || failovers.at(-1)?.openedUs === null)
    return false;
  const outage = outageOf(record);
  return outage === null || (outage.toUs !== null && untilUs >= outage.toUs + SETTLE_US);
}

class DrillSimulation {
  readonly #drill: Drill;
  readonly #lostCommits = new LostCommitCounter();
  readonly #recorder: OperationsRecorder;
  #nextCheckUs: Micros = CHECK_INTERVAL_US;

  constructor(drill: Drill) {
    this.#drill = drill;
    this.#recorder = new OperationsRecorder(drill.run, (event) => this.#lostCommits.read(event));
  }

  /** The part of the longest possible run that has been simulated. */
  get progress(): number {
    return this.#recorder.world.position.timeUs / this.#drill.run.scenario.lengthUs;
  }

  /** Simulates one slice. Returns the result if the drill has ended. */
  advance(maxEvents: number): DrillResult | null {
    const { run } = this.#drill;
    if (!runWithStallLink(run, () => this.#recorder.advance(this.#nextCheckUs, maxEvents)))
      return null;
    this.#nextCheckUs += CHECK_INTERVAL_US;
    const record = this.#recorder.record();
    const hasEnded = record.untilUs >= run.scenario.lengthUs || hasSettled(record);
    return hasEnded ? this.#measure(record) : null;
  }

  #measure(record: OperationsRecord): DrillResult {
    const { run } = this.#drill;
    const outage = outageOf(record);
    const outageUs = outage === null ? 0 : (outage.toUs ?? record.untilUs) - outage.fromUs;
    const writer = record.failovers.findLast(({ openedUs }) => openedUs !== null)?.to;
    return {
      drill: this.#drill,
      run: { ...run, scenario: { ...run.scenario, lengthUs: record.untilUs } },
      promoted: writer !== undefined && isReplicaId(writer) ? writer : null,
      writeOutageMs: Math.round(outageUs / millis(1)),
      recovered: outage?.toUs !== null,
      lostCommits: this.#lostCommits.count(this.#recorder.world),
    };
  }
}

/** A few milliseconds of work. */
const EVENTS_PER_SLICE = 500;

/** Call `advance` until it returns true. To cancel, stop calling it. */
export class DrillRunner {
  readonly #drills: readonly Drill[];
  #results: readonly DrillResult[] = [];
  #current: DrillSimulation | null = null;

  constructor(drills: readonly Drill[]) {
    this.#drills = drills;
  }

  /** The results of the drills that have ended, in order. */
  get results(): readonly DrillResult[] {
    return this.#results;
  }

  /** Rises from 0 to 1. */
  get progress(): number {
    return (this.#results.length + (this.#current?.progress ?? 0)) / this.#drills.length;
  }

  /** Simulates at most `maxEvents` events. Returns true once every drill has ended. */
  advance(maxEvents = EVENTS_PER_SLICE): boolean {
    const drill = this.#drills[this.#results.length];
    if (drill === undefined) return true;
    this.#current ??= new DrillSimulation(drill);
    const result = this.#current.advance(maxEvents);
    if (result === null) return false;
    this.#results = [...this.#results, result];
    this.#current = null;
    return this.#results.length === this.#drills.length;
  }
}

/** Simulates drills in one go. `onProgress` receives the fraction that is done. */
export function runDrills(
  drills: readonly Drill[],
  onProgress?: (fraction: number) => void,
): readonly DrillResult[] {
  const runner = new DrillRunner(drills);
  while (!runner.advance()) onProgress?.(runner.progress);
  return runner.results;
}
