/** Chooses the request and the group that show an entry's consequence. */

import { greatest } from 'd3-array';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { buildClusterView } from '../../../sim/aurora/view/cluster-view.ts';
import type { GroupView } from '../../../sim/aurora/view/view.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import { parseSegmentId, type SegmentId } from '../../../sim/aurora/volume/topology.ts';
import type { SessionId } from '../../../sim/database/ids.ts';
import { type Micros, millis, seconds } from '../../../sim/engine/time.ts';
import {
  followWrite,
  startWrite,
  type WriteLifecycle,
} from '../../requests/write/write-lifecycle.ts';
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

export interface FoundWrite {
  /** The number of the event in which its statement arrived. */
  readonly count: number;
  write: WriteLifecycle;
  /** The last of its groups to lack a quorum. */
  slowestGroup?: GroupId | undefined;
  endUs: Micros;
}

/** Finds the oldest write that passes the test at its reply, or else at the scope's end. */
function* findWrite(
  scope: Scope,
  fromUs: Micros,
  test: (found: FoundWrite) => boolean,
): Replay<FoundWrite | undefined> {
  const open = new Map<SessionId, FoundWrite>();
  yield* replay(scope, fromUs, (event) => {
    for (const [session, found] of open) {
      found.write = followWrite(found.write, event);
      const { groups, reply } = found.write;
      found.slowestGroup = groups.find(({ hasQuorum }) => !hasQuorum)?.id ?? found.slowestGroup;
      if (!reply) continue;
      found.endUs = event.timeUs;
      if (test(found)) return true;
      open.delete(session);
    }
    const write = startWrite(event);
    if (write && !open.has(write.session))
      open.set(write.session, { count: event.count, write, endUs: scope.toUs });
    return false;
  });
  const passed = [...open.values()].filter(test);
  return passed.find(({ write }) => write.reply) ?? passed[0];
}

function* findTypedWrite(scope: Scope, entry = latestWordEntry(scope)) {
  const statements = sqlOf(entry)?.statements;
  if (!entry || !statements) return undefined;
  const isOwn = ({ write }: FoundWrite) => statements.includes(write.statement);
  return yield* findWrite(scope, entry.at.timeUs, isOwn);
}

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
  const isInGroups = ({ write }: FoundWrite) =>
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
  return Math.max(toUs, found?.endUs ?? 0);
}

function* findEntryWrite(scope: Scope, touched: readonly GroupId[]) {
  if (sqlOf(scope.entry)) return yield* findTypedWrite(scope, scope.entry);
  if (showsNextWrite(scope))
    return (yield* findNextWrite(scope, touched)) ?? (yield* findNextWrite(scope));
  const stop = scope.entry.action && ownStop(scope);
  if (!stop) return undefined;
  const evidentUs = Math.min(scope.toUs, stop.evidentUs ?? stop.toUs);
  const hasWaited = ({ write, endUs }: FoundWrite): boolean =>
    endUs >= (write.reply?.problem ? stop.fromUs : evidentUs);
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

const rowGroupOf = (found: FoundWrite | undefined): GroupId | undefined =>
  found?.write.logged.find(({ delta }) => delta.kind === 'put-row')?.group;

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

export function* findSubject(scope: Scope, chosenGroup: GroupId | null): Replay<Subject> {
  const { groups, touched } = yield* groupsAtStart(scope);
  const read = yield* findReplicaRead(scope);
  const page = read?.last.pages.at(-1);
  const found = read ? undefined : yield* findEntryWrite(scope, touched);
  const word = scope.entry.action?.word ? found : yield* findTypedWrite(scope);
  const written = found?.write.groups.map(({ id }) => id) ?? [];
  const busy =
    page || written.length > 0 || groups.length === 1 ? null : yield* findBusyGroups(scope);
  const hasStop = stopsSince(scope, scope.entry.span.fromUs).length > 0;
  // Each criterion outweighs all later ones.
  const rank = (id: GroupId): string =>
    [
      written.includes(id) || id === (page && parseSegmentId(page.segment).group),
      hasStop && id === found?.slowestGroup,
      touched.includes(id),
      busy?.has(id) ?? false,
      id === (rowGroupOf(found) ?? rowGroupOf(word)),
    ]
      .map(Number)
      .join('');
  const group = chosenGroup ?? greatest([...groups.keys(), ...written], rank) ?? 0;
  return { found, word, read, group, earlierCopies: groups[group]?.segments ?? [] };
}
