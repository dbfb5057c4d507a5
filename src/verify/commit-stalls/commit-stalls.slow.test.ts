/**
 * Checks the commit stall bound for the configuration of every preset and every question screen. By
 * default, each kind of fault runs briefly on one target. With `COMMIT_STALLS_MS=3000`, every fault
 * runs on every target for 3,000 ms.
 */

import { describe, expect, it } from 'vitest';
import { loadQuestion } from '../../lessons/course/load.ts';
import { QUESTIONS } from '../../lessons/course/order.ts';
import { sixCopiesRun } from '../../lessons/kit/six-copies-run.ts';
import { BASE_CONFIG } from '../../scenario/demonstrations/base-config.ts';
import { PRESETS } from '../../scenario/presets.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { CURRENT_VOLUME_LIMIT } from '../../sim/aurora/settings/volume-limits.ts';
import { DEFAULT_VOLUME } from '../../sim/database/volume.ts';
import { type Micros, millis, seconds } from '../../sim/engine/time.ts';
import { runFuzzBatch } from '../fuzz/batch.ts';
import { measureLongestStall } from './measure-stall.ts';
import { isProgressGuaranteed, listSingleFaults, type SingleFault } from './single-faults.ts';
import {
  COMMIT_STALL_INVARIANT_ID,
  commitStallViolations,
  maxCommitStallUs,
} from './stall-bound.ts';

const EXHAUSTIVE_US = millis(Number(process.env['COMMIT_STALLS_MS'] ?? 0));

const configs = new Map(PRESETS.map(({ id, config }) => [id, config]));
for (const { name } of QUESTIONS) {
  const question = await loadQuestion(name);
  const run = question?.opening()?.run;
  if (!run) continue;
  configs.set(`question ${name}`, run.scenario.config);
}

configs.set(
  'busy with a small cache',
  sixCopiesRun({
    connections: 12,
    cachePages: 16,
    workload: { perSecond: 3_000, readPermille: 300, skewPermille: 0 },
  }).scenario.config,
);

configs.set(
  'full volume',
  sixCopiesRun({
    pagesPerGroup: 8,
    maxGroups: CURRENT_VOLUME_LIMIT.groups,
    volume: {
      databases: DEFAULT_VOLUME.databases.map(({ name, tables }) => ({
        name,
        tables: tables.map(({ create, rows }) => ({ create, rows: rows.slice(0, 12) })),
      })),
    },
  }).scenario.config,
);

function configOf(id: string): ClusterConfig {
  const config = configs.get(id);
  if (config === undefined) throw new Error(`no configuration is named ${id}`);
  return config;
}

/**
 * Returns a key for deduplicating configurations. Several presets and questions differ only in
 * whether the workload starts enabled.
 */
const keyOf = (config: ClusterConfig): string =>
  JSON.stringify({ ...config, workload: { ...config.workload, on: true } });
const keys = [...configs.values()].map(keyOf);
const distinctConfigIds = [...configs.keys()].filter(
  (id, i) => keys.indexOf(keyOf(configOf(id))) === i,
);

const toleratedFaults = (config: ClusterConfig): readonly SingleFault[] =>
  listSingleFaults(config).filter((fault) => isProgressGuaranteed(config, fault));

/**
 * Returns one fault of each kind. `rotation` selects the target, so that different configurations
 * cover different targets.
 */
function sampleFaults(faults: readonly SingleFault[], rotation: number): readonly SingleFault[] {
  return [...new Set(faults.map(({ kind }) => kind))].flatMap((kind) => {
    const targets = faults.filter((fault) => fault.kind === kind);
    return targets[rotation % targets.length] ?? [];
  });
}

/** Runs each fault and returns a message for every commit stall that exceeds the bound. */
const stallViolations = (config: ClusterConfig, faults: readonly SingleFault[], lengthUs: Micros) =>
  faults.flatMap((fault) => {
    const stall = measureLongestStall(config, fault, { seed: 1, lengthUs });
    return commitStallViolations(config, stall, 0).map(({ says }) => `${fault.name}: ${says}`);
  });

