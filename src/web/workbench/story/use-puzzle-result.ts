import { useEffect, useState } from 'react';
import { checkPuzzleAhead, startPuzzleCheck } from '../../../app/story/puzzle-session.ts';
import type { PuzzleVerdict } from '../../../lessons/puzzles/judge.ts';
import type { Puzzle } from '../../../lessons/puzzles/puzzle.ts';
import { usePage, useRunSummary } from '../../kit/hooks/page.ts';

/** A check replays the whole run, so checks are debounced to keep stepping responsive. */
const CHECK_DEBOUNCE_MS = 300;

export interface PuzzleCheckState {
  /** The latest verdict, or null while it is being computed. */
  readonly result: PuzzleVerdict | null;
  /** True if the user has asked to check the current acts, so that the verdict looks ahead. */
  readonly isRequested: boolean;
  check(): void;
}

/**
 * Evaluates the current run against a puzzle: up to the playhead after each intervention and pause,
 * and ahead of it on request. A requested verdict stays until the interventions change.
 */
export function usePuzzleResult(puzzle: Puzzle): PuzzleCheckState {
  const { player, store, frames } = usePage();
  const interventions = useRunSummary((summary) => summary.interventions);
  const pausedAtCount = useRunSummary(({ state, count }) => (state === 'paused' ? count : null));
  const [request, setRequest] = useState<{ readonly interventions: unknown } | null>(null);
  const [latest, setLatest] = useState<{
    readonly interventions: unknown;
    readonly verdict: PuzzleVerdict;
  } | null>(null);
  // Drop an outdated request, so that undoing an act does not repeat it.
  if (request && request.interventions !== interventions) setRequest(null);
  const result = latest?.interventions === interventions ? latest.verdict : null;
  useEffect(() => {
    if (!request) return;
    return checkPuzzleAhead({ player, store, frames }, puzzle, (verdict) =>
      setLatest({ ...request, verdict }),
    );
  }, [player, store, frames, puzzle, request]);
  // A solved run stays solved, and playback alone triggers no further check.
  const isFinal =
    request !== null || Boolean(result?.solvedAt) || (result !== null && pausedAtCount === null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: check again whenever the paused position changes.
  useEffect(() => {
    if (isFinal) return;
    let cancel = frames.after(CHECK_DEBOUNCE_MS, () => {
      cancel = startPuzzleCheck({ player, store, frames }, puzzle, (verdict) =>
        setLatest({ interventions, verdict }),
      );
    });
    return () => cancel();
  }, [player, store, frames, puzzle, interventions, pausedAtCount, isFinal]);
  const check = (): void => {
    setLatest(null);
    setRequest({ interventions });
  };
  return { result, isRequested: request !== null, check };
}
