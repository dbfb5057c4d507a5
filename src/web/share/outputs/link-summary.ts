import type { Summary } from '../../../analysis/account/account.ts';
import type { MysqlAccount } from '../../../analysis/account/mysql/mysql-account.ts';
import { isStatedIn, splitSentences } from '../../../analysis/account/stated-caveats.ts';
import { openedGroupId } from '../../../analysis/cluster/tiles/has-tiles.ts';
import { accountFeedOf } from '../../../app/account/account-feed.ts';
import { summaryOf } from '../../../app/account/replay/summary-choice.ts';
import type { PlayerHandle } from '../../../app/player/create-player.ts';
import { isAfterActs } from '../../../app/run/opened-after-acts.ts';
import { liveScreen } from '../../../app/sandbox/live-screen.ts';
import { keepsLiveCaption } from '../../../app/sandbox/replay/account-screens.ts';
import { deriveSandboxState } from '../../../app/sandbox/sandbox-state.ts';
import { parseOpened } from '../../../app/store/parse-opened.ts';
import type { ViewCaption } from '../../../app/store/ui-state.ts';
import { parseRoute, type RunRoute } from '../../../app/url/route.ts';
import { showsAccount } from './coverage.ts';

function hasOwnCaption({ player }: PlayerHandle, { screen, ui }: RunRoute): boolean {
  if (ui['record']) return true;
  const state = deriveSandboxState(player, typeof ui['pg'] === 'number' ? ui['pg'] : null);
  const [hasTools, isOpened] = [screen.kind === 'workbench', !!parseOpened(ui['open'])];
  const live = liveScreen(player, state, {
    hasTools,
    isHome: !hasTools,
    isTouch: false,
    isInspecting: isOpened,
    pickedGroup: openedGroupId(parseOpened(ui['open'])),
  });
  return keepsLiveCaption(live, isOpened);
}

/** Resolves to the summary if a link to the player's run opens with it, and otherwise to null. */
export async function findLinkSummary(handle: PlayerHandle, link: string): Promise<Summary | null> {
  const route = parseRoute(link);
  if (route?.kind !== 'run' || !route.at || route.ui['replay'] || !showsAccount(route)) return null;
  await handle.player.settled();
  if (!isAfterActs(route.run, route.at) || hasOwnCaption(handle, route)) return null;
  const feed = accountFeedOf(handle);
  await feed.reach(route.at);
  return summaryOf(feed.accountAt(route.at));
}

export type Preview = Pick<Summary, 'headline' | 'caveat'>;

/**
 * Compare's news replaces the summary, and its picture can state the summary's caveat. Both depend
 * only on the moment, so the sender's screen has them. Returns null if it shows another picture.
 */
export function previewOf(
  summary: Summary,
  link: string,
  view: ViewCaption | null,
  pictureCaveats: string,
  mysql?: MysqlAccount | null,
): Preview | null {
  const route = parseRoute(link);
  const screen = route?.kind === 'run' ? route.screen : null;
  if (screen?.kind !== 'workbench' || screen.view !== 'compare') return summary;
  if (view?.isTransient) return null;
  if (mysql?.comparison) {
    const { headline, detail } = mysql.comparison;
    // The sender's comparison reaches the furthest moment played.
    return route?.kind === 'run' && route.at?.timeUs === mysql.untilUs
      ? { headline, caveat: detail }
      : null;
  }
  if (view?.lead?.isNews) return { headline: view.text ?? '', caveat: view.lead.detail };
  const caveats = splitSentences(summary.caveat ?? '');
  return {
    headline: summary.headline,
    caveat: caveats.filter((each) => !isStatedIn(pictureCaveats, each)).join(' '),
  };
}
