import { describe, expect, it } from 'vitest';
import { decodeLink } from '../../../scenario/links/link.ts';
import { PROTOCOL_MUTATIONS } from '../../../sim/aurora/settings/mutation-list.ts';
import type { MutationName } from '../../../sim/aurora/settings/mutation-names.ts';
import { fuzzTargetForMutation } from '../../../verify/fuzz/mutation-targets.ts';
import { runSchedule } from '../../../verify/fuzz/run-schedule.ts';
import type { FuzzSchedule } from '../../../verify/fuzz/schedule.ts';
import {
  FIND_VIOLATIONS_EXPERIMENT,
  scheduleWithBrokenRule,
  type ViolationSearchResult,
} from './find-violations.ts';
import { MUTATIONS_BY_IMPACT } from './impact.ts';
import { SHRINK_FAILURES_EXPERIMENT } from './shrink-failures.ts';

/** Runs the search to completion in batches of `batchSize` seeds, as worker threads would. */
function runSearch(
  rule: MutationName,
  batchSize: number,
  isEnough?: (search: ViolationSearchResult) => boolean,
): ViolationSearchResult {
  let search = FIND_VIOLATIONS_EXPERIMENT.initialResult({ rule });
  for (
    let from = 1;
    !FIND_VIOLATIONS_EXPERIMENT.canStopEarly?.(search) && !isEnough?.(search);
    from += batchSize
  )
    search = FIND_VIOLATIONS_EXPERIMENT.merge(
      search,
      FIND_VIOLATIONS_EXPERIMENT.runBatch({ rule }, from, from + batchSize - 1),
    );
  return search;
}

const withRuleRestored = (schedule: FuzzSchedule): FuzzSchedule => ({
  ...schedule,
  config: { ...schedule.config, mutations: [] },
  ignoredInvariants: [],
});

describe('a broken rule', () => {
  it('is detected by the same seeds for any batch size', () => {
    const one = runSearch('three-writes', 1);
    expect(one.failed.length).toBeGreaterThan(0);
    expect(runSearch('three-writes', 7)).toEqual(one);
    expect(runSearch('three-writes', 64)).toEqual(one);
  });

  it('yields a counterexample with the acts that lose a commit, and a control run with the rule in place', () => {
    const rule = 'three-writes';
    const setup = { rule, seeds: runSearch(rule, 8).failed } as const;
    const counterexample = SHRINK_FAILURES_EXPERIMENT.merge(
      null,
      SHRINK_FAILURES_EXPERIMENT.runBatch(setup, 1, setup.seeds.length),
    );
    if (counterexample === null) throw new Error('nothing was found');
    expect(counterexample.violation.invariant).toBe('I13');
    expect(counterexample.whole).toEqual({
      ...counterexample.broken,
      scenario: {
        ...counterexample.broken.scenario,
        config: { ...counterexample.broken.scenario.config, mutations: [] },
      },
    });
    const acts = counterexample.lines.filter(({ kind }) => kind === 'act');
    expect(acts).toHaveLength(counterexample.broken.interventions.length);
    const ackStep = counterexample.lines.find(({ says }) => /acknowledges the commit/.test(says));
    expect(ackStep?.side).toBe('broken');
    expect(counterexample.lines.at(-1)).toMatchObject({
      kind: 'kept',
      says: 'No transactions committed, and every invariant holds.',
    });
    expect(decodeLink(counterexample.link)).toMatchObject({
      ok: true,
      value: {
        adjusted: [],
        link: { run: counterexample.broken, at: counterexample.violation.at },
      },
    });
  });

  // Stored runs keep their engines, so only a search shows that the profiles still reach each bug.
  it.each(PROTOCOL_MUTATIONS)('is found on the current engine: $id', ({ id }) => {
    const [seed] = runSearch(id, 1, ({ failed }) => failed.length > 0).failed;
    if (seed === undefined) throw new Error('The search gave up.');
    const schedule = scheduleWithBrokenRule(id, seed);
    const [violation] = runSchedule(schedule).violations;
    expect(fuzzTargetForMutation(id).shows).toContain(violation?.invariant);
    expect(runSchedule(withRuleRestored(schedule)).violations).toEqual([]);
  });

  /** Rules with the same fault profile have the same control runs, which are simulated once. */
  const violationsByRun = new Map<string, readonly unknown[]>();

  it.each(PROTOCOL_MUTATIONS)('causes no violations once the rule is restored: $id', ({ id }) => {
    for (let seed = 1; seed <= 5; seed++) {
      const control = withRuleRestored(scheduleWithBrokenRule(id, seed));
      const key = JSON.stringify(control);
      if (!violationsByRun.has(key)) violationsByRun.set(key, runSchedule(control).violations);
      expect(violationsByRun.get(key)).toEqual([]);
    }
  });

  it('is listed under exactly one impact category', () => {
    const listed = MUTATIONS_BY_IMPACT.flatMap(({ rules }) => rules.map(({ id }) => id));
    expect(listed.toSorted()).toEqual(PROTOCOL_MUTATIONS.map(({ id }) => id).toSorted());
  });
});

it('searches with the engine version of the link, but never one older than version 4', () => {
  const schedules = ([2, 4, 5] as const).map((engine) =>
    scheduleWithBrokenRule('three-writes', 1, engine),
  );
  expect(schedules.map(({ config }) => config.engine)).toEqual([4, 4, 5]);
});
