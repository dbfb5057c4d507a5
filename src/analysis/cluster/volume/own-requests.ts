/** Keeps other groups' requests out of an opened group's hexagon, pages, client and replica. */

import type { AuroraEvent, AuroraMessage } from '../../../sim/aurora/aurora-event.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { groupOfStatement, holdsPage, rowsInGroup } from '../../requests/row/group-rows.ts';
import { rowChangeOf } from '../../requests/row/row-change.ts';
import {
  followWrite,
  startsAcceptedWrite,
  startWrite,
  type WriteLifecycle,
} from '../../requests/write/write-lifecycle.ts';
import type { ClusterModel, InstanceModel } from '../model.ts';
import type { ClusterOptions, ClusterSource, KeptRequest } from '../options.ts';
import { followedRequest } from '../row.ts';
import { waitingWrites } from './waiting-writes.ts';

/** The search for the group's latest write covers this many recent events. */
const MAX_EVENTS = 300;

const namesOwnRow = (source: ClusterSource, statement: Statement): boolean =>
  groupOfStatement(source, statement)?.id === source.group.id;

const isOwnWrite = (source: ClusterSource, { groups, statement }: WriteLifecycle): boolean =>
  groups.length > 0
    ? groups.some(({ id }) => id === source.group.id)
    : namesOwnRow(source, statement);

/** With several connections, a write to another group can start before this group's has ended. */
function latestOwnWrite(source: ClusterSource): WriteLifecycle | null {
  if (source.write && isOwnWrite(source, source.write)) return source.write;
  const later: AuroraEvent[] = [];
  for (const event of source.eventsNewestFirst()) {
    const write = startsAcceptedWrite(event) && startWrite(event);
    if (write && isOwnWrite(source, write)) return later.reduceRight(followWrite, write);
    if (later.push(event) > MAX_EVENTS) break;
  }
  return null;
}

/** A commit that waits in line keeps its row in view, long after its events have passed. */
function waitingRequest(source: ClusterSource): KeptRequest | null {
  const change = waitingWrites(source)
    .filter(({ isCommit }) => isCommit)
    .map(rowChangeOf)
    .find((each) => holdsPage(source.group, each?.page));
  return change ? { row: change, change, write: null, select: null } : null;
}

/** Between its writes, a group counts its nodes instead of old acks, and its pages show its first row. */
function restingOptions(source: ClusterSource): ClusterOptions {
  const [row] = rowsInGroup(source, source.group.id);
  return {
    countsNodes: true,
    upcoming: row && {
      kind: 'select',
      table: row.table,
      where: row.where,
      columns: 'all',
      limit: null,
    },
  };
}

/** Returns the moment and the options with only the requests of `source.group`. */
export function withOwnRequests(
  source: ClusterSource,
  options: ClusterOptions,
): readonly [ClusterSource, ClusterOptions] {
  const { view, group, write: followed } = source;
  const isForeign =
    options.follows === 'write' && followed?.groups[0] && !isOwnWrite(source, followed);
  if (options.follows && !isForeign) return [source, options];
  const write = latestOwnWrite(source);
  const page = holdsPage(group, source.page?.page) ? source.page : null;
  const kept = options.keeps && holdsPage(group, options.keeps.row?.page) ? options.keeps : null;
  const keeps = kept ?? (write ? null : waitingRequest(source));
  const isResting = !write && !keeps && group.tail <= view.volume.vdl;
  return [
    { ...source, write, page },
    { ...options, follows: null, keeps, ...(isResting && restingOptions(source)) },
  ];
}

function withOwnReads({ view, group }: ClusterSource, instance: InstanceModel): InstanceModel {
  const read = view.instances.find(({ id }) => id === instance.id)?.pendingReads[0];
  if (!read || holdsPage(group, read.page)) return instance;
  return { ...instance, reads: null, note: instance.note?.tone === 'page' ? null : instance.note };
}

/** Removes what the clients and the instances exchange about other groups' rows. */
export function withOwnTraffic(
  model: ClusterModel,
  source: ClusterSource,
  options: ClusterOptions,
): ClusterModel {
  const request = followedRequest(source, options).read ?? source.write;
  const isForeign = (message: AuroraMessage): boolean => {
    if (message.type === 'STREAM')
      return message.records.every(({ group }) => group !== source.group.id);
    if (options.follows) return false;
    if (message.type === 'QUERY') return !namesOwnRow(source, message.statement);
    return message.type === 'REPLY' && (request?.session !== message.session || !!request.reply);
  };
  const foreign = new Set(
    source
      .inspect(({ pending }) => pending)
      .filter(({ message }) => isForeign(message))
      .map(({ order }) => order),
  );
  const flights = model.flights.filter(
    ({ id }) => !foreign.has(id) || model.row?.durableNotices.includes(id),
  );
  if (options.follows) return { ...model, flights };
  const { client, zones } = model;
  return {
    ...model,
    flights,
    // The row of a resting group is not the reader's own.
    client: client && !request && !options.keeps?.write ? { ...client, name: 'Client' } : client,
    zones: zones.map((zone) => ({
      ...zone,
      instances: zone.instances.map((each) => withOwnReads(source, each)),
    })),
  };
}
