import { PAGE_READ_STAGES } from '../../analysis/requests/read/page-read-lifecycle.ts';
import { WRITE_STAGES } from '../../analysis/requests/write/write-lifecycle.ts';
import { nextTask } from '../../app/clock/next-task.ts';
import type { ReadonlyPlayer } from '../../app/run/run-player.ts';
import { describeActWithTime } from '../../scenario/acts/acts.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import type { EmbedEvents } from './messages.ts';
import { emitEmbedEvent } from './parent-messaging.ts';

/**
 * The minimum interval between position events during playback. Faster updates would be too quick
 * to read.
 */
const POSITION_THROTTLE_MS = 100;

/**
 * Sends events about the run to the parent page, starting once the player has reached the position
 * in the embed URL.
 */
export class EmbedNotifier {
  /** Resolves after the `ready` event has been sent. */
  readonly ready: Promise<void>;
  readonly caption: () => string;
  readonly #player: ReadonlyPlayer;
  readonly #problems: readonly string[];
  #acts: readonly Intervention[];
  #lastSent = { at: '', step: '' };
  #lastSentMs = 0;
  #lastSentPlaying = false;
  #isReady = false;
  #isFlushScheduled = false;

  constructor(player: ReadonlyPlayer, says: () => string, problems: readonly string[]) {
    this.#player = player;
    this.caption = says;
    this.#problems = problems;
    this.#acts = player.run().interventions;
    player.subscribe(() => this.scheduleFlush());
    this.ready = player.settled().then(() => this.announceReady());
  }

  /** Sends `ready`, followed by the current position and step even if they were sent before. */
  announceReady(): void {
    this.#isReady = true;
    this.#lastSent = { at: '', step: '' };
    emitEmbedEvent('ready', { problems: this.#problems });
    this.flush();
  }

  /**
   * Schedules a flush after the position or caption changes. One click can cause several changes,
   * so the flush is deferred to report only the final state.
   */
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
    // Do not report the intermediate steps that a long seek passes through.
    if (this.#player.state() === 'seeking') return;
    const { write, page } = this.#player.lifecycles();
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
    // Never throttle a change between playing and paused. An offscreen embed renders no further
    // frame that could report it later.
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