const faultsNamed = (config: ClusterConfig, name: string): readonly SingleFault[] =>
  listSingleFaults(config).filter((fault) => fault.name === name);

/**
 * Estimates how long the workload takes to fill the three undo pages of the busiest protection
 * group, and adds the stall bound.
 */
function undoFillUs(config: ClusterConfig): Micros {
  const { groups, undoEntries, workload } = config;
  const transactions = 4 * undoEntries * Math.min(groups, 4);
  return Math.ceil(seconds(transactions) / workload.perSecond) + maxCommitStallUs(config);
}

describe('commits do not stall after a single fault', () => {
  const cases = distinctConfigIds
    .filter((id) => configOf(id).mutations.length === 0)
    .map((id, rotation) => [id, rotation] as const);

  it.each(cases)('%s', { timeout: 0 }, (id, rotation) => {
    const config = configOf(id);
    const faults = toleratedFaults(config);
    expect(faults.length).toBeGreaterThan(20);
    if (EXHAUSTIVE_US > 0) {
      expect(stallViolations(config, faults, EXHAUSTIVE_US)).toEqual([]);
      return;
    }
    expect(
      stallViolations(
        config,
        sampleFaults(faults, rotation),
        millis(35) + maxCommitStallUs(config),
      ),
    ).toEqual([]);
    const longRead = faults.filter(({ kind }) => kind.startsWith('long read')).slice(-1);
    expect(stallViolations(config, longRead, undoFillUs(config))).toEqual([]);
  });
});

describe.each([
  ['one-group', 'crash zone C', 2_500],
  ['one-group', 'long read on W', 500],
  ['busy with a small cache', 'no fault', 250],
  ['busy with a small cache', 'isolate R1', 250],
  ['tiny-cache', 'isolate R1', 500],
])('%s with %s', (id, name, ms) => {
  it.each([
    ['stalls in engine 6', 6, 1],
    ['does not stall in engine 7', 7, 0],
  ] as const)('%s', (_, engine, stalls) => {
    const config = { ...configOf(id), engine };
    expect(stallViolations(config, faultsNamed(config, name), millis(ms))).toHaveLength(stalls);
  });
});

it.each(['crash A1', 'crash zone C'])('the volume grows within the bound after %s', (name) => {
  const config = configOf('full volume');
  expect(stallViolations(config, faultsNamed(config, name), millis(600))).toEqual([]);
  const oldConfig = { ...config, engine: 6 } as const;
  expect(stallViolations(oldConfig, faultsNamed(oldConfig, name), millis(600))).toHaveLength(1);
});

describe('the progress guarantee', () => {
  const unguaranteedKinds = (overrides: Partial<ClusterConfig>): readonly string[] => {
    const config = { ...BASE_CONFIG, ...overrides };
    const faults = listSingleFaults(config).filter((fault) => !isProgressGuaranteed(config, fault));
    return [...new Set(faults.map(({ kind }) => kind))];
  };
  const zones = ['crash zone', 'lose zone', 'isolate zone'];

  it('applies exactly when every protection group keeps a write quorum', () => {
    expect(unguaranteedKinds({})).toEqual([]);
    expect(unguaranteedKinds({ quorumModel: '2/3' })).toEqual([]);
    expect(unguaranteedKinds({ quorumModel: '3/4' })).toEqual(zones);
    const nodes = ['crash node', 'lose node', 'isolate node'];
    expect(unguaranteedKinds({ quorumModel: '6/6' })).toEqual([...nodes, ...zones]);
  });

  it('does not apply when a protocol mutation is enabled', () => {
    expect(unguaranteedKinds({ mutations: ['three-writes'] })).toContain('no fault');
  });
});

it('the fuzzer finds commit stalls in engine version 6 and none in the current version', () => {
  const task = { faults: 'single-fault', mutations: [], from: 1, to: 6 };
  const [failed] = runFuzzBatch({ ...task, engine: 6 }, true).failed;
  expect(failed?.violation.invariant).toBe(COMMIT_STALL_INVARIANT_ID);
  expect(runFuzzBatch(task).failed).toEqual([]);
});
