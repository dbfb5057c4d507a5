import { PUZZLES_CHAPTER_ID } from '../../lessons/chapters/chapter-number.ts';
import {
  judgePuzzleRun,
  lookaheadPosition,
  type PuzzleVerdict,
  startsFromPuzzleSetup,
} from '../../lessons/puzzles/judge.ts';
import type { Puzzle } from '../../lessons/puzzles/puzzle.ts';
import { formatStepRef } from '../../lessons/steps/step-ref.ts';
import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import { TimeSlice } from '../clock/sliced-task.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { AppStore } from '../store/app-store.ts';

/** Plays half a second of simulated time in ten seconds of real time. */
const PUZZLE_SIM_US_PER_SECOND = 50_000;

const SIMULATOR_ERROR_MESSAGE = 'This run stops with a simulator error, so it cannot be checked.';

interface PuzzleDeps {
  readonly player: RunPlayer;
  readonly store: AppStore;
}

/**
 * Returns the key under which a solved puzzle is stored in the list of completed story steps.
 * Puzzles use chapter 15.
 */
export const puzzleProgressKey = ({ id }: Puzzle): string =>
  formatStepRef({ chapter: PUZZLES_CHAPTER_ID, step: id });

/**
 * Opens a puzzle. If the current run is already an attempt at it, such as a solution opened from a
 * link, the run is kept.
 */
export function openPuzzle(deps: PuzzleDeps, puzzle: Puzzle): void {
  const { player, store } = deps;
  store.getState().navigate({ type: 'OPEN_PUZZLE', id: puzzle.id });
  store.getState().showPanel('story');
  const isOpen = startsFromPuzzleSetup(puzzle, player.run());
  if (!isOpen || player.position().timeUs < puzzle.opening.at.timeUs) restartPuzzle(deps, puzzle);
}

/** Resets the run and the view to the puzzle's initial state. */
export function restartPuzzle({ player, store }: PuzzleDeps, { opening }: Puzzle): void {
  const { select, setFocusGroup, setKillMode, setOpened, setTab } = store.getState();
  select(null);
  setOpened(undefined);
  setFocusGroup(null);
  setKillMode(false);
  setTab('cluster');
  player.open(opening.run, opening.at);
  player.setRate(PUZZLE_SIM_US_PER_SECOND);
}

/**
 * Checks whether the run solves the puzzle by `upTo`, and passes the verdict to
 * `onResult`. The check runs in time slices and marks a solved puzzle as done. Returns a function
 * that cancels it.
 */
export function startPuzzleCheck(
  { player, store, frames }: PuzzleDeps & { readonly frames: FrameScheduler },
  puzzle: Puzzle,
  onResult: (result: PuzzleVerdict) => void,
  upTo = player.position(),
): () => void {
  const work = judgePuzzleRun(puzzle, player.run(), upTo);
  const slice = new TimeSlice(() => frames.now());
  let cancel = (): void => {};
  const runSlice = (): IteratorResult<void, PuzzleVerdict> => {
    slice.start();
    let next = work.next();
    while (!next.done && !slice.isExpired()) next = work.next();
    return next;
  };
  const resume = (): void => {
    let result: PuzzleVerdict;
    try {
      const next = runSlice();
      if (!next.done) {
        cancel = frames.after(0, resume);
        return;
      }
      result = next.value;
    } catch {
      // The error itself is reported separately, when playback reaches it.
      result = {
        solvedAt: null,
        violation: { message: SIMULATOR_ERROR_MESSAGE, rule: null, at: player.position() },
      };
    }
    if (result.solvedAt) store.getState().markStepDone(puzzleProgressKey(puzzle));
    onResult(result);
  };
  resume();
  return () => cancel();
}

/**
 * Checks what the user's acts will lead to, on a copy of the run. A solution moves the playhead to
 * the goal, so that the picture and a link show it. Any other verdict leaves the playhead in place.
 */
export function checkPuzzleAhead(
  deps: PuzzleDeps & { readonly frames: FrameScheduler },
  puzzle: Puzzle,
  onResult: (result: PuzzleVerdict) => void,
): () => void {
  const { player } = deps;
  player.pause();
  const run = player.run();
  const showResult = (result: PuzzleVerdict): void => {
    if (player.run() !== run) return;
    if (result.solvedAt) player.seek(result.solvedAt);
    onResult(result);
  };
  return startPuzzleCheck(deps, puzzle, showResult, lookaheadPosition(run, player.position()));
}
