import { deepEqual } from '../../base/json-values.ts';
import type { QuestionOpening } from '../../lessons/kit/question.ts';
import { HOME_OPENING, TERABYTE_OPENING } from '../../lessons/story/your-write/openings.ts';
import { hasActs, type Run } from '../../scenario/run.ts';
import { encodeHistories } from '../keep/history-codec.ts';
import type { Work } from '../keep/kept-work.ts';
import { afterSeek } from '../run/after-seek.ts';
import { DATABASE_SIZES, type DatabaseSize, databaseSizeOf } from '../run/database-size.ts';
import { hasEdits, type RunHistory, replaceRun } from '../run/run-history.ts';
import { positionsLeft } from '../run/start-over.ts';
import { isSandboxScreen, SANDBOX_SCREEN } from '../store/navigation/screen.ts';
import type { LessonDeps } from './question-lesson.ts';

/** A run as the user left it. */
interface Experiment extends QuestionOpening {
  readonly history?: RunHistory;
  /** The work that other runs of this size have displaced, such as a link's. The latest comes first. */
  readonly displaced?: readonly RunHistory[];
}

const hasWork = (history: RunHistory | undefined): history is RunHistory =>
  history !== undefined && (hasEdits(history) || hasActs(history.run));

/** True if Undo, Redo or a branch leads from the history to a run that matches. */
const leadsTo = (history: RunHistory, matches: (run: Run) => boolean): boolean =>
  [history, ...history.past, ...history.future, ...history.branches].some(({ run }) =>
    matches(run),
  );

/** Returns the upper experiment, with the lower history at the bottom of its undo stack. */
function onTopOf(lower: RunHistory | undefined, upper: Experiment): Experiment {
  const { history } = upper;
  if (!history || !hasWork(lower) || history.past.some(({ run }) => run === lower.run))
    return upper;
  const past = [...replaceRun(lower, history.run).past, ...history.past];
  return { ...upper, history: { ...history, past } };
}

/** Makes the displaced work reachable by Undo. */
const withDisplaced = ({ displaced = [], ...experiment }: Experiment): Experiment =>
  displaced.reduce<Experiment>((upper, lower) => onTopOf(lower, upper), experiment);

const returnNotice = (size: DatabaseSize): string =>
  `This is another cluster. Choose ${size.replace(' ', '\u00a0')} to return to your experiment.`;

