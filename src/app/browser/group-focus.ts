import { lastWrittenGroupId } from '../../status/components/groups.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { AppStore } from '../store/app-store.ts';

/**
 * Above this playback rate (simulated microseconds per second), writes occur too quickly for the UI
 * to follow each one.
 */
export const MAX_FOLLOW_RATE_US = 5_000;

/**
 * Focuses the protection group of the latest write, so that the quorum meter shows that write's
 * acks.
 */
export function focusLatestWriteGroup(player: RunPlayer, store: AppStore): void {
  if (player.state() === 'playing' && player.rateUs() > MAX_FOLLOW_RATE_US) return;
  const group = lastWrittenGroupId(player.view());
  if (group !== null) store.getState().autoFocusGroup(group);
}
