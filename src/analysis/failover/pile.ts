/** Reads from a simulation how much redo each disk has yet to turn into pages. */
import { getSegment, getStorageNode, type World } from '../../sim/aurora/view/view-actors.ts';
import type { HostId } from '../../sim/aurora/volume/topology.ts';
import type { BlockVolume } from '../../sim/mysql/block-volume.ts';
import type { MysqlInstance } from '../../sim/mysql/server/mysql.ts';
import { INSTANCE_IDS, VOLUME_IDS, type Zone } from '../../sim/mysql/topology.ts';
import type { BaselineKernel } from '../../sim/mysql/view.ts';
import type { Pile } from './model.ts';

/** Returns the records on a storage node that none of its stored pages includes. */
export function auroraPile(world: World, node: HostId): Pile {
  let records = 0;
  for (const id of getStorageNode(world, node).context.segments) {
    const { pages, aboveGap } = getSegment(world, id).context;
    records += aboveGap.length;
    for (const { chainLength } of pages) records += chainLength;
  }
  return { records, replayed: 0, capacity: null };
}

/**
 * Returns the log after the checkpoint on a zone's disk, which is what a recovery there must replay.
 * Only a checkpoint records that pages include the log, so a page write alone takes nothing off.
 */
export function mysqlPile(world: BaselineKernel, zone: Zone): Pile {
  const disk = world.actor(VOLUME_IDS[zone])?.context as BlockVolume | undefined;
  const { recovery } = (world.actor(INSTANCE_IDS[zone])?.context ?? {}) as Partial<MysqlInstance>;
  const capacity = world.network.setup.config.logCapacity;
  // A recovery's checkpoint is 0 until it has read the log.
  if (!recovery?.checkpoint) return { records: disk?.store.log.length ?? 0, replayed: 0, capacity };
  const replayed = recovery.appliedCount;
  return { records: recovery.records.length - replayed, replayed, capacity };
}