/** Switches the sandbox between its two clusters, each of which keeps its own experiment. */
export class SizeSwitcher {
  readonly #deps: LessonDeps;
  readonly #experiments: Record<DatabaseSize, Experiment> = {
    '10 GB': HOME_OPENING,
    '1 TB': TERABYTE_OPENING,
  };
  /** The histories that lessons and tours have shown. One becomes an experiment only once the user edits it. */
  readonly #borrowed = new WeakSet<RunHistory>();

  constructor(deps: LessonDeps) {
    this.#deps = deps;
    for (const size of DATABASE_SIZES) {
      const stored = deps.kept.read(size);
      const [history, ...displaced] = stored?.histories ?? [];
      if (stored && history)
        this.#experiments[size] = { ...stored, run: history.run, history, displaced };
    }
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
    const { kept, player } = this.#deps;
    this.#noteIfBorrowed();
    const [size, history] = [this.#ownSize(), player.history()];
    if (!size) return;
    const { history: before, displaced = [] } = this.#experiments[size];
    // The page opens the untouched run when it loads, and so does the story's first part.
    if (hasWork(before) && !hasWork(history)) return;
    // After a reload, the address and the kept work each have a copy of the run.
    const isLost = (work: RunHistory) => !leadsTo(history, (run) => deepEqual(run, work.run));
    const isEdited = history !== before;
    this.#experiments[size] = {
      ...this.#shownExperiment(),
      displaced: isEdited ? [before, ...displaced].filter(hasWork).filter(isLost) : displaced,
    };
    if (isEdited && hasWork(history)) kept.put(size, () => this.#workOf(size));
  }

  #noteIfBorrowed(): void {
    const { player, store } = this.#deps;
    if (isSandboxScreen(store.getState().screen) && this.#deps.director.tour() === 'none') return;
    // The user can return to an experiment while a tour is open, and some screens cover its run.
    const [history, own] = [player.history(), Object.values(this.#experiments)];
    if (!leadsTo(history, (run) => own.some((each) => each.run === run)))
      this.#borrowed.add(history);
  }

  #isBorrowed = (): boolean => this.#borrowed.has(this.#deps.player.history());

  /** Null unless the screen shows one of the user's two experiments. */
  #ownSize = (): DatabaseSize | null => (this.#isBorrowed() ? null : this.#shownSize());

  #shownExperiment(): Experiment {
    const { player, director } = this.#deps;
    return {
      run: player.run(),
      history: player.history(),
      at: director.returnTo() ?? player.destination(),
      rateUs: player.rateUs(),
      isLive: player.isPlaying() && !player.isWaiting(),
    };
  }

  #workOf(size: DatabaseSize): Work | null {
    const { history, displaced = [], at, rateUs, isLive = false } = this.#experiments[size];
    if (!history) return null;
    const isShown = history === this.#deps.player.history();
    return {
      value: { histories: encodeHistories([history, ...displaced]), at, rateUs, isLive },
      // The address bar holds the run on screen.
      label: isShown && displaced.length === 0 ? null : `your ${size} experiment`,
    };
  }

  /**
   * Shows the first screen as a new visitor sees it. Undo returns to the experiment on screen, and
   * from there to the one at 10 GB, whose place the new run takes.
   */
  startOver(): void {
    const { player, store, questions } = this.#deps;
    const [small, shown] = [withDisplaced(this.#experiments['10 GB']), this.#shownExperiment()];
    const isOther = isSandboxScreen(store.getState().screen) && this.#shownSize() !== '10 GB';
    const keepsShown = isOther && !this.#isBorrowed() && hasWork(shown.history);
    const { history, at } = keepsShown ? onTopOf(small.history, shown) : small;
    if (!hasWork(history))
      return void questions.start(SANDBOX_SCREEN.lesson, null, true, HOME_OPENING);
    // With a copy of the scenario, Undo sees a new run and not an edit.
    const run = { ...HOME_OPENING.run, scenario: { ...HOME_OPENING.run.scenario } };
    const leftAt = hasActs(history.run) ? undefined : positionsLeft.get(history.run);
    positionsLeft.set(run, leftAt ?? at);
    player.batch(() => {
      void questions.start(SANDBOX_SCREEN.lesson, null, true, { ...HOME_OPENING, run });
      // A second click on the logo adds no step to Undo.
      const isRepeated = leftAt !== undefined && history.future.length === 0;
      player.restoreHistory(isRepeated ? { ...history, run } : replaceRun(history, run), true);
    });
  }

  /** Shows a size's experiment. The tools stay open, and any lesson gives way to the first screen. */
  async open(size: DatabaseSize): Promise<void> {
    const { player, store, questions, reducedMotion } = this.#deps;
    const isInLesson = !isSandboxScreen(store.getState().screen);
    if (isInLesson && (await store.getState().load(questions.load('your-write'))) === undefined)
      return;
    this.#remember();
    const left = this.#ownSize();
    const hadActs = player.run().interventions.length > 0;
    store.getState().closeCourse();
    if (left === size) return;
    const experiment = withDisplaced(this.#experiments[size]);
    // With reduced motion, only a run that the user has started plays on.
    const plays = experiment.isLive && (experiment.history || !reducedMotion());
    const show = async (): Promise<void> => {
      let started: Promise<void> | undefined;
      player.batch(() => {
        this.#show(experiment);
        if (plays) started = afterSeek(player, () => player.play());
      });
      if (left && hadActs && !hasWork(experiment.history))
        store.getState().toast(returnNotice(left));
      await started;
    };
    // A new experiment starts after a few events, which take less time than a picture on the way.
    await (experiment.history ? show() : player.withoutSlicing(show));
  }

  #show(experiment: Experiment): void {
    const { player, store, questions, stepper } = this.#deps;
    const { screen, select, setFocusGroup, setOpened, followTxn } = store.getState();
    if (screen.kind === 'workbench') {
      player.setRate(experiment.rateUs);
      player.open(experiment.run, experiment.at);
    } else
      void questions.start(SANDBOX_SCREEN.lesson, null, true, { ...experiment, isLive: false });
    // Ending these only now lets the previous history entry keep its step.
    this.#deps.director.endReplay();
    stepper.stop();
    if (experiment.history) player.restoreHistory(experiment.history);
    select(null);
    followTxn(null);
    setOpened(undefined);
    setFocusGroup(null);
  }
}
