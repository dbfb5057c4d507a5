/** Reads one row from MySQL's own pages and blocks. */

import type { PageNo } from '../../../sim/database/ids.ts';
import type { Page } from '../../../sim/database/pages/page.ts';
import { peekPage } from '../../../sim/database/pages/page-cache.ts';
import { get } from '../../../sim/database/sorted-map.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import type { BlockVolume } from '../../../sim/mysql/block-volume.ts';
import type { VolumeBlock, VolumeContents } from '../../../sim/mysql/blocks.ts';
import { INSTANCE_IDS, REPLICA_IDS, VOLUME_IDS, type Zone } from '../../../sim/mysql/topology.ts';
import { type BaselineKernel, instanceOf } from '../../../sim/mysql/view.ts';
import { findLeafOf } from '../../requests/row/locate-row.ts';
import {
  type RowAddress,
  type RowValue,
  valueInPage,
  valueInRecord,
} from '../../requests/row/row-value.ts';

/** The row that Aurora's half follows, and the statement that names its table. */
export interface NamedRow {
  readonly row: RowAddress;
  /** Unknown for a write that has waited for long. */
  readonly statement: Statement | undefined;
  /** The value that the followed write gives it. */
  readonly written?: RowValue | undefined;
}

export const instanceIn = (world: BaselineKernel, az: Zone) => instanceOf(world, INSTANCE_IDS[az]);

export const contentsOf = (world: BaselineKernel, disk: string): VolumeContents | undefined =>
  (world.actor(disk)?.context as BlockVolume | undefined)?.store;

/** A primary that is down keeps its role until the other instance takes over. */
export const primaryZone = (world: BaselineKernel): Zone =>
  world.network.monitor.primary === INSTANCE_IDS.A ? 'A' : 'B';

export const pageOnDisk = (world: BaselineKernel, disk: string, no: PageNo): Page | undefined =>
  get(contentsOf(world, disk)?.pages ?? null, no) ??
  world.network.setup.boot.pages.find((page) => page.no === no);

export function pageInMemory(world: BaselineKernel, az: Zone, no: PageNo): Page | undefined {
  const instance = instanceIn(world, az);
  return instance && peekPage(instance.db.cache, no);
}

/** Each server numbers and splits its own pages, so the row's page can differ. */
function locateIn(
  world: BaselineKernel,
  { row, statement }: NamedRow,
  instance: string,
  disk: string,
): RowAddress | null {
  const server = instanceOf(world, instance);
  const getPage = (no: PageNo) =>
    (server && peekPage(server.db.cache, no)) ?? pageOnDisk(world, disk, no);
  if (!statement) {
    // Both databases start with the same pages, so the row is usually still in the same one.
    const same = getPage(row.page);
    return same && valueInPage(same, row) !== null ? row : null;
  }
  const page = findLeafOf(getPage, statement, row.key);
  return page === null ? null : { ...row, page };
}

export function locateOnMysql(world: BaselineKernel, followed: NamedRow): RowAddress | null {
  const az = primaryZone(world);
  return locateIn(world, followed, INSTANCE_IDS[az], VOLUME_IDS[az]);
}

export const locateOnReplica = (world: BaselineKernel, followed: NamedRow): RowAddress | null =>
  locateIn(world, followed, REPLICA_IDS.instance, REPLICA_IDS.volume);

/** Returns undefined if the block has neither a record of the row nor its page. */
export function valueInBlock(block: VolumeBlock, row: RowAddress): RowValue | undefined {
  if (block.kind === 'redo')
    return block.records
      .map((each) => valueInRecord(each, row))
      .findLast((each) => each !== undefined);
  const pages =
    block.kind === 'page' ? [block.page] : block.kind === 'double-write' ? block.pages : [];
  const page = pages.find(({ no }) => no === row.page);
  return page && valueInPage(page, row);
}
