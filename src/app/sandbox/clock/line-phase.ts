/**
 * Paces the commits that line up behind a group without a quorum. They are tens of milliseconds
 * apart, which would take minutes in slow motion.
 */
import { hasTiles } from '../../../analysis/cluster/tiles/has-tiles.ts';
import { MAX_CARDS } from '../../../graphics/scene/cluster/line/words.ts';
import { getCurrentWriter } from '../../../sim/aurora/view/view-actors.ts';
import { isConsoleSession } from '../../../sim/database/statements/connections.ts';
import { seconds } from '../../../sim/engine/time.ts';
import { needsManualRecovery } from '../../../status/cluster/storage-conditions.ts';
import type { PacedPhase, RunPlayer } from '../../run/run-player.ts';
import { currentWorkload } from '../../run/workload.ts';

/** This is about how long a write takes on screen to collect its acks. */
const SECONDS_PER_COMMIT = 2.5;

/** Returns the wait for the next commit, until every connection has one or the cards overflow. */
export function linePhase(player: RunPlayer): PacedPhase | null {
  const [view, { config }] = [player.view(), player.run().scenario];
  if (!view.volume.blockingRecord || !hasTiles(config) || !currentWorkload(player).on) return null;
  const { commits } = player.inspect((world) => getCurrentWriter(world).context);
  if (commits.length > MAX_CARDS) return null;
  const taken = [...commits].filter(({ session }) => session && !isConsoleSession(session));
  if (taken.length >= config.connections || !needsManualRecovery(view)) return null;
  return {
    key: `line of ${commits.length}`,
    seconds: SECONDS_PER_COMMIT,
    timeoutUs: seconds(1),
    needsRequest: false,
    watchForEnd:
      () =>
      ({ notes }) =>
        notes.some(({ type }) => type === 'commit-queued'),
  };
}
