/** Puts the summary or the replay in the place of the live caption, and switches between the three. */

import type { Account } from '../../../analysis/account/account.ts';
import type { Position } from '../../../sim/engine/time.ts';
import { readingMs } from '../../../text/action-line.ts';
import { accountFeedOf } from '../../account/account-feed.ts';
import { mysqlStopsOf } from '../../account/mysql-account-store.ts';
import { Replay } from '../../account/replay/replay.ts';
import { findReplayEnd } from '../../account/replay/replay-end.ts';
import { canReplay, listStops } from '../../account/replay/stops.ts';
import { listedAccount, SummaryChoice, summaryOf } from '../../account/replay/summary-choice.ts';
import { cut, settle } from '../../director/legs.ts';
import { type Legs, travel, travelerOf } from '../../director/traveler.ts';
import type { PlayerHandle } from '../../player/create-player.ts';
import { hasActsAhead, isOpening, wasOpenedBeforeActs } from '../../run/opened-after-acts.ts';
import type { Jump } from '../../run/run-player.ts';
import type { Caption } from '../sandbox-caption.ts';
import type { ScreenContent } from '../sandbox-screen.ts';
import { type AccountScreens, summaryScreen } from './account-screens.ts';
import { trackReadBack } from './read-back-offer.ts';
import {
  findAddedAct,
  isEditOf,
  trackReplacedActions,
  trackReplacedWhileStepping,
} from './replaced-actions.ts';
import { replayScreen } from './replay-screen.ts';

/** A stop stays this much longer than its words take to read, for a look at the picture. */
const LOOK_MS = 1_000;

/** The summary of one moment. Its caption is undefined while the account is being computed. */
interface Summary {
  readonly jump: Jump;
  readonly liveId: string;
  /** The account that the list showed at that moment, during playback. */
  readonly listed: Account | null;
  readonly at: Position;
  caption: Caption | null | undefined;
  isPending: boolean;
}

/** The list and the strip end where the player has been, so a link's replay first goes to its end. */
function* visit(handle: PlayerHandle, end: Position): Legs {
  yield* settle(handle);
  const here = handle.player.position();
  yield* cut(handle, end);
  yield* cut(handle, here);
}

function preparingScreen(live: ScreenContent): ScreenContent {
  const screen = summaryScreen(live);
  return { ...screen, caption: { ...screen.caption, headline: 'Preparing the replay…' } };
}

export class AccountPresenter implements AccountScreens {
  readonly overStep: AccountScreens['overStep'];
  readonly withReadBack: AccountScreens['withReadBack'];
  readonly #handle: PlayerHandle;
  readonly #onChange: () => void;
  readonly #choice: SummaryChoice;
  #version = 0;
  #summary: Summary | null = null;
  #replay: Replay | null = null;
  #isReplayWaiting = false;
  /** The start of a link's replay, until its stops have been found. */
  #resuming: object | null = null;
  #stopFollowing = (): void => {};
  #stopText = '';
  /** The jump that ended a replay after its last stop. A held key must not start it again. */
  #finishedBy: Jump | null = null;
  readonly #withReplacedNote: (live: ScreenContent) => ScreenContent;

  constructor(handle: PlayerHandle, onChange: () => void) {
    this.#handle = handle;
    this.overStep = trackReplacedWhileStepping(handle);
    this.withReadBack = trackReadBack(handle.player);
    this.#onChange = () => {
      this.#version++;
      onChange();
    };
    this.#withReplacedNote = trackReplacedActions(handle.player, this.#onChange);
    this.#choice = new SummaryChoice(handle, this.#onChange);
    handle.director.cast('replaying', {
      move: (direction) => this.#replay?.step(direction) ?? true,
      continuesAnswer: (direction) => direction === 1,
      isPlaying: () => !!this.#replay?.isPlaying(),
      toggle: () => this.#replay?.toggle(),
      leave: () => this.#leave(),
      cancel: () => this.#cancel(),
    });
    handle.director.subscribe(() => void this.#resume());
    void this.#resume();
  }

  inputs = (): readonly unknown[] => [
    this.#version,
    this.#choice.isOn() && this.#handle.player.state(),
    this.#choice.isOn() && this.#handle.player.isPlaying() && listedAccount(this.#handle),
  ];

