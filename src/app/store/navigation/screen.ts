import { type LessonKind, type LessonName, lessonKindOf } from '../../../lessons/names.ts';
import type { ViewTab } from '../views.ts';

/** A link that could not be opened, with the error message and the link's original text. */
export interface LinkProblem {
  readonly message: string;
  readonly raw: string;
}

/** Any screen outside the workbench that shows a run. */
export interface LessonScreen {
  readonly kind: LessonKind;
  readonly lesson: LessonName;
  /** The view that a link to a chapter or a puzzle shows in place of the lesson's own. */
  readonly view?: ViewTab;
}

interface WorkbenchScreen {
  readonly kind: 'workbench';
  readonly view: ViewTab;
  /** Set if the sandbox was opened as “Try your own”. An embed then shows its SQL tab too. */
  readonly isForSql?: true;
}

export type RunScreen = LessonScreen | WorkbenchScreen;

/** Each screen has its own entry in the browser's history. */
export type Screen = RunScreen | { readonly kind: 'linkProblem'; readonly problem: LinkProblem };

export const lessonScreen = (lesson: LessonName): LessonScreen => ({
  kind: lessonKindOf(lesson),
  lesson,
});

export const SANDBOX_SCREEN = lessonScreen('your-write');
export const WORKBENCH_SCREEN: RunScreen = { kind: 'workbench', view: 'cluster' };
export const SQL_SCREEN: WorkbenchScreen = { kind: 'workbench', view: 'cluster', isForSql: true };

export const isSqlScreen = (screen: Screen): boolean => 'isForSql' in screen;

/** Returns the screen that a name in `#q=` opens. */
export const screenNamed = (name: LessonName): RunScreen =>
  name === 'own' ? SQL_SCREEN : lessonScreen(name);

export const isLessonScreen = (screen: Screen): screen is LessonScreen => 'lesson' in screen;

/** Returns the screen that shows any run in the same layout, without a lesson. */
export const plainScreenFor = (screen: Screen): RunScreen =>
  isLessonScreen(screen) ? SANDBOX_SCREEN : WORKBENCH_SCREEN;

/** True for the first screen, with or without the tools. */
export const isSandboxScreen = ({ kind }: Screen): boolean =>
  kind === 'first' || kind === 'workbench';

/** True for a lesson, and for “Try your own”, which follows the last one. */
export const isCourseScreen = (screen: Screen): boolean =>
  isLessonScreen(screen) ||
  (screen.kind === 'workbench' && screen.view === 'cluster' && isSqlScreen(screen));

export const canPresent = (screen: Screen): boolean =>
  isCourseScreen(screen) || (screen.kind === 'workbench' && screen.view === 'compare');
