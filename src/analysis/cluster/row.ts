/** Chooses the one request, and the one row, whose values the picture shows. */

import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { GroupView } from '../../sim/aurora/view/view.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import { currentWriter, isNodeReachable, isUp } from '../../status/components/nodes.ts';
import { groupOfPage } from '../requests/row/latest-page.ts';
import { findRowPage, locateRow } from '../requests/row/locate-row.ts';
import { type RowChange, rowChangeOf } from '../requests/row/row-change.ts';
import { followRowRead, type RowRead, startRowRead } from '../requests/row/row-read.ts';
import type { RowAddress } from '../requests/row/row-value.ts';
import type { ClusterOptions, ClusterSource } from './options.ts';

export interface FollowedRequest {
  readonly row: RowAddress | null;
  /** Set if the row is the one that the source's write has changed. */
  readonly change: RowChange | null;
  /** Set if the request is a SELECT. */
  readonly read: RowRead | null;
}

const NO_REQUEST: FollowedRequest = { row: null, change: null, read: null };

/** The search for a SELECT covers this many recent events. */
const MAX_READ_EVENTS = 1_000;

export const locate = ({ view, inspect }: ClusterSource, statement: Statement) =>
  inspect((world) => locateRow(world, view, statement));

/** Returns the group of the source's write. One that has logged nothing yet will go to its row's. */
export function groupOfWrite(source: ClusterSource): GroupView | undefined {
  const { view, write } = source;
  const logged = write?.groups[0];
  if (logged) return view.groups[logged.id];
  const row = write && !write.reply && locate(source, write.statement);
  return row ? groupOfPage(source, row.page) : undefined;
}

/** Returns the latest matching SELECT that reached an instance after a time. */
export function findRead(
  source: ClusterSource,
  afterUs: number,
  matches: (read: RowRead) => boolean,
) {
  const later: AuroraEvent[] = [];
  for (const event of source.eventsNewestFirst()) {
    if (event.timeUs <= afterUs) break;
    const read = startRowRead(event);
    if (read && matches(read)) return later.reduceRight(followRowRead, read);
    if (later.push(event) > MAX_READ_EVENTS) break;
  }
  return null;
}

/** Returns the SELECT that caused the source's page read. */
function readOfPage(source: ClusterSource): RowRead | null {
  const { page } = source;
  if (!page) return null;
  const isCause = ({ instance, sinceUs, statement }: RowRead): boolean =>
    instance === page.instance &&
    sinceUs <= (page.stages[0]?.timeUs ?? 0) &&
    locate(source, statement)?.page === page.page;
  return findRead(source, -1, isCause);
}

/** A write that waits, or a cluster that cannot take one, matters more than a later read. */
export function readAfterWrite(source: ClusterSource): RowRead | null {
  const { view, group, write } = source;
  const writer = currentWriter(view);
  const canWrite = group.writesOk && writer && isUp(writer) && isNodeReachable(writer);
  if (!canWrite || view.application?.problem || write?.reply === null) return null;
  // The last write before a failover stays in view until the new writer has one of its own.
  if (write?.recovery && view.control.failover) return null;
  return findRead(source, write?.stages.at(-1)?.timeUs ?? -1, () => true);
}

export const showsValues = ({ inspect }: ClusterSource, { hide = [] }: ClusterOptions): boolean =>
  !hide.includes('values') &&
  !hide.includes('logs') &&
  inspect(({ network }) => network.cluster.config.source) !== 'records';

const upcomingRequest = (source: ClusterSource, { upcoming }: ClusterOptions): FollowedRequest =>
  upcoming ? { ...NO_REQUEST, row: locate(source, upcoming) } : NO_REQUEST;

/** The wires and the count are those of one protection group, so another group's row stays out of view. */
const isInGroup = ({ group }: ClusterSource, row: RowAddress | null): boolean =>
  !row || (group.firstPage <= row.page && row.page <= group.lastPage);

/** A split may have moved the row since its record was logged, even within the same statement. */
function changedRow({ view, write, inspect }: ClusterSource, change: RowChange | null) {
  if (!write || !change) return null;
  const page = inspect((world) => findRowPage(world, view, write.statement, change.key));
  return { ...change, page: page ?? change.page };
}

function latestRequest(source: ClusterSource, options: ClusterOptions): FollowedRequest {
  const { write, select } = source;
  const { follows, lsnsPerColumn = 1 } = options;
  // Under load, single requests pass too quickly to read.
  if (!follows && lsnsPerColumn > 1) return NO_REQUEST;
  const change = write && rowChangeOf(write);
  const changed = changedRow(source, change);
  if (select) return { row: changed ?? locate(source, select.statement), change, read: select };
  const read = follows ? follows === 'read' && readOfPage(source) : readAfterWrite(source);
  const requests: FollowedRequest[] = [];
  if (read) requests.push({ row: locate(source, read.statement), change: null, read });
  if (write && follows !== 'read')
    requests.push({ row: changed ?? locate(source, write.statement), change, read: null });
  return (
    requests.find(({ row }) => follows || isInGroup(source, row)) ??
    upcomingRequest(source, options)
  );
}

export function followedRequest(source: ClusterSource, options: ClusterOptions): FollowedRequest {
  const { keeps } = options;
  if (!showsValues(source, options)) return NO_REQUEST;
  if (!keeps) return latestRequest(source, options);
  return { row: keeps.row, change: keeps.change, read: keeps.select };
}

export const followedRow = (source: ClusterSource, options: ClusterOptions): RowAddress | null =>
  followedRequest(source, options).row;
