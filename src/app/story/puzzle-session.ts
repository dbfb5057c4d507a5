import { PUZZLES_CHAPTER_ID } from '../../lessons/chapters/chapter-number.ts';
import {
  judgePuzzleRun,
  type PuzzleVerdict,
  startsFromPuzzleSetup,
} from '../../lessons/puzzles/judge.ts';
import type { Puzzle } from '../../lessons/puzzles/puzzle.ts';
import { formatStepRef } from '../../lessons/steps/step-ref.ts';
import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import { TimeSlice } from '../clock/sliced-task.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { AppStore } from '../store/app-store.ts';

/** Half a second of a run is over in ten of the reader's. */
const PUZZLE_SIM_US_PER_SECOND = 50_000;

const SIMULATOR_ERROR_MESSAGE = 'This run stops with a simulator error, so it cannot be checked.';

interface PuzzleDeps {
  readonly player: RunPlayer;
  readonly store: AppStore;
}

/** The name under which a solved puzzle is kept, among the steps that came true: chapter 15 is the puzzles'. */
export const puzzleProgressKey = ({ id }: Puzzle): string =>
  formatStepRef({ chapter: PUZZLES_CHAPTER_ID, step: id });

/** Shows a puzzle: a run that is of it already is gone on with, as when a link has brought a solution. */
export function openPuzzle(deps: PuzzleDeps, puzzle: Puzzle): void {
  const { player, store } = deps;
  const isOpen = startsFromPuzzleSetup(puzzle, player.run());
  if (!isOpen || player.position().timeUs < puzzle.opening.at.timeUs) restartPuzzle(deps, puzzle);
  store.getState().setPuzzle({ id: puzzle.id, hintsShown: 0 });
}

/** Opens the run of a puzzle as it is before anybody has done anything. */
export function restartPuzzle({ player, store }: PuzzleDeps, { opening }: Puzzle): void {
  const { select, setKillMode, setTab } = store.getState();
  select(null);
  setKillMode(false);
  setTab('cluster');
  player.open(opening.run, opening.at);
  player.setRate(PUZZLE_SIM_US_PER_SECOND);
}

/**
 * Tells what the run on the page makes of a puzzle by now, worked out a little at a time. A solution is kept.
 * Returns what ends it.
 */
export function startPuzzleCheck(
  { player, store, frames }: PuzzleDeps & { readonly frames: FrameScheduler },
  puzzle: Puzzle,
  onResult: (result: PuzzleVerdict) => void,
): () => void {
  const work = judgePuzzleRun(puzzle, player.run(), player.position());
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
      // The page tells of the fault itself where the run comes to it.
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
