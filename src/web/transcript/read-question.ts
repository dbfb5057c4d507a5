/** Steps through a question with the app's own player, as a reader who makes no prediction. */
import type { FrameScheduler } from '../../app/clock/frame-scheduler.ts';
import { createPlayer } from '../../app/player/create-player.ts';
import { actionOf, type GuideStep } from '../../app/questions/guide/guide-step.ts';
import { QuestionController } from '../../app/questions/question-controller.ts';
import { SandboxPresenter } from '../../app/sandbox/sandbox-presenter.ts';
import type { SandboxScreen } from '../../app/sandbox/sandbox-screen.ts';
import { EMPTY_VERDICT } from '../../app/selectors/verdict.ts';
import { loadStepper } from '../../app/stepper/lazy-stepper.ts';
import { createAppStore } from '../../app/store/app-store.ts';
import { createSettingsStorage } from '../../app/store/storage.ts';
import { loadQuestion } from '../../lessons/course/load.ts';
import type { Question, QuestionCaption } from '../../lessons/kit/question.ts';
import type { LessonName } from '../../lessons/names.ts';
import { createHomeRun, HOME_START_POSITION } from '../../scenario/home-run.ts';

const MAX_SCREENS = 30;

const ignore = (): void => {};

/** While this clock stands still, no time slice expires, so every seek and task ends at once. */
const STOPPED_CLOCK: FrameScheduler = {
  now: () => 0,
  request: () => 0,
  cancel: ignore,
  after: () => ignore,
  isVisible: () => true,
  onVisibilityChange: () => ignore,
};

interface QuestionScreen extends GuideStep {
  readonly question: Question;
  readonly caption: QuestionCaption;
}

/** Yields each screen up to the answer. A screen's moment is valid only until the next is requested. */
export async function* readQuestion(name: LessonName): AsyncGenerator<QuestionScreen> {
  const [question] = await Promise.all([loadQuestion(name), loadStepper()]);
  if (!question) throw new Error(`There is no question “${name}”.`);
  const reducedMotion = (): boolean => true;
  const questions = new QuestionController({
    ...createPlayer(STOPPED_CLOCK, createHomeRun(), { reducedMotion }),
    store: createAppStore(createSettingsStorage(() => null)),
    checkerVerdict: () => EMPTY_VERDICT,
    reducedMotion,
  });
  await questions.start(name, question, true);
  for (let count = 0; count < MAX_SCREENS; count++) {
    const step = questions.guide.step();
    const { caption } = step;
    // A screen without a caption of its own only reports the cluster's status.
    if (caption) yield { ...step, question, caption };
    if (caption?.isAnswered) return;
    await questions.guide.next(actionOf(step, true));
  }
  throw new Error(`The question “${name}” has no answer after ${MAX_SCREENS} screens.`);
}

/** Steps through the story's first part with the first screen's own presenter. */
export async function* readFirstPart(): AsyncGenerator<SandboxScreen> {
  const handle = createPlayer(STOPPED_CLOCK, createHomeRun(), { reducedMotion: () => true });
  handle.player.seek(HOME_START_POSITION);
  const presenter = new SandboxPresenter(handle);
  for (let count = 0; count < MAX_SCREENS; count++) {
    await presenter.controls.forward();
    const screen = presenter.screen();
    yield screen;
    if (screen.steps?.asksForWord) return;
  }
  throw new Error(`The first part has no end after ${MAX_SCREENS} screens.`);
}
