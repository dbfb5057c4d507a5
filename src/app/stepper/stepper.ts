/**
 * Steps through the reader's write on the first screen, reads its row back, and follows it into a page
 * on disk. Its only state is the `StepSelection`. `RequestFollower` finds the steps, and
 * `lessons/captions/stepper` words them.
 */

import type { StoreApi } from 'zustand/vanilla';
import { startWrite } from '../../analysis/requests/write/write-lifecycle.ts';
import { findLostGroup } from '../../lessons/captions/stepper/disks.ts';
import { actionAtEnd } from '../../lessons/captions/stepper/end-action.ts';
import { endsStory } from '../../lessons/captions/stepper/library-step.ts';
import { findStepRemedy } from '../../lessons/captions/stepper/remedy.ts';
import {
  type AnyMoment,
  isWriteMoment,
  requestOf,
  writeOf,
} from '../../lessons/captions/stepper/step-moment.ts';
import { writerToCrash } from '../../lessons/story/your-write/crash.ts';
import { endComparison, type Run } from '../../scenario/run.ts';
import type { Act, Intervention } from '../../sim/aurora/intervention.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import { Emitter } from '../../sim/engine/emitter.ts';
import { comparePositions, type Position } from '../../sim/engine/time.ts';
import type { ActionLine } from '../../text/caption.ts';
import { DEFAULT_WORD } from '../../text/word.ts';
import { arrive, travel } from '../director/traveler.ts';
import { afterSeek } from '../run/after-seek.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { statementIn } from '../tracing/find-statement.ts';
import { undoAct, undoableAct } from './act-steps.ts';
import { createFollower, type Follower } from './create-follower.ts';
import {
  MAX_IDLE_US,
  recentWrites,
  type SearchResult,
  scaled,
  seekTo,
  seekToNextWrite,
  sendQuery,
} from './find-request.ts';
import { isTypedArrival, precedesActions } from './past-write.ts';
import { isAtMinor, PlayThrough } from './play-through.ts';
import { seekToRead, sendReadBack } from './read-word.ts';
import { finishLatestRead, repeatAct } from './repeat-read.ts';
import { RequestFollower } from './request-follower.ts';
import { WRITE } from './request-kinds.ts';
import { sendWord, wordInRun } from './send-word.ts';
import { statementAfter } from './sessions.ts';
import { type StepAction, type StepPlace, stepPlace } from './step-place.ts';
import {
  formatRequests,
  isTypedSelection,
  parseRequests,
  type RequestRef,
  type StepSelection,
} from './step-selection.ts';

/** A message in flight belongs to one of the latest few writes, unless the cluster is very busy. */
const MAX_WRITES_SEARCHED = 8;

export class Stepper {
  readonly #player: RunPlayer;
  readonly #selection: StepSelection;
  readonly #word: StoreApi<string>;
  readonly #changes = new Emitter();
  /** Calls the listener when the followed request changes or a command ends. */
  readonly subscribe = this.#changes.subscribe;
  #follower: Follower | null = null;
  /** Commands run one after another, because each may need several seeks. */
  #queue: Promise<unknown> = Promise.resolve();
  #pendingCount = 0;
  /** The group that was picked at the latest press. The reader's word goes to one of its rows. */
  #group: GroupId | null = null;
  /** The word for which the run had no row, and the steps that were shown in its place. */
  #unsent: { readonly word: string; readonly selection: string | null } | null = null;
  /** The latest moment on screen. The picture stays there during a seek. */
  #shown: { readonly run: Run; readonly follower: Follower; readonly at: Position } | null = null;
  readonly #playThrough: PlayThrough;

  readonly #leave: () => void;

  constructor(
    player: RunPlayer,
    selection: StepSelection,
    word: StoreApi<string>,
    leave: () => void,
  ) {
    this.#leave = leave;
    this.#word = word;
    this.#player = player;
    this.#selection = selection;
    this.#playThrough = new PlayThrough(player, () => this.#changes.emit());
    let isUnresolved = false;
    const followSelection = (): void => {
      isUnresolved = player.state() === 'seeking' && isTypedSelection(selection.getState());
      this.#playThrough.cancel();
      this.#follower = createFollower(player, this.#requests());
      this.#changes.emit();
    };
    this.subscribe(() => this.#noteShown());
    followSelection();
    selection.subscribe(followSelection);
    player.subscribe(() => {
      // Whether a typed statement reads or writes is unknown until a link's seek has reached it.
      if (isUnresolved && player.state() !== 'seeking') followSelection();
      this.#stopIfLeft();
      this.#noteShown();
    });
  }

  #requests = (): readonly RequestRef[] => parseRequests(this.#selection.getState());

  #select(requests: readonly RequestRef[]): void {
    this.#selection.setState(formatRequests(requests));
  }

