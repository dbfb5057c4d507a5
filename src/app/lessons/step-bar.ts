/** Joins a lesson's own steps to what precedes and follows it. */

import { isSameLesson } from '../../lessons/course/outline.ts';
import { isStoryPart, storyPlace } from '../../lessons/course/story-place.ts';
import type { LessonName } from '../../lessons/names.ts';
import type { LessonPlace, StepBarModel } from './lesson.ts';
import type { LessonDeps } from './question-lesson.ts';

interface Sequel {
  readonly label: string;
  open(): void | Promise<void>;
}

function labelBetween(from: LessonName, to: LessonName): string {
  if (isSameLesson(from, to)) return 'Next step';
  if (isStoryPart(to)) return isStoryPart(from) ? 'Next part' : 'Back to the story';
  if (to === 'own') return 'Try your own';
  return to === 'answers' ? 'Finish' : 'Next lesson';
}

/** Returns what the main button does at the end of the open lesson. */
export function sequelOf({ questions, practice, store }: LessonDeps): Sequel {
  if (practice.current()) return { label: 'Try another', open: () => practice.tryAnother() };
  const { lesson, openCourse } = store.getState();
  const next = questions.adjacent(1);
  return next
    ? { label: labelBetween(lesson, next), open: () => questions.openAdjacent(1) }
    : { label: 'Choose a lesson', open: () => openCourse() };
}

export function stepBarOf({ nextLabel, ...place }: LessonPlace, deps: LessonDeps): StepBarModel {
  const staysInChapter = (direction: 1 | -1): boolean => {
    const adjacent = deps.questions.adjacent(direction);
    return adjacent !== null && isSameLesson(deps.store.getState().lesson, adjacent);
  };
  const story = storyPlace(deps.store.getState().lesson, place.index, place.steps.length);
  return {
    ...place,
    story,
    mainLabel: nextLabel ?? sequelOf(deps).label,
    leadsOn: nextLabel === null && !staysInChapter(1) && !deps.practice.current(),
    canGoBack: place.canGoBack || staysInChapter(-1),
  };
}
