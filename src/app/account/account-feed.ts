/**
 * Keeps the account of a player's run current. While it has subscribers, it records the events that
 * the player simulates. It simulates by itself, in time slices, only what the player does not: the
 * part of the run that it missed, the original of a comparison, and what `reach` asks for.
 */

import { createStore, type StoreApi } from 'zustand/vanilla';
import { shallow } from 'zustand/vanilla/shallow';
import type { Account } from '../../analysis/account/account.ts';
import type { RunRecording } from '../../analysis/account/run-recording.ts';
import type { PhaseChange } from '../../analysis/failover/phases.ts';
import { memoize } from '../../base/memoize.ts';
import type { Run } from '../../scenario/run.ts';
import { comparePositions, type Position, START_POSITION } from '../../sim/engine/time.ts';
import { EVENTS_PER_CLOCK_CHECK } from '../clock/sliced-task.ts';
import type { PlayerHandle } from '../player/create-player.ts';
import { isOpening } from '../run/opened-after-acts.ts';
import {
  type Accounts,
  forkFurthest,
  PlayerRecordings,
  SHORT_GAP_EVENTS,
} from './player-recordings.ts';
import { type ProgressTask, TaskQueue } from './task-queue.ts';

/** During playback, a costly account is published less often, to stay within its share of the time. */
const MIN_INTERVAL_MS = 250;
const MAX_INTERVAL_MS = 1_000;
const TIME_SHARE = 0.01;

export interface AccountState {
  /** Reaches the furthest moment played, unless `isBehind`. It is null only after a fault. */
  readonly account: Account | null;
  /** The account of the run with its left-out action put back, to the same time. */
  readonly original: Account | null;
  /** True while the accounts end early, because the rest is still to be computed. */
  readonly isBehind: boolean;
  /** From 0 to 1 during long work, and otherwise null. */
  readonly progress: number | null;
  readonly isStopped: boolean;
  /** The error that prevents an account of this run. */
  readonly fault: Error | null;
}

const EMPTY_STATE: AccountState = {
  account: null,
  original: null,
  isBehind: false,
  progress: null,
  isStopped: false,
  fault: null,
};