  over(live: ScreenContent): ScreenContent {
    const { player } = this.#handle;
    if (this.#replay?.hasControl()) {
      const screen = replayScreen(live, this.#replay);
      this.#stopText = `${screen.caption.headline} ${screen.caption.detail}`;
      return screen;
    }
    if (this.#resuming) return preparingScreen(live);
    if (!this.#choice.isOn()) return this.#withReplacedNote(live);
    if (player.state() === 'seeking' && !player.isPlaying())
      return this.#isReplayWaiting ? preparingScreen(live) : summaryScreen(live);
    const { caption } = this.#summaryFor(live);
    if (caption === null) return { ...live, offersReplay: hasActsAhead(player) };
    if (!caption) return summaryScreen(live);
    this.#choice.markShown();
    return {
      ...summaryScreen(live, caption),
      ...(player.run().leftOut && { links: live.links }),
      offersReplay: canReplay(player.run()) && this.#finishedBy !== player.lastJump(),
    };
  }

  closeSummary(): void {
    if (!this.#choice.isOn()) return;
    this.#choice.set(false);
    this.#onChange();
  }

  /** A replay needs the account that the opening is about to complete. Returns false if that is stopped. */
  async #waitForOpening(): Promise<boolean> {
    this.#isReplayWaiting = true;
    this.#onChange();
    const hasArrived = await this.#handle.player.settled();
    this.#isReplayWaiting = false;
    return hasArrived;
  }

  /** During playback, the words change only when the list or the cluster's state does. */
  #summaryFor({ caption: { id } }: ScreenContent): Summary {
    const { player } = this.#handle;
    const [jump, at] = [player.lastJump(), player.destination()];
    const known = this.#summary?.jump === jump ? this.#summary : null;
    const listed = player.isPlaying() ? listedAccount(this.#handle) : null;
    const canWait = player.isPlaying() && known?.liveId === id && known.listed === listed;
    if (known && (canWait || known.at.timeUs === at.timeUs)) return known;
    const feed = accountFeedOf(this.#handle);
    const ready = feed.accountAt(at);
    // A request for each later moment would keep the first from ever being shown.
    if (known?.isPending && !ready && player.isPlaying()) return known;
    const caption = ready ? summaryOf(ready) : known?.caption;
    const summary = { jump, at, liveId: id, listed, caption, isPending: !ready };
    this.#summary = summary;
    if (!ready)
      void feed.reach(at).then((account) => {
        summary.isPending = false;
        summary.caption = account && summaryOf(feed.accountAt(at));
        if (!account && feed.state.getState().isStopped) this.#retryOnContinue();
        this.#onChange();
      });
    return summary;
  }

  #retryOnContinue(): void {
    const unsubscribe = accountFeedOf(this.#handle).state.subscribe(({ isStopped }) => {
      if (isStopped) return;
      unsubscribe();
      this.#summary = null;
      this.#onChange();
    });
  }

  async watch(): Promise<void> {
    const { player, stepper, director } = this.#handle;
    if (isOpening(player) && !(await this.#waitForOpening())) return;
    if (director.isReplaying()) return;
    const jump = player.lastJump();
    const isAsOpened = this.#choice.isOn() || wasOpenedBeforeActs(player);
    const openedAt = isAsOpened ? player.destination() : null;
    if (player.isPlaying()) player.pause();
    const found = await this.#findStops(openedAt ?? player.edge());
    if (!found?.stops.length || jump !== player.lastJump() || player.isPlaying()) return;
    stepper.stop();
    const replay = this.#createReplay(found);
    director.startReplay(openedAt ?? found.end);
    // A lesson may have covered the sandbox meanwhile.
    if (director.isReplaying()) await replay.start();
    else this.#cancel();
  }

  /** Takes up the replay that a link has started, paused at the last stop that the link has reached. */
  async #resume(): Promise<void> {
    const { player, director } = this.#handle;
    const returnTo = director.returnTo();
    if (!returnTo || this.#replay || this.#resuming) return;
    const resuming = {};
    this.#resuming = resuming;
    this.#onChange();
    // The link's opening is still under way.
    await Promise.resolve();
    if (this.#resuming !== resuming) return;
    const hasArrived = await travel(player, visit(this.#handle, returnTo), true);
    const jump = player.lastJump();
    const found = hasArrived && (await this.#findStops(returnTo));
    if (this.#resuming !== resuming) return;
    if (!(found && found.stops.length > 0) || jump !== player.lastJump() || player.isPlaying())
      return director.endReplay();
    this.#resuming = null;
    await this.#createReplay(found).restHere();
  }

  async #findStops(reached: Position) {
    const found = await findReplayEnd(this.#handle, reached);
    if (!found) return null;
    const mysqlUs = await mysqlStopsOf(this.#handle.player).find?.(found.end.timeUs);
    return { end: found.end, stops: listStops(found.account, found.end, mysqlUs) };
  }

  #createReplay({ stops, end }: Pick<Replay, 'stops' | 'end'>): Replay {
    const { player, director } = this.#handle;
    const run = player.run();
    const replay = new Replay(this.#handle, stops, end, {
      onChange: this.#onChange,
      stopMs: () => LOOK_MS + readingMs(this.#stopText),
      onEnd: () => this.#leave(),
    });
    const unsubscribe = player.subscribe(() => {
      if (replay.hasControl()) return;
      // Undo and “Without it” concern the whole run, so they show its end.
      if (isEditOf(run, player) && !findAddedAct(run, player.run())) this.#leave();
      else director.endReplay();
    });
    const stopObeying = travelerOf(player).subscribeToPauses((request) => replay.obey(request));
    this.#stopFollowing = () => {
      unsubscribe();
      stopObeying();
    };
    this.#replay = replay;
    return replay;
  }

  /** Returns to the summary. */
  #leave(): void {
    const [{ player, director }, replay] = [this.#handle, this.#replay];
    const isFinished = replay && replay.index === replay.stops.length - 1;
    const to = isFinished ? replay.end : director.returnTo();
    player.batch(() => {
      this.#stopFollowing();
      replay?.cancel();
      if (to) player.seek(to);
      this.#choice.set(true);
      if (isFinished) this.#finishedBy = player.lastJump();
      director.endReplay();
    });
  }

  #cancel(): void {
    this.#stopFollowing();
    this.#replay?.cancel();
    this.#replay = this.#resuming = null;
    this.#onChange();
  }
}
