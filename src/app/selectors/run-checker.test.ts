import { describe, expect, it, vi } from 'vitest';
import { DEFAULT_RUN } from '../../scenario/presets.ts';
import type { Run } from '../../scenario/run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { millis, type Position } from '../../sim/engine/time.ts';
import { INVARIANTS } from '../../verify/invariants/catalog.ts';
import { createPausedTestApp } from '../app.testkit.ts';
import { RunInvariantChecker } from './run-checker.ts';
import { noViolationsText } from './verdict.ts';

const at = (ms: number): Position => ({ timeUs: millis(ms), n: 1 });
const withActs = (...acts: readonly (readonly [ms: number, act: Act])[]): Run => ({
  ...DEFAULT_RUN,
  interventions: acts.map(([ms, act]) => ({ at: at(ms), act })),
});
const never = (): boolean => false;

describe('RunInvariantChecker', () => {
  it('checks a run up to the given position and finds no violations', () => {
    const checker = new RunInvariantChecker(DEFAULT_RUN);
    expect(checker.checkUpTo(DEFAULT_RUN, at(20), never)).toBe(true);
    const { invariantCount, violations, upTo } = checker.verdict;
    expect([invariantCount, violations]).toEqual([INVARIANTS.length, []]);
    expect(upTo.timeUs).toBeGreaterThan(millis(18));
    expect(upTo.timeUs).toBeLessThanOrEqual(millis(20));
  });

  it('yields when out of time and resumes from the same position', () => {
    const checker = new RunInvariantChecker(DEFAULT_RUN);
    expect(checker.checkUpTo(DEFAULT_RUN, at(20), () => true)).toBe(false);
    const { upTo } = checker.verdict;
    expect(upTo.timeUs).toBeLessThan(millis(18));
    expect(checker.checkUpTo(DEFAULT_RUN, at(20), never)).toBe(true);
  });

  it('stops at the event limit, says so, and checks again after the run is shortened', () => {
    const checker = new RunInvariantChecker(DEFAULT_RUN, 200);
    expect(checker.checkUpTo(DEFAULT_RUN, at(50), never)).toBe(true);
    expect(checker.verdict.upTo.timeUs).toBeLessThan(millis(20));
    expect(noViolationsText(checker.verdict)).toMatch(
      /held up to 1\d.* ms, where checking stopped$/,
    );
    const killed = withActs([2, { op: 'crash', target: 'B2' }]);
    checker.checkUpTo(killed, at(5), never);
    expect(checker.verdict).toMatchObject({ upTo: at(5), stopped: false });
    expect(noViolationsText(checker.verdict)).toMatch(/invariants hold$/);
  });

  it('continues after a later intervention and restarts after an earlier one', () => {
    const checker = new RunInvariantChecker(DEFAULT_RUN);
    checker.checkUpTo(DEFAULT_RUN, at(20), never);
    const checkedUpTo = checker.verdict.upTo;
    const killed = withActs([21, { op: 'crash', target: 'B2' }]);
    checker.checkUpTo(killed, at(20), () => true);
    expect(checker.verdict.upTo).toEqual(checkedUpTo);
    const earlier = withActs([5, { op: 'crash', target: 'B2' }]);
    checker.checkUpTo(earlier, at(20), () => true);
    expect(checker.verdict.upTo.timeUs).toBeLessThan(millis(18));
  });
});

it('a question that is playing shows its own verdict, and is fully checked once it pauses', async () => {
  const { app, api, frames } = await createPausedTestApp();
  const checker = () => (api.state() as { checker: { upTo: Position } }).checker;
  const advanceFrames = (count: number): void => {
    for (let i = 0; i < count; i++) frames.advance(16);
  };
  app.api.setReady();
  await api.ready;
  await vi.dynamicImportSettled();
  app.store.getState().setHidesTools(true);
  app.player.seek(at(200));
  advanceFrames(20);
  expect(checker().upTo.timeUs).toBe(millis(200));
  await app.questions.open('quorum');
  await app.questions.guide.choose(null);
  advanceFrames(1);
  const { upTo } = checker();
  expect(upTo.timeUs).toBeLessThanOrEqual(app.player.edge().timeUs);
  advanceFrames(10);
  expect([app.player.state(), checker().upTo]).toEqual(['playing', upTo]);
  app.player.pause();
  advanceFrames(20);
  expect(checker().upTo).toEqual(app.player.edge());
});
