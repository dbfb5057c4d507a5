/** What the table of contents shows for the reader's progress, and where each of its links leads. */
import { chapterNumberOf } from '../../lessons/chapters/chapter-number.ts';
import { CHAPTERS } from '../../lessons/chapters/chapters.ts';
import { COURSE_UNITS, type CourseUnit, practiceOf } from '../../lessons/course/outline.ts';
import { PRACTICE_TITLES } from '../../lessons/practice/titles.ts';
import type { Puzzle } from '../../lessons/puzzles/puzzle.ts';
import { PUZZLES } from '../../lessons/puzzles/puzzles.ts';
import {
  lessonScreenOf,
  type PracticeName,
  type QuestionName,
  type QuestionScreenName,
  questionFragment,
  questionOf,
} from '../../lessons/questions/names.ts';
import { questionScreenTitle } from '../../lessons/questions/question-text.ts';
import type { Chapter } from '../../lessons/steps/step.ts';
import { formatStepRef, parseStepRef } from '../../lessons/steps/step-ref.ts';
import type { AppState } from '../store/app-store.ts';
import { openPuzzle, puzzleProgressKey } from '../story/puzzle-session.ts';
import type { RouteDeps } from '../url/open-route.ts';

type CourseDeps = Omit<RouteDeps, 'stepSelection'>;

export interface Lesson {
  readonly title: string;
  /** Opens the lesson from its start. */
  readonly fragment: string;
  readonly isFinished: boolean;
  /** Opens the lesson where the reader left it. */
  open(): unknown;
}

export function courseRow(app: CourseDeps, unit: CourseUnit) {
  const practice = practiceOf(unit);
  const pick = <T extends Chapter | Puzzle>(all: readonly T[], ids: readonly string[]) =>
    ids.flatMap((id) => all.filter((each) => each.id === id));
  return {
    question: screenLesson(app, lessonScreenOf(unit.question), questionScreenTitle(unit.question)),
    chapters: pick(CHAPTERS, unit.chapters).map((each) => chapterLesson(app, each)),
    puzzles: pick(PUZZLES, unit.puzzles).map((each) => puzzleLesson(app, each)),
    practice: practice && practiceLesson(app, practice, unit.question),
  };
}

/** Returns the first unfinished question from the reader's current one on, or else before it. */
export function nextQuestion({
  question,
  settings,
  clearedProgress,
}: AppState): QuestionName | undefined {
  const names = COURSE_UNITS.map((unit) => unit.question);
  if (clearedProgress && settings.seen.length === 0) return names[0];
  const current = names.findIndex((name) => lessonScreenOf(name) === question);
  return [...names.slice(Math.max(0, current)), ...names].find(
    (name) => !settings.seen.includes(name),
  );
}

export function screenLesson(
  { store, questions }: CourseDeps,
  name: QuestionScreenName,
  title = questionScreenTitle(name),
): Lesson {
  const isFinished = store.getState().settings.seen.includes(questionOf(name));
  const open = () => {
    const { screen, question, clearedProgress, closeCourse } = store.getState();
    // After a reset, resuming would show the old answer and finish the question at once.
    if (!isFinished && clearedProgress?.seen.includes(questionOf(name)))
      return questions.open(name, true);
    if (screen.kind === 'question' && question === name) return closeCourse();
    return screen.kind === 'workbench' ? questions.show(name) : questions.open(name);
  };
  return { title, fragment: questionFragment(name), isFinished, open };
}

function practiceLesson(app: CourseDeps, name: PracticeName, question: QuestionName): Lesson {
  const lesson = screenLesson(app, name, PRACTICE_TITLES[name]);
  const open = () => {
    app.practice.setOrigin(name, question);
    return lesson.open();
  };
  return { ...lesson, open };
}

function chapterLesson(app: CourseDeps, { id, title, steps }: Chapter): Lesson {
  const { done, last } = app.store.getState().settings.story;
  // Only the last step counts, so a chapter stays finished if a release adds a step to it.
  const isFinished = done.includes(formatStepRef({ chapter: id, step: steps.at(-1)?.id ?? '' }));
  const open = () => {
    const { story, closeCourse } = app.store.getState();
    if (story?.chapter === id) return closeCourse();
    const lastStep = parseStepRef(last);
    const resumes = lastStep?.chapter === id && !isFinished;
    saveCoveredQuestion(app);
    return app.story.open(resumes ? lastStep : { chapter: id, step: '' });
  };
  return { title: `${chapterNumberOf({ id })}. ${title}`, fragment: `#ch=${id}`, isFinished, open };
}

function puzzleLesson(app: CourseDeps, puzzle: Puzzle): Lesson {
  const key = puzzleProgressKey(puzzle);
  return {
    title: puzzle.title,
    fragment: `#ch=${key}`,
    isFinished: app.store.getState().settings.story.done.includes(key),
    open: () => {
      saveCoveredQuestion(app);
      openPuzzle(app, puzzle);
    },
  };
}

function saveCoveredQuestion({ store, questions }: CourseDeps): void {
  if (store.getState().screen.kind === 'question') questions.saveState();
}
