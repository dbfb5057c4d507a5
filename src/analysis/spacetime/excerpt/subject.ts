/** Chooses the request and the group that show an entry's consequence. */

import { greatest } from 'd3-array';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { buildClusterView } from '../../../sim/aurora/view/cluster-view.ts';
import type { GroupView } from '../../../sim/aurora/view/view.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import { parseSegmentId, type SegmentId } from '../../../sim/aurora/volume/topology.ts';
import type { SessionId } from '../../../sim/database/ids.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { type Micros, millis, seconds } from '../../../sim/engine/time.ts';
import type { AccountEntry } from '../../account/account.ts';
import { timingOf } from '../../writes/commit-timing.ts';
import type { IndexedWrite } from '../../writes/indexed-write.ts';
import { rowRecordOf } from '../../writes/write-fate.ts';
import { WriteIndex } from '../../writes/write-index.ts';
import { findReplicaRead, type ReplicaRead, replicasOf } from './replica-read.ts';
import {
  latestWordEntry,
  ownStop,
  type Replay,
  replay,
  type Scope,
  sqlOf,
  stopsSince,
  targetsOf,
} from './scope.ts';

/** A transaction that a fault holds up can have made its changes a little earlier. */
const LOOKBACK_US = millis(20);
/** How long after a fault to look for a write to one of the groups that it touched. */
const MAX_SEARCH_US = seconds(5);
/** Among 15 replicas, one can go without a read for a long time. */
const MAX_READ_SEARCH_US = seconds(60);

/** A write that was read from its statement on. */
export type FoundWrite = IndexedWrite & {
  readonly statement: Statement;
  readonly session: SessionId;
};

const hasStatement = (write: IndexedWrite): write is FoundWrite => write.statement !== null;

export const endUsOf = ({ repliedAt }: IndexedWrite, { toUs }: Scope): Micros =>
  repliedAt?.timeUs ?? toUs;

/** Finds the first write that passes the test at its reply, or else the oldest at the scope's end. */
function* findWrite(
  scope: Scope,
  fromUs: Micros,
  test: (write: FoundWrite) => boolean,
): Replay<FoundWrite | undefined> {
  const index = new WriteIndex(1);
  const find = (writes: readonly IndexedWrite[]) => writes.filter(hasStatement).find(test);
  let found: FoundWrite | undefined;
  yield* replay(scope, fromUs, (event) => {
    index.read(event);
    if (event.envelope.type === 'REPLY') found = find(index.changed.filter(({ reply }) => reply));
    return !!found;
  });
  return found ?? find(index.all.filter(({ reply }) => !reply));
}

const isWriteOf = (entry: AccountEntry | undefined) => (write: FoundWrite) =>
  !!sqlOf(entry)?.statements.includes(write.statement);

/** Returns the groups at the start of the entry's span, and those with a copy on one of its targets. */
function* groupsAtStart(scope: Scope) {
  const { groups } = buildClusterView(yield* replay(scope, scope.entry.span.fromUs, () => true));
  const targets = targetsOf(scope.entry);
  const isTouched = ({ segments }: GroupView): boolean =>
    segments.some(({ id, host, az }) => [id, host, az].some((each) => targets.includes(each)));
  return { groups, touched: groups.filter(isTouched).map(({ id }) => id) };
}

/** True for an action whose consequence shows only in the next write. */
export const showsNextWrite = (scope: Scope): boolean =>
  !!scope.entry.action && !sqlOf(scope.entry) && !scope.entry.starts?.length && !ownStop(scope);

function findNextWrite(scope: Scope, groups?: readonly GroupId[]) {
  const isInGroups = (write: FoundWrite) =>
    !groups || write.groups.some(({ id }) => groups.includes(id));
  return findWrite(scope, scope.entry.at.timeUs, isInGroups);
}

/** Returns the end of the read that shows an entry about a replica, if there is one yet. */
function* findReadEnd(of: Omit<Scope, 'toUs'>): Replay<Micros | undefined> {
  const { account, entry } = of;
  const { toUs } = entry.span;
  const replicas = replicasOf({ ...of, toUs });
  const next = account.entries.find(
    (each) =>
      each.at.timeUs > entry.at.timeUs &&
      (each.tone === 'stopped' || targetsOf(each).some((id) => replicas.includes(id))),
  );
  const limitUs = toUs + (entry.starts?.length ? MAX_SEARCH_US : MAX_READ_SEARCH_US);
  const endUs = Math.min(account.untilUs, (next?.at.timeUs ?? Infinity) - 1, limitUs);
  const read = yield* findReplicaRead({ ...of, toUs: endUs });
  return read && Math.max(toUs, read.last.end?.atUs ?? endUs);
}

/**
 * Returns the end of an entry's span. In a large volume, the next write rarely goes to the node that
 * has failed, so the end is then the reply to the first one that does.
 */
