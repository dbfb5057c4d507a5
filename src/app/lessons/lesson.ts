import type { StoryPlace } from '../../lessons/course/story-place.ts';
import type { LinkUiSettings } from '../../scenario/links/payload.ts';
import type { Run } from '../../scenario/run.ts';
import type { AppStore } from '../store/app-store.ts';
import type { LessonRoute, ShowRoute } from '../url/open-route.ts';

/**
 * How far the reader has come. A lesson is `introducing` until it asks its question, or if it asks
 * none, until the reader starts it.
 */
export type LessonProgress = 'introducing' | 'asking' | 'under way' | 'finished';

/** The reader's place among a lesson's named steps. */
export interface LessonPlace {
  readonly steps: readonly string[];
  /** While `steps` stays the same, it never decreases on `next`. A finished lesson is at its last step. */
  readonly index: number;
  /** Says what `next` does. Null if the lesson has no further step. */
  readonly nextLabel: string | null;
  /** True if `next` shows what the reader is invited to work out. */
  readonly reveals: boolean;
  readonly canGoBack: boolean;
}

/** What the step bar draws. Its buttons call `Director.move`, as Page Down and Page Up do. */
export interface StepBarModel extends Omit<LessonPlace, 'nextLabel'> {
  readonly mainLabel: string;
  /** True if the main button leaves the lesson or its chapter. */
  readonly leadsOn: boolean;
  /** Set in a part of the story, whose one progress bar replaces the lesson's. */
  readonly story?: StoryPlace | null;
}

/** What `LessonPlayer` needs from each kind of lesson. */
export interface Lesson {
  /** Each takes one step, or returns false if there is none. The sandbox steps its own lesson. */
  next?(): boolean;
  previous?(): boolean;
  /** Loads the code that a route needs. The result is synchronous if it needs none. */
  open(route: LessonRoute): ShowRoute | Promise<ShowRoute>;
  /** Called once another screen has replaced the lesson's. */
  leave?(): void;
  /** False if the lesson cannot describe `run`. The first screen can describe any. */
  owns?(run: Run): boolean;
  /** Answers with the choice at `index`. Returns false if no such choice is on offer. */
  choose?(index: number): boolean;
  progress(): LessonProgress;
  /** Null on a screen that is not stepped, such as the live sandbox. */
  place(): LessonPlace | null;
  /** True if the lesson is `asking` a second time, so the reader has already started it. */
  isAtFollowUp?(): boolean;
  /** What a link must hold, besides the run and the position, to return to the reader's place. */
  linkKeys?(): LinkUiSettings;
}

/** Applies what a link says about the page around a screen that ignores the link's run. */
export function showLinkedPage(route: LessonRoute, store: AppStore): void {
  const { select, setPresenting, setLinkTitle, openCourse } = store.getState();
  select(null);
  if (route.kind === 'run' ? route.ui['present'] : route.isPresenting) setPresenting(true);
  if (route.kind !== 'run') return;
  setLinkTitle(route.title);
  if (route.course) openCourse(route.course);
}
