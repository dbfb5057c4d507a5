import type { Account, Summary } from '../../../analysis/account/account.ts';
import { compareAccounts } from '../../../analysis/account/without/compare-accounts.ts';
import { differsOnlyInLeftOut } from '../../../scenario/acts/left-out.ts';
import type { Run } from '../../../scenario/run.ts';
import type { PlayerHandle } from '../../player/create-player.ts';
import { wasOpenedAfterActs } from '../../run/opened-after-acts.ts';
import type { Jump } from '../../run/run-player.ts';
import { accountFeedOf } from '../account-feed.ts';

/** How long a run that opens playing keeps its summary. */
const READING_MS = 8_000;

/** Returns the caption that a link opens with, or null if no action precedes its moment. */
export function summaryOf(
  accounts: { readonly account: Account; readonly original: Account | null } | null,
): Summary | null {
  if (!accounts) return null;
  const { account, original } = accounts;
  return original?.summary ? compareAccounts(account, original) : account.summary;
}

export const listedAccount = (handle: PlayerHandle): Account | null =>
  accountFeedOf(handle).state.getState().account;

const leftOutAct = ({ leftOut }: Run) => leftOut?.find(({ reason }) => reason === 'chosen')?.act;

/** A new action also ends a comparison, but it has an answer of its own. */
const togglesAction = (before: Run, after: Run): boolean =>
  after.leftOut ? leftOutAct(before) !== leftOutAct(after) : differsOnlyInLeftOut(before, after);

/**
 * Decides whether the caption is the summary. It is when a run has been opened or an action has been
 * left out or included, until the user plays, seeks or acts, or the run reaches another entry.
 */
export class SummaryChoice {
  readonly #handle: PlayerHandle;
  readonly #onChange: () => void;
  #jump: Jump | null = null;
  #run: Run;
  #fromUs = 0;
  /** Only a `paused` summary ends with Play. Until then, the link may have started playback. */
  #state: 'off' | 'due' | 'shown' | 'paused' = 'off';
  #cancelTimer = (): void => {};

  constructor(handle: PlayerHandle, onChange: () => void) {
    this.#handle = handle;
    this.#onChange = onChange;
    this.#run = handle.player.run();
    handle.stepSelection.subscribe(() => this.isOn());
    this.isOn();
  }

  isOn(): boolean {
    const { player, stepper } = this.#handle;
    const jump = player.lastJump();
    if (jump !== this.#jump)
      this.set(jump.openedAt ? wasOpenedAfterActs(player) : togglesAction(this.#run, player.run()));
    if (stepper.isActive() || player.skipRequest()) this.set(false);
    if (this.#state === 'paused' && player.isPlaying()) this.set(false);
    if (this.#state !== 'off' && this.#hasPassedEntry()) this.set(false);
    return this.#state !== 'off';
  }

  #hasPassedEntry(): boolean {
    const nowUs = this.#handle.player.destination().timeUs;
    if (nowUs <= this.#fromUs) return false;
    const entries = listedAccount(this.#handle)?.entries ?? [];
    return entries.some(({ at }) => at.timeUs > this.#fromUs && at.timeUs <= nowUs);
  }

  set(isOn: boolean): void {
    const { player } = this.#handle;
    this.#cancelTimer();
    this.#jump = player.lastJump();
    this.#run = player.run();
    this.#fromUs = (this.#jump.openedAt ?? player.destination()).timeUs;
    this.#state = isOn ? 'due' : 'off';
  }

  /** Call this when the summary is on screen. The time to read it counts from the first call. */
  markShown(): void {
    if (this.#state !== 'due') return;
    const { player, frames } = this.#handle;
    this.#state = 'shown';
    const endReading = (): void => {
      this.#state = 'paused';
      if (player.isPlaying()) this.#onChange();
    };
    // A link starts its playback in the task in which it reaches its moment.
    this.#cancelTimer = frames.after(0, () => {
      if (player.isPlaying()) this.#cancelTimer = frames.after(READING_MS, endReading);
      else endReading();
    });
  }
}
