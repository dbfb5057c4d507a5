/** Chooses the one request that the wires, the count and the pages show among tiles. */
import { isBetweenNodes } from '../../../text/subject.ts';
import { groupOfPage } from '../../requests/row/latest-page.ts';
import { rowChangeOf } from '../../requests/row/row-change.ts';
import { type Context, createContext, workloadOf } from '../context.ts';
import type { ClusterOptions, ClusterSource } from '../options.ts';
import { locate, readAfterWrite, showsValues } from '../row.ts';
import { isAboutGrowth } from './new-group.ts';
import { writtenGroup } from './shown-group.ts';
import { waitingWrites } from './waiting-writes.ts';

/** A commit takes about 2 ms, so from this rate on, requests often overlap. */
const BUSY_PER_SECOND = 250;

export function isBusy({ inspect }: ClusterSource): boolean {
  const { on, perSecond } = inspect(workloadOf);
  return on && perSecond >= BUSY_PER_SECOND;
}

/** The tiles and the map never turn pale, so a request that is unrelated to the subject leaves no marks on them. */
export const marksRequest = ({ subject, follows }: ClusterOptions): boolean =>
  !!follows || !isBetweenNodes(subject);

/** Turns to the group of a SELECT that came after the write. The writer has no acks to count there. */
function readContext(source: ClusterSource, options: ClusterOptions): Context | null {
  const read = readAfterWrite(source);
  const row = read && locate(source, read.statement);
  const group = row && groupOfPage(source, row.page);
  if (!group) return null;
  const { hide = [] } = options;
  const isOnReplica = read.instance !== source.view.endpoint.writer;
  const context = createContext(
    { ...source, group, write: null },
    { ...options, countsNodes: true, hide: isOnReplica ? [...hide, 'wires'] : hide },
  );
  return { ...context, request: { row, change: null, read } };
}

export function createTileContext(source: ClusterSource, options: ClusterOptions): Context {
  const { follows, keeps, lsnsPerColumn = 1 } = options;
  const written = { ...source, group: writtenGroup(source, options) };
  if (follows || keeps || lsnsPerColumn > 1 || !showsValues(source, options))
    return createContext(written, options);
  const [blocking] = waitingWrites(source);
  if (blocking && blocking.txn !== source.write?.txn) {
    const change = rowChangeOf(blocking);
    const row = change && groupOfPage(source, change.page) === written.group ? change : null;
    const request = { row, change: row, read: null };
    return { ...createContext({ ...written, write: null }, options), request };
  }
  // Under load, the next write would cut a read short.
  const read =
    blocking || isBusy(source) || isAboutGrowth(options) ? null : readContext(written, options);
  return read ?? createContext(written, options);
}
