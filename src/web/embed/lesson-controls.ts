/** The rules by which keys and the parent page control a lesson in an embed. */

import type { AppServices } from '../../app/app.ts';
import type { Outcome } from '../../app/director/driver.ts';
import { UNGUIDED_STATE } from '../../app/questions/guide/guide-state.ts';
import type { AppState } from '../../app/store/app-store.ts';
import { SANDBOX_SCREEN, type Screen } from '../../app/store/navigation/screen.ts';
import { withoutFragment } from '../../app/url/fragment.ts';
import { parseRoute } from '../../app/url/route.ts';
import { formatPageRoute } from '../../app/url/tour-route.ts';
import type { EmbeddedLesson } from './embed-route.ts';
import { unsupportedScreen } from './embed-support.ts';

export const needsApp = ({ screen, course }: AppState): boolean =>
  unsupportedScreen(screen, course !== null) !== null;

/** Returns the link that opens the embed's current state in the full app. */
export function currentAppLink({ links }: AppServices): string {
  const link = links.currentLink();
  const state = links.tours.state.getState();
  if (!state) return link;
  const own = (state.phase === 'exploring' && parseRoute(link)) || undefined;
  return withoutFragment(link) + formatPageRoute({ ...state, kind: 'tour', own });
}

/** The lessons that control their own runs. */
const FIXED_RUNS: Partial<Record<Screen['kind'], string>> = {
  practice: 'A practice problem',
  log: 'An edited log',
  incident: 'An incident',
};

/** Call this before the parent page seeks, plays or intervenes. Throws if the lesson does not allow that. */
export function prepareForHost(
  { store, questions }: AppServices,
  link: EmbeddedLesson['kind'],
): void {
  const { kind } = store.getState().screen;
  const fixed = FIXED_RUNS[kind];
  // A host that controls a link to a run expects the sandbox's picture and captions.
  if (link === 'moment') {
    if (kind !== 'first' || questions.question) questions.resume(SANDBOX_SCREEN, null);
  } else if (fixed) {
    throw new Error(`${fixed} controls its own run, so it accepts only "pause" and "ready".`);
  } else if (questions.guide.isAtStart()) {
    // The caption must follow the run, and not wait for a prediction.
    questions.guide.restore(UNGUIDED_STATE);
    questions.refresh();
  }
}

/**
 * Takes one step in a lesson that is not part of a tour. Returns false if the key belongs to the parent
 * page: at either end of the lesson or its chapter, and at a question that the reader has not answered.
 */
export function stepAlone(
  { store, director, lessons, questions }: AppServices,
  direction: 1 | -1,
): Outcome {
  const state = store.getState();
  if (needsApp(state) || director.mode() !== 'teaching') return false;
  const progress = lessons.isAtFollowUp() ? 'under way' : lessons.progress();
  if (direction === 1 && progress === 'asking') return false;
  // After an answer, “Show me” is optional, so it does not hold the parent page up.
  const isSolved = state.screen.kind === 'practice' && progress === 'finished';
  if (direction === 1 && isSolved) return false;
  const adjacent = questions.adjacent(direction);
  const staysInChapter = questions.question?.chapter?.steps.some(({ name }) => name === adjacent);
  return director.move(direction, staysInChapter ? 'button' : 'inner');
}
