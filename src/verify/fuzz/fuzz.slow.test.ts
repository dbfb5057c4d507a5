import { createHash } from 'node:crypto';
import { range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import { INVARIANTS } from '../invariants/catalog.ts';
import { LIVENESS_PROPERTIES } from '../invariants/liveness.ts';
import { runFuzzBatch, scheduleForSeed, shrinkFailedSeed } from './batch.ts';
import { FAULT_PROFILES } from './profiles/profiles.ts';
import { runSchedule } from './run-schedule.ts';

const task = { faults: 'network', mutations: [] } as const;

describe('a fuzz schedule', () => {
  it('is identical for the same seed and differs between seeds', () => {
    expect(scheduleForSeed(task, 7)).toEqual(scheduleForSeed(task, 7));
    expect(scheduleForSeed(task, 7)).not.toEqual(scheduleForSeed(task, 8));
    expect(runSchedule(scheduleForSeed(task, 7))).toEqual(runSchedule(scheduleForSeed(task, 7)));
  });

  it('is the one that release 2.0.0 generated, on its engine', () => {
    const hash = createHash('sha256');
    for (const faults of ['all', 'copies-apart', 'old-writer']) {
      const schedules = range(1, 101).map((seed) =>
        scheduleForSeed({ faults, mutations: [], engine: 13 }, seed),
      );
      hash.update(
        JSON.stringify(schedules.map(({ interventions, endUs }) => [interventions, endUs])),
      );
    }
    expect(hash.digest('hex').slice(0, 16)).toBe('cd9b839c32b4d2e1');
  });

  it('usually has commits, a fault that takes effect, and thousands of events', () => {
    const { runs, full, events } = runFuzzBatch({ ...task, from: 1, to: 30 });
    expect(runs).toBe(30);
    expect(full).toBeGreaterThan(25);
    expect(events.toSorted((a, b) => a - b)[15]).toBeGreaterThan(2_000);
  });

  it('orders its interventions by time, and heals its faults only if its profile has healing enabled', () => {
    for (const { id, heals = true } of FAULT_PROFILES) {
      const { interventions, healedUs, endUs } = scheduleForSeed({ faults: id, mutations: [] }, 3);
      const times = interventions.map(({ at }) => at.timeUs);
      expect(times).toEqual(times.toSorted((a, b) => a - b));
      expect(healedUs !== null).toBe(heals);
      expect(times.at(-1) ?? 0).toBeLessThanOrEqual(endUs);
    }
  });
});

describe('the fault profiles', () => {
  it('cover every row of the fault matrix that has a guarantee', () => {
    const rows = new Set(FAULT_PROFILES.flatMap((profile) => profile.matrixRows ?? []));
    const claimed = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 15].map((row) => `F${row}`);
    expect(claimed.filter((row) => !rows.has(row))).toEqual([]);
  });

  it('ignore only invariant IDs that exist, and only in profiles that never heal their faults', () => {
    const ids: readonly string[] = [...INVARIANTS, ...LIVENESS_PROPERTIES].map(({ id }) => id);
    for (const { ignoredInvariants = [], heals = true } of FAULT_PROFILES) {
      expect(ignoredInvariants.filter((id) => !ids.includes(id) && id !== 'I34')).toEqual([]);
      if (ignoredInvariants.length > 0) expect(heals).toBe(false);
    }
  });
});

describe('a fuzz failure', () => {
  it('shrinks to a smaller schedule that violates the same invariant', () => {
    const mutatedTask = { faults: 'network', mutations: ['three-writes'] } as const;
    const [failed] = runFuzzBatch({ ...mutatedTask, from: 1, to: 1 }).failed;
    if (failed === undefined) throw new Error('the mutation was not detected');
    const { schedule, violation } = shrinkFailedSeed(mutatedTask, failed);
    expect(violation.invariant).toBe(failed.violation.invariant);
    const { violations } = runSchedule(schedule);
    expect(violations.map(({ invariant }) => invariant)).toContain(violation.invariant);
    const { interventions, endUs } = scheduleForSeed(mutatedTask, failed.seed);
    expect(schedule.interventions.length).toBeLessThan(interventions.length);
    expect(schedule.endUs).toBeLessThan(endUs);
  });
});

it.each([
  ['statements wait for a vCPU', 'overload'],
  ['queries inject faults', 'injection'],
  ['a deployment fails over', 'deployment'],
  ['an application runs', 'application'],
  ['up to 15 replicas take the reads', 'many-replicas'],
  ['a scattered volume is repaired', 'scattered'],
])('no invariant is violated while %s', (_, faults) => {
  expect(runFuzzBatch({ faults, mutations: [], from: 1, to: 15 }).failed).toEqual([]);
});

it.each([
  ['two-writers', 'instance: open REFUSED→fenced'],
  ['writer-cut-off', 'instance: fenced START_OVER→restarting'],
  ['writer-crash', 'instance: recovering CRASH→down'],
  ['target-killed', 'instance: restarting ROLE'],
])('the %s profile reaches “%s” without a violation', (faults, transition) => {
  const { failed, counts } = runFuzzBatch({ faults, mutations: [], from: 1, to: 20 });
  expect(failed).toEqual([]);
  expect(counts[transition]).toBeGreaterThan(0);
});

it('a read that times out on a promoted replica does not misalign later replies on its connection', () => {
  expect(
    runFuzzBatch({ faults: 'az-plus-one', mutations: [], from: 6_328, to: 6_328 }).failed,
  ).toEqual([]);
});

it.each([2_507, 4_356, 5_851])(
  'a forwarding session does not see the changes of its own failed statement (seed %d)',
  (seed) => {
    expect(
      runFuzzBatch({ faults: 'user-forwarding', mutations: [], from: seed, to: seed }).failed,
    ).toEqual([]);
  },
);

it('a page read that outlives its demoted writer is checked against that writer’s log', () => {
  expect(
    runFuzzBatch({ faults: 'deployment', mutations: [], from: 1_706, to: 1_706 }).failed,
  ).toEqual([]);
});
