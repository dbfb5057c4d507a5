import { describe, expect, it } from 'vitest';
import '../../../scenario/load-all-modules.ts';
import { decodeLink } from '../../../scenario/links/link.ts';
import {
  type MutationName,
  PROTOCOL_MUTATIONS,
} from '../../../sim/aurora/settings/mutation-list.ts';
import { runSchedule } from '../../../verify/fuzz/run-schedule.ts';
import {
  FIND_VIOLATIONS_EXPERIMENT,
  scheduleWithBrokenRule,
  type ViolationSearchResult,
} from './find-violations.ts';
import { MUTATIONS_BY_IMPACT } from './impact.ts';
import { SHRINK_FAILURES_EXPERIMENT } from './shrink-failures.ts';

/** Searches in batches of some parts, as threads do. */
function searched(rule: MutationName, parts: number): ViolationSearchResult {
  let search = FIND_VIOLATIONS_EXPERIMENT.initialResult({ rule });
  for (let from = 1; !FIND_VIOLATIONS_EXPERIMENT.canStopEarly?.(search); from += parts)
    search = FIND_VIOLATIONS_EXPERIMENT.merge(
      search,
      FIND_VIOLATIONS_EXPERIMENT.runBatch({ rule }, from, from + parts - 1),
    );
  return search;
}

describe('a broken rule', () => {
  it('is found by the same seeds, however many are tried at once', () => {
    const one = searched('three-writes', 1);
    expect(one.failed.length).toBeGreaterThan(0);
    expect(searched('three-writes', 7)).toEqual(one);
    expect(searched('three-writes', 64)).toEqual(one);
  });

  it('is told as the acts that lead to a loss, beside the same acts with the rule in place', () => {
    const rule = 'three-writes';
    const setup = { rule, seeds: searched(rule, 8).failed } as const;
    const story = SHRINK_FAILURES_EXPERIMENT.merge(
      null,
      SHRINK_FAILURES_EXPERIMENT.runBatch(setup, 1, setup.seeds.length),
    );
    if (story === null) throw new Error('nothing was found');
    expect(story.violation.invariant).toBe('I13');
    expect(story.whole).toEqual({
      ...story.broken,
      scenario: {
        ...story.broken.scenario,
        config: { ...story.broken.scenario.config, mutations: [] },
      },
    });
    const acts = story.lines.filter(({ kind }) => kind === 'act');
    expect(acts).toHaveLength(story.broken.interventions.length);
    const answered = story.lines.find(({ says }) => /acknowledges the commit/.test(says));
    expect(answered?.side).toBe('broken');
    expect(story.lines.at(-1)).toMatchObject({
      kind: 'kept',
      says: 'No transactions committed, and every invariant holds.',
    });
    expect(decodeLink(story.link)).toMatchObject({
      ok: true,
      value: { adjusted: [], link: { run: story.broken, at: story.violation.at } },
    });
  });

  it.each(PROTOCOL_MUTATIONS)('is to blame alone for what goes wrong: $id', ({ id }) => {
    for (let seed = 1; seed <= 5; seed++) {
      const schedule = scheduleWithBrokenRule(id, seed);
      const whole = {
        ...schedule,
        config: { ...schedule.config, mutations: [] },
        ignoredInvariants: [],
      };
      expect(runSchedule(whole).violations).toEqual([]);
    }
  });

  it('stands once in the list', () => {
    const listed = MUTATIONS_BY_IMPACT.flatMap(({ rules }) => rules.map(({ id }) => id));
    expect(listed.toSorted()).toEqual(PROTOCOL_MUTATIONS.map(({ id }) => id).toSorted());
  });
});

it('looks by the rules of the engine that a link was made with, back to the fourth', () => {
  const played = ([2, 4, 5] as const).map((engine) =>
    scheduleWithBrokenRule('three-writes', 1, engine),
  );
  expect(played.map(({ config }) => config.engine)).toEqual([4, 4, 5]);
});
