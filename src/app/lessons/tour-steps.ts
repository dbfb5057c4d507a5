import type { TourPlayer } from '../tours/tour-player.ts';
import type { LessonPlayer } from './lesson-player.ts';

/**
 * Gives a tour's Forward or Back key to the lesson on screen, if the lesson needs it. Returns false if
 * the tour should move instead. Forward leads up to a lesson's question, and finishes a lesson that
 * the reader has started. An unanswered question does not hold the tour up.
 */
export function stepLesson(tours: TourPlayer, lessons: LessonPlayer, direction: 1 | -1): boolean {
  const state = tours.state.getState();
  if (!state) return false;
  const progress = lessons.isAtFollowUp() ? 'under way' : lessons.progress();
  const isExploring = state.phase === 'exploring';
  if (direction === -1) return isExploring && progress === 'under way' && lessons.previous();
  // Any other moment is one that the author chose from within a lesson, and the next may continue it.
  const startsLesson = /^#(?:q|ch)=/.test(state.tour.moments[state.index]?.link ?? '');
  const needsKey =
    progress === 'introducing'
      ? startsLesson || isExploring
      : progress === 'under way' && isExploring;
  return needsKey && lessons.next();
}
