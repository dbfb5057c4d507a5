import { lastWrittenGroupId } from '../../status/components/groups.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { AppStore } from '../store/app-store.ts';

/** Faster than this, writes follow each other too closely for the focus to go with them. */
export const MAX_FOLLOW_RATE_US = 5_000;

/** Lets the focus go with the newest write, so that the meter shows the record at hand. */
export function focusLatestWriteGroup(player: RunPlayer, store: AppStore): void {
  if (player.state() === 'playing' && player.rateUs() > MAX_FOLLOW_RATE_US) return;
  const group = lastWrittenGroupId(player.view());
  if (group !== null) store.getState().autoFocusGroup(group);
}