export function* findExcerptEnd(of: Omit<Scope, 'toUs'>): Replay<Micros> {
  const { account, entry } = of;
  const { toUs } = entry.span;
  const readEndUs = yield* findReadEnd(of);
  if (readEndUs !== undefined || !showsNextWrite({ ...of, toUs })) return readEndUs ?? toUs;
  const later = account.entries.slice(account.entries.indexOf(entry) + 1);
  const next =
    later.find(({ at, tone }) => at.timeUs > entry.at.timeUs || tone === 'stopped')?.at.timeUs ??
    Infinity;
  const scope = { ...of, toUs: Math.min(account.untilUs, next - 1, toUs + MAX_SEARCH_US) };
  const { touched } = yield* groupsAtStart(scope);
  const found = touched.length > 0 ? yield* findNextWrite(scope, touched) : undefined;
  return Math.max(toUs, found ? endUsOf(found, scope) : 0);
}

function* findEntryWrite(scope: Scope, touched: readonly GroupId[], word: FoundWrite | undefined) {
  const { entry } = scope;
  if (entry.action?.word) return word;
  if (sqlOf(entry)) return yield* findWrite(scope, entry.at.timeUs, isWriteOf(entry));
  if (showsNextWrite(scope))
    return (yield* findNextWrite(scope, touched)) ?? (yield* findNextWrite(scope));
  const stop = entry.action && ownStop(scope);
  if (!stop) return undefined;
  const evidentUs = Math.min(scope.toUs, stop.evidentUs ?? stop.toUs);
  const hasWaited = (write: FoundWrite): boolean =>
    endUsOf(write, scope) >= (write.reply?.problem ? stop.fromUs : evidentUs);
  return yield* findWrite(scope, stop.fromUs - LOOKBACK_US, hasWaited);
}

/** Lists the groups in which a statement's instance read a page, or else a copy was filled. */
function* findBusyGroups(scope: Scope): Replay<ReadonlySet<GroupId>> {
  const groups = new Set<GroupId>();
  const sql = sqlOf(scope.entry);
  let instance = '';
  yield* replay(scope, scope.entry.span.fromUs, ({ envelope, notes }: AuroraEvent) => {
    const { message, to } = envelope;
    if (message.type === 'QUERY' && message.session === sql?.session) instance = to;
    if (message.type === 'PAGE' && to === instance)
      groups.add(parseSegmentId(message.segment).group);
    if (!sql && notes.some(({ type }) => type === 'gossip-filled' || type === 'copied'))
      groups.add(parseSegmentId(to as SegmentId).group);
    return false;
  });
  return groups;
}

const rowGroupOf = (write: FoundWrite | undefined) => write && rowRecordOf(write)?.group;

/** Returns the last of a write's groups to lack a quorum. */
const slowestGroupOf = (write: FoundWrite): GroupId | undefined =>
  greatest(write.groups, ({ id }) => timingOf(write, id)?.quorumUs ?? Infinity)?.id;

export interface Subject {
  /** The write that the entry is about, and the reader's latest word. They can be the same. */
  readonly found: FoundWrite | undefined;
  readonly word: FoundWrite | undefined;
  /** An entry about a replica has this in place of a write. */
  readonly read: ReplicaRead | undefined;
  readonly group: GroupId;
  /** The group's copies at the start of the span. */
  readonly earlierCopies: GroupView['segments'];
}

export function* findSubject(
  scope: Scope,
  own: readonly IndexedWrite[],
  chosenGroup: GroupId | null,
): Replay<Subject> {
  const { groups, touched } = yield* groupsAtStart(scope);
  const read = yield* findReplicaRead(scope);
  const page = read?.last.pages.at(-1);
  const word = own.filter(hasStatement).findLast(isWriteOf(latestWordEntry(scope)));
  const found = read ? undefined : yield* findEntryWrite(scope, touched, word);
  const written = found?.groups.map(({ id }) => id) ?? [];
  const slowestGroup = found && slowestGroupOf(found);
  const busy =
    page || written.length > 0 || groups.length === 1 ? null : yield* findBusyGroups(scope);
  const hasStop = stopsSince(scope, scope.entry.span.fromUs).length > 0;
  // Each criterion outweighs all later ones.
  const rank = (id: GroupId): string =>
    [
      written.includes(id) || id === (page && parseSegmentId(page.segment).group),
      hasStop && id === slowestGroup,
      touched.includes(id),
      busy?.has(id) ?? false,
      id === (rowGroupOf(found) ?? rowGroupOf(word)),
    ]
      .map(Number)
      .join('');
  const group = chosenGroup ?? greatest([...groups.keys(), ...written], rank) ?? 0;
  return { found, word, read, group, earlierCopies: groups[group]?.segments ?? [] };
}
