import { NODES } from '../../analysis/edited-log/edited-log.ts';
import { PRACTICE_RUN_TITLE } from '../../scenario/links/engine-notice.ts';
import type { Run } from '../../scenario/run.ts';
import { SIX_COPIES_PRESET } from '../../scenario/six-copies.ts';
import type { Act, Intervention } from '../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { FIRST_CONSOLE_SESSION } from '../../sim/database/statements/connections.ts';
import { assert } from '../../sim/engine/assert.ts';
import { finalizeHash, randomAt, randomIntBelow } from '../../sim/engine/random/keyed-random.ts';
import { endOfInstant, type Micros } from '../../sim/engine/time.ts';
import { readOrderAct, writeWordAct } from '../captions/stepper/word-acts.ts';

/** Longer than the slowest possible write takes to be stored and acknowledged. */
export const SETTLE_US: Micros = 25_000;

/** Keeps gossip from filling the gaps that a script leaves. */
const BLOCK_GOSSIP: Act = { op: 'partition', from: NODES, to: NODES, on: true };

/**
 * Published problems must not change, so this pins the engine version, the only part of a released
 * preset that can. The workload and failure detection are off, so only the script causes activity.
 */
const CONFIG: ClusterConfig = {
  ...SIX_COPIES_PRESET.config,
  // A later engine could change the problem of a published seed.
  engine: 8,
  cachePages: 16,
  detection: { ...SIX_COPIES_PRESET.config.detection, on: false },
  workload: { ...SIX_COPIES_PRESET.config.workload, on: false },
};

/** Builds a run from a seed's random draws. */
export class Script {
  readonly #seed: number;
  readonly #interventions: Intervention[] = [];
  #drawCount = 0;
  nowUs: Micros = 0;

  constructor(seed: number) {
    this.#seed = seed;
  }

  /** Returns a random integer from `min` to `max`, inclusive. */
  integer(min: number, max: number): number {
    const random = randomAt(finalizeHash(this.#seed), this.#drawCount++);
    return min + randomIntBelow(random, max - min + 1);
  }

  pick<T>(items: readonly T[]): T {
    const item = items[this.integer(0, items.length - 1)];
    assert(item !== undefined, 'there is nothing to pick from');
    return item;
  }

  /** This is not D3's shuffle, because an upgrade must not change a published problem. */
  shuffle<T>(items: readonly T[]): readonly T[] {
    const rest = [...items];
    return items.flatMap(() => rest.splice(this.integer(0, rest.length - 1), 1));
  }

  /** Applies the acts now and lets `durationUs` pass. Returns that period. */
  add(acts: readonly Act[], durationUs: Micros): Period {
    const fromUs = this.nowUs;
    // Acts come just after the period's start, so that the previous period ends without them.
    for (const act of acts) this.#interventions.push({ at: endOfInstant(fromUs + 1), act });
    this.nowUs += durationUs;
    return { fromUs, toUs: this.nowUs };
  }

  toRun(config: Partial<ClusterConfig> = {}): Run {
    const scenario = {
      ...SIX_COPIES_PRESET,
      title: PRACTICE_RUN_TITLE,
      config: { ...CONFIG, ...config },
    };
    return { scenario, seed: this.#seed, interventions: this.#interventions };
  }
}

export interface Period {
  readonly fromUs: Micros;
  readonly toUs: Micros;
}

export const crash = (target: string): Act => ({ op: 'crash', target });
export const dropNext = (target: string): Act => ({ op: 'drop-next', target });
export const FAILOVER: readonly Act[] = [crash('W'), { op: 'promote', target: 'R1' }];

/** Writes one mini-transaction to the first protection group. */
export const writeRecords = (count: number): Act => ({
  op: 'records',
  groups: Array<number>(count).fill(0),
});

/** Makes a random number of records durable, so that problems do not share their LSNs. */
export const startLog = (script: Script): Period =>
  script.add([BLOCK_GOSSIP, writeRecords(script.integer(1, 90))], SETTLE_US);

export const updateRow = (id: number, value: string): Act => writeWordAct(id, value, 'W');

export const readRowOnReplica = (id: number): Act => ({
  ...readOrderAct(id, 'R1'),
  session: FIRST_CONSOLE_SESSION + 1,
});