export class AccountFeed {
  readonly #handle: PlayerHandle;
  readonly #tasks: TaskQueue;
  readonly #published = createStore(() => EMPTY_STATE);
  #dueMs = Number.NEGATIVE_INFINITY;
  #subscriberCount = 0;
  #playerSubscriptions: readonly (() => void)[] = [];
  #run: Run | null = null;
  #recordings: PlayerRecordings | null = null;
  #offered: readonly RunRecording[] = [];
  #catchUp: ProgressTask<unknown> | null = null;
  #isStopped = false;
  #fault: Error | null = null;
  #state = EMPTY_STATE;
  #stateOf: {
    readonly run: Run;
    readonly until: Position;
    readonly playedTo: Position | undefined;
  } | null = null;

  constructor(handle: PlayerHandle) {
    this.#handle = handle;
    this.#tasks = new TaskQueue(handle, () => this.#update(this.#tasks.isEmpty));
  }

  readonly state: Pick<StoreApi<AccountState>, 'getState' | 'subscribe'> = {
    getState: () => {
      // The player may notify the caller of a change before it notifies the feed.
      if (this.#subscriberCount === 0 || this.#isOutdated()) this.#refresh();
      return this.#state;
    },
    subscribe: (listener) => {
      if (this.#subscriberCount++ === 0) this.#attach();
      let unsubscribe: (() => void) | null = this.#published.subscribe(listener);
      return () => {
        if (unsubscribe && --this.#subscriberCount === 0) this.#detach();
        unsubscribe?.();
        unsubscribe = null;
      };
    },
  };

  /** Returns accounts that know nothing after `position`, or null if they are not computed yet. */
  accountAt(position: Position): Accounts | null {
    return this.#withRecordings((recordings) => {
      if (!recordings.covers(position)) this.#closeShortGap(recordings);
      return recordings.covers(position) ? recordings.accountsAt(position) : null;
    });
  }

  /** Returns the changes of phase that have been recorded so far. It simulates nothing. */
  phaseChanges(): readonly PhaseChange[] {
    return this.#withRecordings(({ shown }) => shown.phaseChanges) ?? [];
  }

  /** Computes up to `position`, even ahead of the player. `state` does not reveal the result. */
  async reach(position: Position): Promise<Account | null> {
    const run = this.#handle.player.run();
    if (!this.accountAt(position)) await this.runTask(this.#recordUpTo(() => position));
    return run === this.#handle.player.run() ? (this.accountAt(position)?.account ?? null) : null;
  }

  /** Starts to record a run that differs from the player's only in its acts. */
  forkFor(run: Run): RunRecording | null {
    return this.#withRecordings(({ all }) => forkFurthest(all, run)) ?? null;
  }

  /** Takes a recording of the run that the player is about to show. */
  offer(recording: RunRecording): void {
    this.#offered = [recording];
  }

  /** Takes a recording of the player's run, in place of the events that the player is about to skip. */
  continueFrom(recording: RunRecording): void {
    this.#withRecordings((recordings) => recordings.continueFrom(recording));
  }

  /** Runs long work with the feed's progress. Resolves to null if stopped, or if the run changes. */
  runTask<T>(task: ProgressTask<T>): Promise<T | null> {
    const { player } = this.#handle;
    const run = player.run();
    return this.#tasks.add(task, () => player.run() === run);
  }

  stop(): void {
    this.#isStopped = true;
    this.#tasks.cancelAll();
    this.#update(true);
  }

  resume(): void {
    this.#isStopped = false;
    this.#update(true);
  }

  #attach(): void {
    const { player, subscribeToNewEvents } = this.#handle;
    this.#playerSubscriptions = [
      player.subscribe(() => this.#update(player.state() === 'paused')),
      subscribeToNewEvents((event) =>
        this.#withRecordings((all) => all.read(event, this.#isStopped)),
      ),
    ];
    this.#update(true);
  }

  #detach(): void {
    for (const unsubscribe of this.#playerSubscriptions) unsubscribe();
    this.#tasks.cancel(this.#catchUp);
  }

  /** Calls `work` with the recordings of the present run. An error in it must not stop the player. */
  #withRecordings<T>(work: (recordings: PlayerRecordings) => T): T | null {
    const { player, frames } = this.#handle;
    try {
      if (player.run() !== this.#run) {
        this.#run = player.run();
        this.#fault = null;
        this.#isStopped = false;
        this.#tasks.cancel(this.#catchUp);
        const known = [...(this.#recordings?.all ?? []), ...this.#offered];
        this.#offered = [];
        this.#recordings = new PlayerRecordings(player, known);
      }
      return this.#recordings && work(this.#recordings);
    } catch (error) {
      this.#recordings = null;
      this.#fault = error instanceof Error ? error : new Error(String(error));
      // Unless the player has reported the same fault, the console gets it with its stack.
      if (!player.fault())
        frames.after(0, () => {
          throw error;
        });
      return null;
    }
  }

  *#recordUpTo(target: () => Position): ProgressTask<void> {
    const reachedUs = () => this.#withRecordings((all) => all.reachedBy(target()).timeUs) ?? 0;
    const fromUs = reachedUs();
    while (this.#withRecordings((all) => !all.advanceTo(target(), EVENTS_PER_CLOCK_CHECK)))
      yield (reachedUs() - fromUs) / Math.max(1, target().timeUs - fromUs);
  }

  /** The user is waiting for a seek, so the feed starts no work that competes with it. */
  #mayCatchUp = (): boolean => !this.#isStopped && this.#handle.player.state() !== 'seeking';

  #closeShortGap(recordings: PlayerRecordings): void {
    if (this.#mayCatchUp() && !this.#tasks.has(this.#catchUp))
      recordings.advanceTo(this.#handle.player.edge(), SHORT_GAP_EVENTS);
  }

  #isOutdated(): boolean {
    const { player } = this.#handle;
    // Opening the same run again takes back what was played.
    return (
      this.#stateOf?.run !== player.run() ||
      comparePositions(player.edge(), this.#stateOf.until) < 0
    );
  }

  /** Returns how far the player has gone or is going, if that is beyond `until`. */
  #playedBeyond(until: Position): Position | undefined {
    const { player } = this.#handle;
    const edge = player.edge();
    if (player.state() === 'seeking' && edge.timeUs < player.destination().timeUs)
      return player.destination();
    return comparePositions(until, edge) < 0 ? edge : undefined;
  }

  #refresh(): void {
    const { player } = this.#handle;
    const computed = this.#withRecordings((recordings) => {
      this.#closeShortGap(recordings);
      const [run, until, before] = [
        player.run(),
        // While a link opens, its actions are listed without consequences that would keep changing.
        isOpening(player) ? START_POSITION : recordings.reachedBy(player.edge()),
        this.#stateOf,
      ];
      const playedTo = this.#playedBeyond(until);
      const isSame =
        this.#state.account &&
        before?.run === run &&
        shallow(before.until, until) &&
        shallow(before.playedTo, playedTo);
      const { account, original } = isSame ? this.#state : recordings.accountsAt(until, playedTo);
      this.#stateOf = { run, until, playedTo };
      return { account, original, isBehind: playedTo !== undefined };
    });
    this.#isStopped &&= computed?.isBehind ?? false;
    const status = { progress: this.#tasks.progress, isStopped: this.#isStopped };
    const state = { ...EMPTY_STATE, ...computed, ...status, fault: this.#fault };
    if (!shallow(state, this.#state)) this.#state = state;
  }

  #update(isForced: boolean): void {
    if (this.#subscriberCount === 0) return;
    const { player, frames } = this.#handle;
    const nowMs = frames.now();
    const isUrgent = isForced || this.#isOutdated();
    const isDue = isUrgent || nowMs >= this.#dueMs;
    if (isDue) this.#refresh();
    if (this.#state.isBehind && this.#mayCatchUp() && !this.#tasks.has(this.#catchUp)) {
      this.#catchUp = this.#recordUpTo(() => player.edge());
      void this.#tasks.add(this.#catchUp, this.#mayCatchUp);
    }
    this.#published.setState(this.#state, true);
    if (!isDue) return;
    // The consequence of an action, or progress, should not wait because of one costly update.
    const restMs = isUrgent || this.#state.isBehind ? 0 : (frames.now() - nowMs) / TIME_SHARE;
    this.#dueMs = nowMs + Math.min(MAX_INTERVAL_MS, Math.max(MIN_INTERVAL_MS, restMs));
  }
}

export const accountFeedOf = memoize((handle: PlayerHandle) => new AccountFeed(handle));