  /** Ends stepping when anything plays the run or seeks out of the request. */
  #stopIfLeft(): void {
    if (!this.#follower) return;
    if (this.#player.isPlaying() || (!this.isSeeking() && !this.moment())) this.stop();
  }

  #noteShown(): void {
    if (this.isSeeking()) return;
    const [player, follower] = [this.#player, this.#follower];
    this.#shown = follower && { run: player.run(), follower, at: player.position() };
  }

  follower = (): Follower | null => this.#follower;

  stop(): void {
    this.#select([]);
  }

  /** True while the user is stepping, or has just asked to. */
  isActive(): boolean {
    return this.#follower !== null || this.#pendingCount > 0;
  }

  /** True while the player passes through positions that the user should not see. */
  isSeeking(): boolean {
    return this.#pendingCount > 0 || (!!this.#follower && this.#player.state() === 'seeking');
  }

  /** True on the way through minor steps. Subscribers are called at each of them. */
  isPlayingThrough = (): boolean => this.#playThrough.isUnderWay();

  isPausedOnTheWay = (): boolean => this.#playThrough.isPaused();

  /** Returns the line of the step that is playing, or that played last. */
  line = (): ActionLine | null => this.#follower?.line() ?? null;

  /** Returns the followed request at the playhead, or null if the user is not stepping. */
  moment(): AnyMoment | null {
    return this.#follower?.containsPlayhead() ? this.#follower.moment() : null;
  }

  nextAction(): StepAction {
    const moment = this.moment();
    if (!moment) return { kind: 'write' };
    if (findLostGroup(moment)) return { kind: moment.isTyped ? 'return' : 'resume' };
    if (moment.isStuck) return this.#actionWhenStuck(moment);
    const [target, isAtEnd] = [writerToCrash(moment), this.#follower?.isAtEnd()];
    if (isAtEnd && precedesActions(this.#player, moment)) return { kind: 'return' };
    if (target && (isAtEnd || this.#follower?.upcomingAct()?.killsWriter))
      return { kind: 'crash', target };
    return { kind: isAtEnd || endsStory(moment) ? this.#actionAtEnd(moment) : 'step' };
  }

  #actionWhenStuck(moment: AnyMoment): StepAction {
    // A remedy would replace the run's own later restart.
    const nextActUs = this.#follower?.upcomingAct()?.before.timeUs ?? 0;
    if (nextActUs > this.#player.position().timeUs) return { kind: 'step' };
    const remedy = findStepRemedy(moment);
    return remedy ? { kind: 'remedy', ...remedy } : { kind: 'resume' };
  }

  #actionAtEnd(moment: AnyMoment) {
    if (!moment.isTyped) return actionAtEnd(moment);
    return this.#nextStatement() ? 'next-statement' : 'return';
  }

  #nextStatement(): Statement | undefined {
    const moment = this.moment();
    const sent = moment && requestOf(moment);
    return sent ? statementAfter(this.#player, sent) : undefined;
  }

  /** Null if the user is not stepping. */
  place(): StepPlace | null {
    const moment = this.moment();
    return moment && stepPlace(this.nextAction(), moment);
  }

  /** Returns the reader's word if the steps follow another write, because the run has no row for it. */
  unsentWord(): string | null {
    return this.#unsent?.selection === this.#selection.getState() ? this.#unsent.word : null;
  }

  canGoBack(): boolean {
    return this.#requests().length > 1 || this.#follower?.hasEarlierStep() === true;
  }

  /**
   * Runs a command from a settled step, and resolves at the next one or as soon as an animation has
   * started. `hasCut` is true if the player was still on its way to the step.
   */
  #enqueue<T>(command: (hasCut: boolean) => T | Promise<T>): Promise<T> {
    const player = this.#player;
    const run = async (): Promise<T> => {
      try {
        await afterSeek(player);
        const hasCut = arrive(player);
        await afterSeek(player);
        const result = await command(hasCut);
        await afterSeek(player);
        return result;
      } finally {
        this.#pendingCount--;
        this.#stopIfLeft();
        this.#changes.emit();
      }
    };
    this.#pendingCount++;
    if (player.isPlaying()) player.pause();
    const done = this.#queue.then(run, run);
    this.#queue = done;
    return done;
  }

  /** Runs the main button's action. Resolves to false if there is no write to step through. */
  forward(group: GroupId | null = null): Promise<boolean> {
    this.#group = group;
    const wasSeeking = this.isSeeking();
    return this.#enqueue(async (hasCut) => {
      // A press during an animation only finishes it, so that no caption is skipped.
      if (hasCut && this.#follower) return true;
      const action = this.nextAction();
      const takesStep =
        action.kind === 'step' || (action.kind === 'crash' && !this.#follower?.isAtEnd());
      // A quick second press must not run an action whose label the user has not seen.
      if (wasSeeking && action.kind !== 'step') return true;
      const isFound = takesStep || (await this.#runAction(action));
      if (this.#follower) this.#playThrough.start(this.#follower, takesStep);
      return isFound;
    });
  }

  /** Takes the side path from the commit: reads the row without crashing the writer. */
  readBack(): Promise<boolean> {
    return this.#enqueue(() => {
      if (this.nextAction().kind !== 'crash') return true;
      // After Previous step, the crash is still part of the run.
      if (!this.#follower?.isAtEnd()) {
        const [run, at] = [this.#player.run(), this.#player.position()];
        const interventions = run.interventions.filter((each) => comparePositions(each.at, at) < 0);
        this.#player.replaceRun({ ...endComparison(run), interventions }, at);
      }
      return this.#player.settled().then((isThere) => !isThere || this.#readBack());
    });
  }

  canReadAgain = (): boolean => repeatAct(this.#player, this) !== null;

  /** Takes the side path from a read: repeats it at once, and plays it to its result. */
  readAgain(): Promise<void> {
    return this.#enqueue(async () => {
      const count = this.#follower ? null : await finishLatestRead(this.#player);
      if (count !== null) this.#follow('read', count);
      const act = repeatAct(this.#player, this);
      if (!act || (await sendQuery(this.#player, act)) !== 'found') return;
      this.#follow('repeat');
      if (this.#follower) this.#playThrough.start(this.#follower, false);
    });
  }

  async #runAction(action: StepAction): Promise<boolean> {
    if (!this.moment()) this.stop();
    if (action.kind === 'write') return this.#followNextWrite();
    if (action.kind === 'read') return this.#readBack();
    if (action.kind === 'coalesce') return this.#followCoalescing();
    if (action.kind === 'next-statement') return this.#followNextStatement();
    if (action.kind === 'remedy') this.#follower?.apply(action.acts);
    else if (action.kind === 'crash')
      this.#player.executeAct({ op: 'crash', target: action.target });
    else if (action.kind === 'resume') this.#player.play();
    else if (action.kind === 'return') this.#leave();
    return true;
  }

  #follow(kind: RequestRef['kind'], count = this.#player.count()): true {
    this.#select([...this.#requests(), { kind, count }]);
    return true;
  }

  #followIfFound(kind: RequestRef['kind'], result: SearchResult): boolean {
    return result === 'found' ? this.#follow(kind) : result === 'canceled';
  }

  async #followNextStatement(): Promise<boolean> {
    const next = this.#nextStatement();
    const spanUs = scaled(this.#player, MAX_IDLE_US);
    const result = await seekTo(this.#player, spanUs, (event) => statementIn(event) === next);
    // A statement in between, such as CREATE TABLE, can fail and end the script.
    if (result === 'none') this.#leave();
    return result === 'found' && this.#follower ? this.#follow('statement') : true;
  }

  /** Writes the reader's word, or follows the run's own next write if it has no table for the word. */
  async #followNextWrite(): Promise<boolean> {
    const word = this.#word.getState();
    const sent = await sendWord(this.#player, word, this.#group);
    this.#unsent = null;
    if (sent !== 'no-row') return this.#followWrite(sent);
    if (this.#group !== null) return false;
    const result = await seekToNextWrite(this.#player);
    const isFollowed = await this.#followWrite(result);
    if (result === 'found' && word !== DEFAULT_WORD)
      this.#unsent = { word, selection: this.#selection.getState() };
    return isFollowed;
  }

  /** Starts at the change of the row, even if the writer must fetch the row's page first. */
  async #followWrite(result: SearchResult): Promise<boolean> {
    if (result !== 'found') return result === 'canceled';
    this.#follow('write');
    const [follower, moment] = [this.#follower, this.moment()];
    const write = moment && isWriteMoment(moment) ? moment.request : null;
    if (follower && write?.isAccepted && write.txn === null) {
      const trip = travel(this.#player, follower.forward());
      arrive(this.#player);
      await trip;
    }
    return true;
  }

  async #readBack(): Promise<boolean> {
    const moment = this.moment();
    const write = moment && writeOf(moment);
    return !!write && this.#followIfFound('read-back', await sendReadBack(this.#player, write));
  }

  /** Starts just after the read's result, so that each step has a position of its own. */
  async #followCoalescing(): Promise<boolean> {
    const nowUs = this.#player.position().timeUs;
    const result = await seekTo(this.#player, MAX_IDLE_US, ({ timeUs }) => timeUs > nowUs);
    return this.#followIfFound('coalescing', result);
  }

  /** Starts stepping through a read, at replica `from` if it is given. Resolves to false if there is nothing to read. */
  followRead(group: GroupId | null = null, from?: string): Promise<boolean> {
    return this.#enqueue(async () => {
      // A double click must not send a second query.
      if (this.#follower) return true;
      return this.#followIfFound('read', await seekToRead(this.#player, group, from));
    });
  }

  /** Rewinds to the write whose statement arrived in event number `count`. It sends nothing new. */
  followPastWrite(count: number): Promise<void> {
    return this.#enqueue(async () => {
      const arrival = this.#player.eventAt(count);
      if (!arrival) return;
      this.stop();
      this.#player.seek({ timeUs: arrival.timeUs, n: arrival.n });
      if (!(await this.#player.settled())) return;
      if (isTypedArrival(this.#player.run(), arrival)) this.#follow('statement');
      else await this.#followWrite('found');
    });
  }

  back(): Promise<void> {
    return this.#enqueue(async () => {
      while (this.canGoBack()) {
        if (!this.#follower?.hasEarlierStep()) this.#select(this.#requests().slice(0, -1));
        const from = this.#player.count();
        await this.#follower?.back();
        if (this.#player.count() === from || !isAtMinor(this.#follower)) return;
      }
    });
  }

  /** Starts stepping through the write whose message was just dropped, unless it has ended. */
  followDrop(): Promise<void> {
    return this.#enqueue(() => {
      let left = MAX_WRITES_SEARCHED;
      for (const start of recentWrites(this.#player)) {
        const follower = new RequestFollower(this.#player, WRITE, start.count);
        if (follower.moment()?.request.losses && follower.containsPlayhead())
          return void this.#follow('write', start.count);
        if (--left === 0) return;
      }
    });
  }

  /** Moves to a moment of the followed request, unless a command is on its way to another. */
  seek(to: Position): void {
    this.#playThrough.cancel();
    if (this.#pendingCount === 0) this.#player.seek(to);
  }

  /** Applies an act at the moment on screen, also if the player is on its way to the next step. */
  async act(act: Act): Promise<void> {
    const [player, shown] = [this.#player, this.#shown];
    this.#playThrough.cancel();
    if (player.state() === 'stepping') player.pause();
    await this.#enqueue(async () => {
      const isSameRequest = shown?.run === player.run() && shown.follower === this.#follower;
      if (isSameRequest && comparePositions(shown.at, player.position()) !== 0) {
        player.seek(shown.at);
        await player.settled();
      }
      player.executeAct(act);
    });
  }

  undoableAct = (): Intervention | undefined => undoableAct(this.#player, this.moment());

  /**
   * Undoes the latest fault or restart, and returns to the moment at which it was applied. Without the
   * act, the current time might be thousands of writes later.
   */
  undo(): Promise<void> {
    return this.#enqueue(async () => {
      const player = this.#player;
      const [target, isTyped] = [this.undoableAct(), isTypedSelection(this.#selection.getState())];
      const isSameRun = await undoAct(player, target);
      const kept = this.#requests().filter(({ count }) => isSameRun && count <= player.count());
      // The typed statement itself has been undone.
      if (isTyped && kept.length === 0) return this.#leave();
      this.#select(kept);
      // Undoing the reader's own write must not send it again.
      if (!this.moment() && (target || !isSameRun)) await this.#followNextWrite();
    });
  }

  /** Switches to a run with other settings, and follows its write from the same time. */
  async replaceRun(run: Run): Promise<void> {
    await this.#enqueue(async () => {
      const player = this.#player;
      const moment = this.moment();
      const write = moment && writeOf(moment);
      const timeUs = write?.sinceUs ?? player.position().timeUs;
      // With other settings, the write may not have committed when its read-back was sent.
      const interventions = run.interventions.filter(
        ({ at, act }) => act.op !== 'sql' || at.timeUs <= timeUs || !wordInRun(run),
      );
      // Stepping stops only after the run is replaced, so that the previous history entry keeps
      // both its run and its step.
      player.batch(() => {
        player.replaceRun({ ...run, interventions }, { timeUs, n: 0 });
        this.stop();
      });
      if (!(await player.settled())) return;
      const result = write
        ? await seekTo(player, MAX_IDLE_US, (event) => startWrite(event)?.session === write.session)
        : 'none';
      await (result === 'none' ? this.#followNextWrite() : this.#followWrite(result));
    });
  }
}
