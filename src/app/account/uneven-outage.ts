import { findRoleHolder } from '../../analysis/account/mysql/roles.ts';
import {
  type BothSystems,
  describeUnevenOutage,
  describeUnevenRace,
} from '../../analysis/account/mysql/uneven-outage.ts';
import { type Failover, failoversAt } from '../../analysis/failover/phases.ts';
import { endOfInstant, type Micros, type Position } from '../../sim/engine/time.ts';
import { mirroredRunOf } from '../compare/mysql-run.ts';
import type { PlayerHandle } from '../player/create-player.ts';
import { diagnosePlayer } from '../selectors/diagnosis.ts';
import { accountFeedOf } from './account-feed.ts';

/**
 * Returns why the outage at the playhead does not compare the two systems, or null if it does.
 * Without one, it asks the same of any outage that the race from `raceFromUs` has met.
 */
export function findUnevenOutage(handle: PlayerHandle, raceFromUs?: Micros): string | null {
  const [{ player }, mirrored] = [handle, mirroredRunOf(handle)];
  const { clients } = mirrored;
  if (!clients) return null;
  const holderAt = (at: Position, failovers: readonly Failover[]) =>
    findRoleHolder(player.writerAt(at), player.view().instances, failovers, at);
  const both: BothSystems = {
    run: player.run(),
    at: player.position(),
    aurora: diagnosePlayer(player),
    mysql: clients.series,
    writerAt: (at) => holderAt(at, []),
    roleHolderAt: (at) =>
      holderAt(
        at,
        failoversAt({ changes: accountFeedOf(handle).phaseChanges() }, player.position()),
      ),
  };
  if (both.aurora.writes === 'wait' || mirrored.view()?.isStopped)
    return describeUnevenOutage(both);
  return raceFromUs === undefined ? null : describeUnevenRace(both, endOfInstant(raceFromUs));
}
