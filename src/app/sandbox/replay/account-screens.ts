/** The part of the summary and the replay that the first picture needs. The rest loads later. */
import { states } from '../../../lessons/captions/cluster/facts.ts';
import type { Caption } from '../sandbox-caption.ts';
import type { ScreenContent } from '../sandbox-screen.ts';

/** Shows the run's account in place of the live caption. */
export interface AccountScreens {
  /** One of these values changes whenever `over` may return something new for the same screen. */
  inputs(): readonly unknown[];
  over(live: ScreenContent): ScreenContent;
  /** Adds to a step's caption that its act has replaced later actions. */
  overStep(step: ScreenContent): ScreenContent;
  /** Makes the read of the word the main button, after a fault that might have lost it. */
  withReadBack(live: ScreenContent): ScreenContent;
  closeSummary(): void;
  watch(): Promise<void>;
}

/** The live caption would call a cluster healthy that has just had an outage. */
const PENDING_CAPTION: Caption = {
  id: 'account.pending',
  headline: 'Reading what happened…',
  detail: '',
  claim: {},
};

/** No client sees what an opened machine holds or a record waits for, so a summary would hide the point. */
export const keepsLiveCaption = (live: ScreenContent, isOpened: boolean): boolean =>
  states(live.caption, 'record-waits') ||
  (isOpened && (live.isQuiet || states(live.caption, 'picked-group')));

export const summaryScreen = (live: ScreenContent, caption = PENDING_CAPTION): ScreenContent => ({
  ...live,
  // Copies that are under way stay the picture's subject.
  caption:
    live.caption.id === 'repair.copying' ? { ...caption, subject: live.caption.subject } : caption,
  // The time since a restart would be mistaken for the length of the outage.
  options: { ...live.options, hide: [...(live.options.hide ?? []), 'elapsed time'] },
  links: caption === PENDING_CAPTION ? [] : live.links.filter((link) => link !== 'undo'),
  isSummary: true,
  offersReplay: true,
  offersReadBack: false,
  isSettled: false,
  isQuiet: false,
});
