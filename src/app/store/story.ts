import type { StoryStepRef } from '../../lessons/steps/step-ref.ts';
import type { SliceCreator } from './slice.ts';

/** The puzzle that is currently open. */
interface ActivePuzzle {
  readonly id: string;
  /** The number of hints that the user has revealed. */
  readonly hintsShown: number;
}

/** The story step that is currently open, and the user's progress on it. */
export interface ActiveStoryStep extends StoryStepRef {
  /** True once the step's condition has been met. */
  readonly done: boolean;
  /** True if the user has opened another run or moved to before the step's start. */
  readonly hasLeftRun: boolean;
  /** True if the step jumped to its outcome without animation because reduced motion is on. */
  readonly skippedAnimation: boolean;
  /** True once the user has spent long enough on the step to be offered a hint. */
  readonly showsHint: boolean;
  /** The index of the prediction that the user chose, or null if none yet. */
  readonly choice: number | null;
  /** True once the user has made the selections that the step asks for. The run cannot show that. */
  readonly hasInspected: boolean;
  /** Values from the run for the placeholders in the step's text. */
  readonly figures: ReadonlyMap<string, string>;
}

export interface StorySlice {
  /** Null while no step is open. */
  readonly story: ActiveStoryStep | null;
  /** Null while no puzzle is open. */
  readonly puzzle: ActivePuzzle | null;
  /** True if the story advances automatically. */
  readonly autoplay: boolean;
  /** True in presentation mode, which shows large text and speaker notes. */
  readonly presenting: boolean;
  /**
   * The entities that the step's text highlights in the diagram, by kind (`node`) or by kind and ID
   * (`node:B2`).
   */
  readonly highlighted: readonly string[];
  setStory(story: ActiveStoryStep | null): void;
  setHintsShown(count: number): void;
  setAutoplay(on: boolean): void;
  setPresenting(on: boolean): void;
  setHighlighted(entities: readonly string[]): void;
}

export const storySlice: SliceCreator<StorySlice> = (set, get) => ({
  story: null,
  puzzle: null,
  autoplay: false,
  presenting: false,
  highlighted: [],
  setStory: (story) => set({ story }),
  setHintsShown: (hintsShown) => {
    const { puzzle } = get();
    if (puzzle) set({ puzzle: { ...puzzle, hintsShown } });
  },
  setAutoplay: (autoplay) => set({ autoplay }),
  setPresenting: (presenting) => set({ presenting }),
  setHighlighted: (highlighted) => set({ highlighted }),
});
