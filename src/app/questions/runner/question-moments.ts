import { createMemo } from '../../../base/memoize.ts';
import { latestDropCaption } from '../../../lessons/captions/stepper/latest-drop.ts';
import type {
  Question,
  QuestionAction,
  QuestionCaption,
  QuestionMoment,
} from '../../../lessons/kit/question.ts';
import { isOperationsScreen } from '../../../lessons/names.ts';
import { comparePositions, type Position } from '../../../sim/engine/time.ts';
import { lastWrittenGroupId } from '../../../status/components/groups.ts';
import { DEFAULT_WORD } from '../../../text/word.ts';
import type { SlicedTask } from '../../clock/sliced-task.ts';
import { groupOrFirst } from '../../selectors/segments.ts';
import { BackgroundTask } from './background-task.ts';
import type { QuestionDeps } from './question-deps.ts';

interface QuestionMomentsDeps extends QuestionDeps {
  readerPlace(): Pick<QuestionMoment, 'isPredicting' | 'leadInIndex'>;
}

const isWaitOnlyAction = (action: QuestionAction): boolean => {
  const { acts, opensRun, opensLesson, startsOver, resetsZoom, looksAhead } = action;
  return !(acts?.length || opensRun || opensLesson || startsOver || resetsZoom || looksAhead);
};

/**
 * Returns the question's caption. Just after a drop, its text describes the drop instead, because
 * the usual text may be about the dropped message.
 */
function captionOf(question: Question, moment: QuestionMoment): QuestionCaption | null {
  const caption = question.caption(moment);
  const dropped = latestDropCaption(moment.run.interventions, moment.view);
  // A drag repeats the drop at each position, and the question says what comes of it.
  if (!dropped || !caption || question.dragTo) return caption;
  const { leadIn: _, more: __, ...controls } = caption;
  return { ...controls, ...dropped };
}

export class QuestionMoments {
  readonly #deps: QuestionMomentsDeps;
  readonly #background: BackgroundTask;
  readonly #lookahead: BackgroundTask;
  #moment: QuestionMoment | null = null;
  readonly #captions = createMemo<QuestionCaption | null>();

  constructor(deps: QuestionMomentsDeps) {
    this.#deps = deps;
    this.#background = new BackgroundTask(deps.frames);
    this.#lookahead = new BackgroundTask(deps.frames);
  }

  /** Runs `task`, and moves to the position that it returns unless the run has changed by then. */
  lookAhead(task: SlicedTask<Position | null>): void {
    const { player, question, refresh } = this.#deps;
    const [run, asker] = [player.run(), question()];
    player.pause();
    this.#lookahead.start(task, (position) => {
      if (position && player.run() === run && question() === asker) player.seek(position);
      refresh();
    });
    refresh();
  }

  /** Discards the cached moment after a change that did not come from the player. */
  invalidate(): void {
    this.#moment = null;
  }

  /**
   * Returns the simulation state that questions render. The same object is returned until that
   * state changes.
   */
  moment(): QuestionMoment {
    const { player } = this.#deps;
    const view = player.view();
    const isSeeking = player.state() === 'seeking';
    const cached = this.#moment;
    const isCurrent =
      cached?.view === view &&
      cached.run === player.run() &&
      !!cached.seeksTo === isSeeking &&
      (player.isPlaying() || comparePositions(cached.position, player.position()) === 0);
    if (isCurrent) return cached;
    // An incident shows no single request, and plays hundreds of events in each frame.
    const source = isOperationsScreen(this.#deps.store.getState().lesson) ? null : player;
    // Most questions show neither the latest write nor the latest page read, so during playback
    // these are computed only on first use.
    let lifecycles = player.state() === 'playing' ? undefined : source?.lifecycles();
    const latest = () => {
      lifecycles ??= source?.lifecycles();
      return lifecycles;
    };
    this.#moment = {
      run: player.run(),
      position: player.position(),
      seeksTo: isSeeking ? player.destination() : undefined,
      view,
      group: groupOrFirst(view, lastWrittenGroupId(view)),
      get write() {
        return latest()?.write ?? null;
      },
      ...this.#deps.readerPlace(),
      get page() {
        return latest()?.page ?? null;
      },
      lostCommitCount: source?.lostCommitCount() ?? 0,
      word: this.#adoptWord(),
      sliderSteps: this.#deps.store.getState().sliderSteps,
      opened: this.#deps.store.getState().opened,
      eventsNewestFirst: () => player.eventsNewestFirst(),
      eventsBetween: (from, to) => player.events(from, to),
      violatedInvariants: () =>
        this.#deps.checkerVerdict().violations.map(({ invariant }) => invariant),
      computeInBackground: (start, inputs) =>
        player.isPlaying() && !inputs
          ? undefined
          : this.#background.resultOf(inputs ?? [player.run(), view], start, this.#deps.refresh),
      inspect: player.inspect,
    };
    return this.#moment;
  }

  /** A link carries its word in the run. That word becomes the reader's, unless they have chosen one. */
  #adoptWord(): string {
    const { word, player, question } = this.#deps;
    const written = question()?.wordIn?.(player.run());
    if (written && word.getState() === DEFAULT_WORD) word.setState(written);
    return word.getState();
  }

  /**
   * Returns the question's caption for the current state. During playback, an action that only
   * advances time is omitted.
   */
  caption(): QuestionCaption | null {
    const moment = this.moment();
    const question = this.#deps.question();
    // Cache the caption, because the state is unchanged in most frames.
    const caption = this.#captions(
      [moment, question],
      () => question && captionOf(question, moment),
    );
    if (!caption?.action || !isWaitOnlyAction(caption.action) || !this.#deps.player.isPlaying())
      return caption;
    const { action: _, ...rest } = caption;
    return rest;
  }
}
