import type { QuestionOpening } from '../../lessons/kit/question.ts';
import { HOME_OPENING, TERABYTE_OPENING } from '../../lessons/story/your-write/openings.ts';
import { afterSeek } from '../run/after-seek.ts';
import { type DatabaseSize, databaseSizeOf } from '../run/database-size.ts';
import type { RunHistory } from '../run/run-history.ts';
import { FIRST_SCREEN, isSandboxScreen } from '../store/navigation/screen.ts';
import type { LessonDeps } from './question-lesson.ts';

/** A run as the user left it. */
interface Experiment extends QuestionOpening {
  readonly history?: RunHistory;
}

const returnNotice = (size: DatabaseSize): string =>
  `This is another cluster. Choose ${size.replace(' ', '\u00a0')} to return to your experiment.`;

/** Switches the sandbox between its two clusters, each of which keeps its own experiment. */
export class SizeSwitcher {
  readonly #deps: LessonDeps;
  readonly #experiments: Record<DatabaseSize, Experiment> = {
    '10 GB': HOME_OPENING,
    '1 TB': TERABYTE_OPENING,
  };

  constructor(deps: LessonDeps) {
    this.#deps = deps;
    // Links, lessons and the browser's Back also replace the run, and give no notice.
    deps.player.subscribe(() => {
      this.#remember();
      this.#dismissStaleNotice();
    });
  }

  #shownSize(): DatabaseSize | null {
    const { player, store } = this.#deps;
    return isSandboxScreen(store.getState().screen) ? databaseSizeOf(player.run()) : null;
  }

  #dismissStaleNotice(): void {
    const { toasts, dismissToast } = this.#deps.store.getState();
    const size = toasts.length > 0 && this.#shownSize();
    const stale = size && toasts.find(({ text }) => text === returnNotice(size));
    if (stale) dismissToast(stale.id);
  }

  #remember(): void {
    const { player, stepper } = this.#deps;
    const size = this.#shownSize();
    if (!size) return;
    this.#experiments[size] = {
      run: player.run(),
      history: player.history(),
      at: stepper.replay?.returnTo ?? player.destination(),
      rateUs: player.rateUs(),
      isLive: player.isPlaying() && !player.isWaiting(),
    };
  }

  /** Shows a size's experiment. The tools stay open, and any lesson gives way to the first screen. */
  async open(size: DatabaseSize): Promise<void> {
    const { player, store, questions, reducedMotion } = this.#deps;
    const isInLesson = !isSandboxScreen(store.getState().screen);
    if (isInLesson && (await store.getState().load(questions.load('your-write'))) === undefined)
      return;
    this.#remember();
    const left = this.#shownSize();
    const hadActs = player.run().interventions.length > 0;
    store.getState().closeCourse();
    if (left === size) return;
    const experiment = this.#experiments[size];
    // With reduced motion, only a run that the user has started plays on.
    const plays = experiment.isLive && (experiment.history || !reducedMotion());
    const show = async (): Promise<void> => {
      let started: Promise<void> | undefined;
      player.batch(() => {
        this.#show(experiment);
        if (plays) started = afterSeek(player, () => player.play());
      });
      if (left && hadActs) store.getState().toast(returnNotice(left));
      await started;
    };
    // A new experiment starts after a few events, which take less time than a picture on the way.
    await (experiment.history ? show() : player.withoutSlicing(show));
  }

  #show(experiment: Experiment): void {
    const { player, store, questions, stepper } = this.#deps;
    const { screen, select, setFocusGroup, setOpened, followTxn } = store.getState();
    stepper.replay?.leave(false);
    stepper.stop();
    if (screen.kind === 'workbench') {
      player.setRate(experiment.rateUs);
      player.open(experiment.run, experiment.at);
    } else void questions.start(FIRST_SCREEN.lesson, null, true, { ...experiment, isLive: false });
    if (experiment.history) player.restoreHistory(experiment.history);
    select(null);
    followTxn(null);
    setOpened(undefined);
    setFocusGroup(null);
  }
}
