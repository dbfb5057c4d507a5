import { PAGE_READ_STAGES } from '../../analysis/history/page-read-lifecycle.ts';
import { WRITE_STAGES } from '../../analysis/history/write-lifecycle.ts';
import { nextTask } from '../../app/clock/next-task.ts';
import type { RunPlayer } from '../../app/run/run-player.ts';
import { LifecycleTracker } from '../../app/selectors/lifecycle-tracker.ts';
import { describeActWithTime } from '../../scenario/acts/acts.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import type { EmbedEvents } from './messages.ts';
import { emitEmbedEvent } from './parent-messaging.ts';

/** While time runs, that is as fast as anybody reads. */
const POSITION_THROTTLE_MS = 100;

/** Tells what happens in a run, once it stands where its address says. */
export class EmbedNotifier {
  /** Comes true when `ready` has been told. */
  readonly ready: Promise<void>;
  /** The sentence about the moment. */
  readonly caption: () => string;
  readonly #player: RunPlayer;
  readonly #lifecycles: LifecycleTracker;
  readonly #problems: readonly string[];
  #acts: readonly Intervention[];
  #lastSent = { at: '', step: '' };
  #lastSentMs = 0;
  #lastSentPlaying = false;
  #isReady = false;
  #isFlushScheduled = false;

  constructor(player: RunPlayer, says: () => string, problems: readonly string[]) {
    this.#player = player;
    this.#lifecycles = new LifecycleTracker(player);
    this.caption = says;
    this.#problems = problems;
    this.#acts = player.run().interventions;
    player.subscribe(() => this.scheduleFlush());
    this.ready = player.settled().then(() => this.announceReady());
  }

  /** Tells all that there is to know, as to somebody who has heard nothing yet. */
  announceReady(): void {
    this.#isReady = true;
    this.#lastSent = { at: '', step: '' };
    emitEmbedEvent('ready', { problems: this.#problems });
    this.flush();
  }

  /** The run has moved, or its sentence is another. One press may do several things: what came of them is told. */
  scheduleFlush(): void {
    if (this.#isFlushScheduled) return;
    this.#isFlushScheduled = true;
    void nextTask().then(() => {
      this.#isFlushScheduled = false;
      this.flush();
    });
  }

  flush(): void {
    if (!this.#isReady) return;
    this.#emitActChanges();
    this.#emitPosition();
    // What a long way passes is no step of anybody's.
    if (this.#player.state() === 'seeking') return;
    const { write, page } = this.#lifecycles.current();
    this.#emitIfChanged('step', {
      says: this.caption(),
      write: WRITE_STAGES[(write?.stages.length ?? 0) - 1] ?? null,
      page: PAGE_READ_STAGES[(page?.stages.length ?? 0) - 1] ?? null,
    });
  }

  #emitPosition(): void {
    const player = this.#player;
    const playing = player.isPlaying();
    const nowMs = performance.now();
    // Out of sight no frame follows that would tell of a change later.
    const isPlayStateUnchanged = playing === this.#lastSentPlaying && this.#lastSent.at !== '';
    if (
      isPlayStateUnchanged &&
      player.state() !== 'paused' &&
      nowMs - this.#lastSentMs < POSITION_THROTTLE_MS
    )
      return;
    this.#lastSentMs = nowMs;
    this.#lastSentPlaying = playing;
    this.#emitIfChanged('at', { ...player.position(), playing });
  }

  #emitIfChanged<T extends 'at' | 'step'>(type: T, payload: EmbedEvents[T]): void {
    const text = JSON.stringify(payload);
    if (this.#lastSent[type] === text) return;
    this.#lastSent[type] = text;
    emitEmbedEvent(type, payload);
  }

  #emitActChanges(): void {
    const before = this.#acts;
    const now = this.#player.run().interventions;
    if (now === before) return;
    this.#acts = now;
    const [previous, current] = [new Set(before), new Set(now)];
    for (const each of before) if (!current.has(each)) this.#emitAct(each, true);
    for (const each of now) if (!previous.has(each)) this.#emitAct(each, false);
  }

  #emitAct({ at, act }: Intervention, undone: boolean): void {
    const says = describeActWithTime(act, at.timeUs, this.#player.writerAt(at));
    emitEmbedEvent('act', { at, act, says, undone });
  }
}
