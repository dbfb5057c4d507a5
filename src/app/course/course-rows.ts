/** What the table of contents shows for the reader's progress, and where each of its links leads. */

import { CHAPTERS } from '../../lessons/chapters/chapters.ts';
import type { Chapter } from '../../lessons/chapters/model/step.ts';
import { formatStepRef, parseStepRef } from '../../lessons/chapters/model/step-ref.ts';
import type { PartDepths } from '../../lessons/course/depths.ts';
import { findDepth, isSameLesson, partOf } from '../../lessons/course/outline.ts';
import { questionScreenTitle } from '../../lessons/course/question-text.ts';
import { isStoryPart } from '../../lessons/course/story-place.ts';
import {
  isPracticeName,
  type LessonName,
  PUZZLE_PREFIX,
  type QuestionName,
} from '../../lessons/names.ts';
import { PRACTICE_TITLES } from '../../lessons/practice/titles.ts';
import { PUZZLES } from '../../lessons/puzzles/puzzles.ts';
import { STORY } from '../../lessons/story/order.ts';
import type { AppState } from '../store/app-store.ts';
import { questionFragment } from '../store/navigation/question-fragment.ts';
import type { RouteDeps } from '../url/open-route.ts';

type CourseDeps = Pick<RouteDeps, 'store' | 'questions'>;

export interface CourseLink {
  readonly title: string;
  /** Opens the lesson afresh. */
  readonly fragment: string;
  readonly isFinished: boolean;
  /** Opens the lesson where the reader left it, or else at its first new point. */
  open(): unknown;
}

export const courseRow = (app: CourseDeps, { part, depths, exercises }: PartDepths) => ({
  part: courseLink(app, part),
  depths: depths.map(({ name }) => courseLink(app, name)),
  exercises: exercises.map((name) => courseLink(app, name)),
});

/** Returns the first unfinished part, searching from the reader's current one and wrapping around. */
export function nextPart({
  lesson,
  settings,
  clearedProgress,
}: AppState): QuestionName | undefined {
  const names = STORY.map((row) => row.name);
  if (clearedProgress && settings.seen.length === 0) return names[0];
  const current = names.indexOf(partOf(lesson)?.part ?? 'your-write');
  return [...names.slice(current), ...names].find((name) => !settings.seen.includes(name));
}

export function courseLink(app: CourseDeps, name: LessonName): CourseLink {
  const fragment = questionFragment(name);
  const puzzle = PUZZLES.find(({ id }) => PUZZLE_PREFIX + id === name);
  if (puzzle) {
    const isFinished = app.store.getState().settings.story.done.includes(name);
    return { title: puzzle.title, fragment, isFinished, open: () => app.questions.open(name) };
  }
  const chapter = CHAPTERS.find(({ id }) => id === parseStepRef(name)?.chapter);
  const title = isPracticeName(name) ? PRACTICE_TITLES[name] : questionScreenTitle(name);
  return {
    title,
    fragment,
    ...(chapter ? chapterLink(app, name, chapter) : screenLink(app, name)),
  };
}

function screenLink({ store, questions }: CourseDeps, name: LessonName) {
  const isFinished = store.getState().settings.seen.includes(name);
  const depth = findDepth(name);
  // After a reset, resuming would show the old answer and finish the question at once.
  const restarts = isFinished
    ? isStoryPart(name)
    : store.getState().clearedProgress?.seen.includes(name);
  const open = () => {
    const { screen, hidesTools, lesson, closeCourse } = store.getState();
    if (depth?.opensAt && (restarts || lesson !== name)) return questions.openDepth(depth);
    if (restarts) return questions.open(name, true);
    if (hidesTools && lesson === name) return closeCourse();
    return screen.kind === 'workbench' ? questions.show(name) : questions.open(name);
  };
  return { isFinished, open };
}

function chapterLink({ store, questions }: CourseDeps, name: LessonName, { id, steps }: Chapter) {
  const { done, last } = store.getState().settings.story;
  // Only the last step counts, so a chapter stays finished if a release adds a step to it.
  const isFinished = done.includes(formatStepRef({ chapter: id, step: steps.at(-1)?.id ?? '' }));
  const open = () => {
    const { screen, closeCourse } = store.getState();
    if (screen.kind === 'chapter' && isSameLesson(name, screen.lesson)) return closeCourse();
    const lastStep = parseStepRef(last);
    const resumes = lastStep?.chapter === id && !isFinished;
    return questions.open(resumes ? formatStepRef(lastStep) : name, !resumes);
  };
  return { isFinished, open };
}
