import { hasTiles } from '../../analysis/cluster/tiles/has-tiles.ts';
import { blockingGroupId, troubledGroupId } from '../../status/cluster/status-group.ts';
import { lastWrittenGroupId } from '../../status/components/groups.ts';
import { groupOfOwn, type OwnStatementReader } from '../own-statement/reader.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { AppStore } from '../store/app-store.ts';
import { followsOwnStatement } from '../store/own-statement-choice.ts';

/**
 * Above this playback rate (simulated microseconds per second), writes occur too quickly for the UI
 * to follow each one.
 */
export const MAX_FOLLOW_RATE_US = 5_000;

/** An older statement has scrolled out of Space-time, where its group would be empty. */
const SPACETIME_WINDOW_US = 5_000;

/**
 * Focuses the protection group that the status is about: the one in trouble, or else the one with
 * the user's own row or the latest write. While the user follows a transaction, the latest write takes priority.
 */
export function focusStatusGroup(
  player: RunPlayer,
  store: AppStore,
  own: OwnStatementReader,
): void {
  const { followedTxn, focusGroup, autoFocusGroup, tab } = store.getState();
  const view = player.view();
  const isTooFast = player.state() === 'playing' && player.rateUs() > MAX_FOLLOW_RATE_US;
  const written = isTooFast ? null : lastWrittenGroupId(view);
  const statement = followsOwnStatement(store.getState()) ? own.current() : null;
  const ageUs = view.timeUs - (statement?.endedAt ?? view).timeUs;
  const ofOwn =
    tab === 'spacetime' && ageUs > SPACETIME_WINDOW_US ? null : groupOfOwn(view, statement);
  // Among many nodes, a group that merely lacks a copy gets too few writes to be worth watching.
  const findTrouble = hasTiles(player.run().scenario.config) ? blockingGroupId : troubledGroupId;
  const group = (followedTxn === null ? findTrouble(view) : null) ?? ofOwn ?? written;
  if (group !== null) autoFocusGroup(group);
  // The previous run may have had more groups than this one.
  else if (focusGroup !== 'all' && focusGroup >= view.groups.length) autoFocusGroup(0);
}
