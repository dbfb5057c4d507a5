import type { Question } from '../../../lessons/kit/question.ts';
import type { LessonName } from '../../../lessons/names.ts';
import type { PlayerHandle } from '../../player/create-player.ts';
import type { CheckerVerdict } from '../../selectors/verdict.ts';
import type { AppStore } from '../../store/app-store.ts';

/** Loads the code that renders a question, so that the run and the screen can switch together. */
export type LoadScreen = (name: LessonName, hasLesson: boolean) => Promise<void>;

/** What the app gives to `QuestionController`. */
export interface QuestionServices
  extends Pick<PlayerHandle, 'player' | 'frames' | 'stepSelection' | 'word' | 'reducedMotion'> {
  readonly store: AppStore;
  readonly loadScreen?: LoadScreen | undefined;
  checkerVerdict(): CheckerVerdict;
}

/** What the controller gives to each of its parts. */
export interface QuestionDeps extends QuestionServices {
  question(): Question | null;
  refresh(): void;
}
