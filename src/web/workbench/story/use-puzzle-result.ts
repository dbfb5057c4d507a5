import { useCallback, useEffect, useRef, useState } from 'react';
import { startPuzzleCheck } from '../../../app/story/puzzle-session.ts';
import type { PuzzleVerdict } from '../../../lessons/puzzles/judge.ts';
import type { Puzzle } from '../../../lessons/puzzles/puzzle.ts';
import { usePage, useRunSummary } from '../../kit/hooks/page.ts';

/** A check replays the whole run, so checks are debounced to keep stepping responsive. */
const CHECK_DEBOUNCE_MS = 300;

interface PuzzleCheckState {
  /** The latest verdict, or null until the first check completes. */
  readonly result: PuzzleVerdict | null;
  check(): void;
}

/**
 * Evaluates the current run against a puzzle. Checks on request, after each intervention, and
 * whenever the paused position changes.
 */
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
    // A solved run stays solved until its interventions change.
    if (solvingInterventions.current === interventions) return;
    // During playback, do not recheck interventions that have already been checked.
    if (pausedAtCount === null && checkedInterventions.current === interventions) return;
    return frames.after(CHECK_DEBOUNCE_MS, check);
  }, [check, frames, interventions, pausedAtCount]);
  return { result, check };
}
