import { describe, expect, it, vi } from 'vitest';
import type { Puzzle } from '../../lessons/puzzles/puzzle.ts';
import { PUZZLES } from '../../lessons/puzzles/puzzles.ts';
import type { TimedActs } from '../../lessons/setup/openings.ts';
import { endOfInstant, millis } from '../../sim/engine/time.ts';
import { createPausedTestApp } from '../app.testkit.ts';
import { checkPuzzleAhead, openPuzzle, restartPuzzle, startPuzzleCheck } from './puzzle-session.ts';

const puzzle = PUZZLES.find(({ id }) => id === 'without-the-writer') as Puzzle;
const LATER = endOfInstant(millis(1_500));

it('opens a puzzle at its start, checks the attempt and saves a solution', async () => {
  const { app, frames } = await createPausedTestApp();
  const { player, store } = app;
  const deps = { player, store, frames };
  const onResult = vi.fn();
  openPuzzle(app, puzzle);
  expect(player.run()).toEqual(puzzle.opening.run);
  expect(store.getState().puzzle).toEqual({ id: puzzle.id, hintsShown: 0 });
  startPuzzleCheck(deps, puzzle, onResult);
  expect(onResult).toHaveBeenLastCalledWith({ solvedAt: null, violation: null });
  for (const target of ['C2', 'C1']) player.intervene({ op: 'restore', target });
  player.seek(LATER);
  await player.settled();
  startPuzzleCheck(deps, puzzle, onResult);
  expect(onResult).toHaveBeenLastCalledWith({ solvedAt: expect.anything(), violation: null });
  expect(store.getState().settings.story.done).toEqual(['s15.without-the-writer']);
});

it('spreads a long check over several frames and reports nothing once canceled', async () => {
  const { app, frames } = await createPausedTestApp();
  const { player, store } = app;
  openPuzzle(app, puzzle);
  player.seek(LATER);
  await player.settled();
  frames.costMs = 5;
  const [onResult, onCanceledResult] = [vi.fn(), vi.fn()];
  const cancel = startPuzzleCheck({ player, store, frames }, puzzle, onCanceledResult);
  startPuzzleCheck({ player, store, frames }, puzzle, onResult);
  expect(onResult).not.toHaveBeenCalled();
  cancel();
  frames.advance(30_000);
  expect(onResult).toHaveBeenCalledExactlyOnceWith({ solvedAt: null, violation: null });
  expect(onCanceledResult).not.toHaveBeenCalled();
});

it('keeps the current attempt when a puzzle is reopened, until it is restarted', async () => {
  const { app } = await createPausedTestApp();
  const { player } = app;
  openPuzzle(app, puzzle);
  player.intervene({ op: 'restore', target: 'W' });
  const { interventions } = player.run();
  openPuzzle(app, puzzle);
  expect(player.run().interventions).toEqual(interventions);
  restartPuzzle(app, puzzle);
  expect(player.run()).toEqual(puzzle.opening.run);
});

it('reports that a run cannot be checked if the simulation throws', async () => {
  const { app, frames } = await createPausedTestApp();
  const { player, store } = app;
  const { scenario } = puzzle.opening.run;
  const impossible = { ...scenario, config: { ...scenario.config, groups: -1 } };
  const run = { ...puzzle.opening.run, scenario: impossible };
  const onResult = vi.fn();
  startPuzzleCheck(
    { player: { ...player, run: () => run, position: () => LATER } as never, store, frames },
    { ...puzzle, opening: { ...puzzle.opening, run } },
    onResult,
  );
  frames.advance(1_000);
  expect(onResult).toHaveBeenCalledExactlyOnceWith({
    solvedAt: null,
    violation: expect.objectContaining({ message: expect.stringContaining('cannot be checked') }),
  });
});

describe.each(PUZZLES)('Check in $id', (each) => {
  /** Applies the acts, the first without playing at all, and checks right after the last. */
  async function checkAfter(acts: TimedActs) {
    const { app, frames } = await createPausedTestApp();
    const { player, store } = app;
    const deps = { player, store, frames };
    openPuzzle(app, each);
    for (const [ms, act] of acts) {
      const timeUs = each.opening.at.timeUs + millis(ms - acts[0]![0]);
      if (timeUs > player.position().timeUs) player.seek(endOfInstant(timeUs));
      await player.settled();
      player.intervene(act);
    }
    const before = player.position();
    const onResult = vi.fn();
    frames.costMs = 50;
    checkPuzzleAhead(deps, each, onResult);
    expect(onResult, 'the check yields to the page').not.toHaveBeenCalled();
    frames.costMs = 0;
    frames.advance(1_000);
    await player.settled();
    return { deps, before, onResult };
  }

  it('accepts the solution at once, and moves to a position where a link shows it solved', async () => {
    const { deps, onResult } = await checkAfter(each.solution);
    const verdict = { solvedAt: deps.player.position(), violation: null };
    startPuzzleCheck(deps, each, onResult);
    expect(onResult.mock.calls).toEqual([[verdict], [verdict]]);
  });

  it('rejects a wrong answer, and leaves the playhead in place', async () => {
    const { acts } = each.nearMisses.find(({ violates }) => violates === null)!;
    const { deps, before, onResult } = await checkAfter(acts);
    expect(onResult).toHaveBeenCalledExactlyOnceWith({ solvedAt: null, violation: null });
    expect(deps.player.position()).toEqual(before);
    expect(deps.store.getState().settings.story.done).toEqual([]);
  });
});
