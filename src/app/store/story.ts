import type { StoryStepRef } from '../../lessons/steps/step-ref.ts';
import type { SliceCreator } from './slice.ts';

/** The lists of the story, one of which shows while nobody reads a step. */
export type StoryIndexTab = 'questions' | 'chapters' | 'puzzles' | 'read';

/** A puzzle on the page. */
interface ActivePuzzle {
  readonly id: string;
  /** How many of its hints were asked for. */
  readonly hintsShown: number;
}

/** A step on the page, as far as it has come. */
export interface ActiveStoryStep extends StoryStepRef {
  /** What the step waited for has come true. */
  readonly done: boolean;
  /** The run on the page is not the story's any more: somebody opened another, or took the story's past back. */
  readonly hasLeftRun: boolean;
  /** It was brought about without showing the way there, because motion is reduced. */
  readonly skippedAnimation: boolean;
  /** Whoever is at the step has been at it for a while. */
  readonly showsHint: boolean;
  /** Which of the choices was taken; null before. */
  readonly choice: number | null;
  /** What the run told for the figures of the text. */
  readonly figures: ReadonlyMap<string, string>;
}

export interface StorySlice {
  /** Null while nobody reads the story. */
  readonly story: ActiveStoryStep | null;
  readonly storyPage: StoryIndexTab;
  /** Null while no puzzle is open. */
  readonly puzzle: ActivePuzzle | null;
  /** The story plays by itself. */
  readonly autoplay: boolean;
  /** Large type and notes for who presents it. */
  readonly presenting: boolean;
  /** Kinds or names of things on the stage that the text points at: `node`, `node:B2`. */
  readonly highlighted: readonly string[];
  setStory(story: ActiveStoryStep | null): void;
  setStoryPage(page: StoryIndexTab): void;
  setPuzzle(puzzle: ActivePuzzle | null): void;
  setAutoplay(on: boolean): void;
  setPresenting(on: boolean): void;
  setHighlighted(entities: readonly string[]): void;
}

export const storySlice: SliceCreator<StorySlice> = (set) => ({
  story: null,
  storyPage: 'questions',
  puzzle: null,
  autoplay: false,
  presenting: false,
  highlighted: [],
  setStory: (story) => set({ story }),
  setStoryPage: (storyPage) => set({ storyPage }),
  setPuzzle: (puzzle) => set({ puzzle }),
  setAutoplay: (autoplay) => set({ autoplay }),
  setPresenting: (presenting) => set({ presenting }),
  setHighlighted: (highlighted) => set({ highlighted }),
});
