import { useCallback, useEffect, useRef, useState } from 'react';
import { startPuzzleCheck } from '../../../app/story/puzzle-session.ts';
import type { PuzzleVerdict } from '../../../lessons/puzzles/judge.ts';
import type { Puzzle } from '../../../lessons/puzzles/puzzle.ts';
import { usePage, useRunSummary } from '../hooks/page.ts';

/** A judge carries the run out a second time: whoever steps through it is not kept waiting at each step. */
const CHECK_DEBOUNCE_MS = 300;

interface PuzzleCheckState {
  /** Null before there is anything to judge. */
  readonly result: PuzzleVerdict | null;
  check(): void;
}

/** How the run on the page stands to a puzzle: judged when asked, when something was done, and where it stands still. */
export function usePuzzleResult(puzzle: Puzzle): PuzzleCheckState {
  const { player, store, frames } = usePage();
  const [result, setResult] = useState<PuzzleVerdict | null>(null);
  const solvingInterventions = useRef<unknown>(null);
  const checkedInterventions = useRef<unknown>(null);
  const cancelCheck = useRef<(() => void) | null>(null);
  const check = useCallback(() => {
    cancelCheck.current?.();
    const { interventions } = player.run();
    checkedInterventions.current = interventions;
    cancelCheck.current = startPuzzleCheck({ player, store, frames }, puzzle, (next) => {
      solvingInterventions.current = next.solvedAt ? interventions : null;
      setResult(next);
    });
  }, [player, store, frames, puzzle]);
  useEffect(() => () => cancelCheck.current?.(), []);
  const interventions = useRunSummary((summary) => summary.interventions);
  const pausedAtCount = useRunSummary(({ state, count }) => (state === 'paused' ? count : null));
  useEffect(() => {
    // Whatever follows a solution leaves it one, until something else is done.
    if (solvingInterventions.current === interventions) return;
    // While it plays nothing new is to be said of what was judged already.
    if (pausedAtCount === null && checkedInterventions.current === interventions) return;
    return frames.after(CHECK_DEBOUNCE_MS, check);
  }, [check, frames, interventions, pausedAtCount]);
  return { result, check };
}
