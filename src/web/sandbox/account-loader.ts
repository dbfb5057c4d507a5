import { whenIdleAfterPaint } from '../../app/browser/browser.ts';
import { isSaveDataOn } from '../../app/browser/save-data.ts';
import { isOpening } from '../../app/run/opened-after-acts.ts';
import type { RunPlayer } from '../../app/run/run-player.ts';
import { hasActs } from '../../scenario/run.ts';
import { showLoadFailure } from '../frame/load-failure.ts';

/** Loads the list, the strip and the replay after the page's first picture. */
export function createAccountLoader(
  player: RunPlayer,
  mount: () => Promise<void>,
  onFailure: () => void,
) {
  let loading: Promise<void> | undefined;
  let hasFailed = false;
  let isScheduled = false;
  const load = (): Promise<void> => {
    if (loading) return loading;
    loading = mount().catch((error) => {
      hasFailed = true;
      showLoadFailure(error);
      onFailure();
    });
    player.holdSeekUntil(loading);
    return loading;
  };
  const onPaint = (hasTools: boolean): void => {
    if (hasTools || hasActs(player.run()) || isOpening(player)) void load();
    else if (!isScheduled && !isSaveDataOn()) whenIdleAfterPaint(() => void load());
    isScheduled = true;
  };
  return { load, onPaint, hasFailed: () => hasFailed };
}
