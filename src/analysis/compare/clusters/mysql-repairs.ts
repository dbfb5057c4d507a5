/** Reads from RDS's monitor what it does about MySQL's failed machines. */
import type { Lsn } from '../../../sim/database/ids.ts';
import {
  hasCurrentCopy,
  neededInstance,
  willBeReplaced,
} from '../../../sim/mysql/monitor/healing.ts';
import { VOLUME_IDS } from '../../../sim/mysql/topology.ts';
import type { BaselineKernel } from '../../../sim/mysql/view.ts';
import type { MysqlMachine, MysqlRecovery } from './model.ts';
import { contentsOf, primaryZone } from './mysql-row.ts';

export function repairOf({ network }: BaselineKernel, id: string): MysqlMachine['repair'] {
  const { replaced, copies } = network.monitor;
  if (replaced.some((each) => each.id === id)) return 'done';
  if (!willBeReplaced(network, id)) return null;
  const isUnderWay = id === neededInstance(network) || copies.some((each) => each.id === id);
  return isUnderWay ? 'under way' : 'planned';
}

function standbyStatus(world: BaselineKernel, committedLsn: Lsn): MysqlRecovery['standby'] {
  if (world.network.monitor.isPeerCurrent) return 'current';
  const az = primaryZone(world) === 'A' ? 'B' : 'A';
  const store = contentsOf(world, VOLUME_IDS[az]);
  const lsn = store ? (store.log.last?.lsn ?? store.checkpoint) : 0;
  // A resync starts by erasing the disk, which then says nothing about what the standby had.
  const isErased = store?.checkpoint === 0;
  return !isErased && lsn < committedLsn ? 'missed commits' : 'not resynced';
}

export const deriveRecovery = (world: BaselineKernel, committedLsn: Lsn): MysqlRecovery => ({
  standby: standbyStatus(world, committedLsn),
  hasCurrentCopy: hasCurrentCopy(world.network),
  replaced: world.network.monitor.replaced.at(-1),
});
