import { PUZZLES_CHAPTER_ID } from '../../lessons/chapters/chapter-number.ts';
import {
  judgePuzzleRun,
  type PuzzleVerdict,
  startsFromPuzzleSetup,
} from '../../lessons/puzzles/judge.ts';
import type { Puzzle } from '../../lessons/puzzles/puzzle.ts';
import { formatStepRef } from '../../lessons/steps/place.ts';
import { TimeSlice } from '../clock/errand.ts';
import type { Frames } from '../clock/frames.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { AppStore } from '../store/app-store.ts';

/** Half a second of a run is over in ten of the reader's. */
const RATE_US = 50_000;

const NO_RUN = 'This run stops with a simulator error, so it cannot be checked.';

interface PuzzlingParts {
  readonly player: RunPlayer;
  readonly store: AppStore;
}

/** The name under which a solved puzzle is kept, among the steps that came true: chapter 15 is the puzzles'. */
export const puzzleName = ({ id }: Puzzle): string =>
  formatStepRef({ chapter: PUZZLES_CHAPTER_ID, step: id });

/** Shows a puzzle: a run that is of it already is gone on with, as when a link has brought a solution. */
export function openPuzzle(parts: PuzzlingParts, puzzle: Puzzle): void {
  const { player, store } = parts;
  const isOpen = startsFromPuzzleSetup(puzzle, player.run());
  if (!isOpen || player.position().timeUs < puzzle.opening.at.timeUs) beginPuzzle(parts, puzzle);
  store.getState().setPuzzle({ id: puzzle.id, hints: 0 });
}

/** Opens the run of a puzzle as it is before anybody has done anything. */
export function beginPuzzle({ player, store }: PuzzlingParts, { opening }: Puzzle): void {
  const { select, setKillMode, setTab } = store.getState();
  select(null);
  setKillMode(false);
  setTab('cluster');
  player.open(opening.run, opening.at);
  player.setRate(RATE_US);
}

/**
 * Tells what the run on the page makes of a puzzle by now, worked out a little at a time. A solution is kept.
 * Returns what ends it.
 */
export function judgeNow(
  { player, store, frames }: PuzzlingParts & { readonly frames: Frames },
  puzzle: Puzzle,
  onResult: (judgement: PuzzleVerdict) => void,
): () => void {
  const work = judgePuzzleRun(puzzle, player.run(), player.position());
  const slice = new TimeSlice(() => frames.now());
  let cancel = (): void => {};
  const some = (): IteratorResult<void, PuzzleVerdict> => {
    slice.begin();
    let next = work.next();
    while (!next.done && !slice.late()) next = work.next();
    return next;
  };
  const goOn = (): void => {
    let judgement: PuzzleVerdict;
    try {
      const next = some();
      if (!next.done) {
        cancel = frames.after(0, goOn);
        return;
      }
      judgement = next.value;
    } catch {
      // The page tells of the fault itself where the run comes to it.
      judgement = {
        solvedAt: null,
        violation: { message: NO_RUN, rule: null, at: player.position() },
      };
    }
    if (judgement.solvedAt) store.getState().keepStoryDone(puzzleName(puzzle));
    onResult(judgement);
  };
  goOn();
  return () => cancel();
}
