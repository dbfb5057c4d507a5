/** The part of the summary and the replay that the first picture needs. The rest loads later. */
import type { RunPlayer } from '../../../app/run/run-player.ts';
import { interventionsUpTo } from '../../../scenario/run.ts';
import type { Caption } from '../landing-caption.ts';
import type { ScreenContent } from '../landing-screen.ts';

/** Shows the run's account in place of the live caption. */
export interface AccountScreens {
  /** One of these values changes whenever `over` may return something new for the same screen. */
  inputs(): readonly unknown[];
  over(live: ScreenContent): ScreenContent;
  showSummary(): void;
  watch(): Promise<void>;
  /** Moves to the replay's next or previous stop. */
  move(direction: 1 | -1): Promise<void>;
}

/** The live caption would call a cluster healthy that has just had an outage. */
const PENDING_CAPTION: Caption = {
  id: 'account.pending',
  headline: 'Reading what happened…',
  detail: '',
  claim: {},
};

/** True if the run was opened after an act, and has at most been played since. */
export function wasOpenedAfterActs(player: RunPlayer): boolean {
  const [{ openedAt }, run] = [player.lastJump(), player.run()];
  return !!openedAt && (!!run.leftOut || interventionsUpTo(run, openedAt).length > 0);
}

export const summaryScreen = (live: ScreenContent, caption = PENDING_CAPTION): ScreenContent => ({
  ...live,
  caption,
  isSummary: true,
  offersReplay: true,
  isSettled: true,
  isQuiet: false,
});
