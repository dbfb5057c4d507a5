/** Reads from a simulation how much redo each disk has yet to turn into pages. */

import { getSegment, getStorageNode, type World } from '../../sim/aurora/view/view-actors.ts';
import type { HostId } from '../../sim/aurora/volume/topology.ts';
import type { RecoveryView } from '../../sim/mysql/recovery-view.ts';
import type { Pile } from './model.ts';

/** Returns the records on a storage node that none of its stored pages includes. */
export function auroraPile(world: World, node: HostId): Pile {
  let records = 0;
  for (const id of getStorageNode(world, node).context.segments) {
    const { pages, aboveGap } = getSegment(world, id).context;
    records += aboveGap.length;
    for (const { chainLength } of pages) records += chainLength;
  }
  return { records, replayed: 0 };
}

/** Returns the log after MySQL's checkpoint, which is what its recovery must replay. */
export const mysqlPile = ({ pile, recordsLeft }: RecoveryView): Pile => ({
  records: recordsLeft,
  replayed: pile.length - recordsLeft,
});
