import { memoize } from '../../../base/memoize.ts';
import { withDisplayKey } from '../../database/collation/sort-keys.ts';
import { describeDelta } from '../../database/pages/describe-delta.ts';
import type { PageCache } from '../../database/pages/page-cache.ts';
import { oldestReadPoint } from '../../database/purge.ts';
import { commitLsnOf } from '../../database/reads/commit-history.ts';
import { lagAt } from '../../database/reads/replica-lag.ts';
import type { Session, SessionWait } from '../../database/session.ts';
import { forEachEntry, get, valuesOf } from '../../database/sorted-map.ts';
import { blockersOf } from '../../database/transactions/locks.ts';
import { isAtUndoLimit } from '../../database/transactions/undo-space.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { PendingPageRead } from '../access/page-fetch.ts';
import { isSegment } from '../cluster/cluster.ts';
import { worstFaultAffecting } from '../cluster/injected-faults.ts';
import { creationLeftUs } from '../instance/instance-lifecycle.ts';
import { patchViewOf } from '../instance/instance-patch.ts';
import type { Replica, ReplicaSession } from '../replica/replica.ts';
import { lagFactsOf } from '../replica/replica-progress.ts';
import { replicaStatusOf } from '../replica/replica-status.ts';
import { oldestReplicaReadPoint } from '../replica/replica-stream.ts';
import { promotionTimeUs } from '../settings/promotion.ts';
import type { PageRebuild, Segment } from '../storage/segment.ts';
import { leafRowsOf } from '../storage/segment-read.ts';
import { zoneOfInstance } from '../volume/topology.ts';
import { maxAllocatableLsn, type Writer } from '../writer/writer.ts';
import type {
  CachedPageView,
  ClientView,
  InstanceView,
  PageRebuildView,
  SessionView,
  TransactionView,
} from './view.ts';
import {
  clientIds,
  getClient,
  getControlPlane,
  getCurrentWriter,
  getInstance,
  getSegment,
  type World,
} from './view-actors.ts';
import { blockingLockView } from './view-locks.ts';
import { pendingRollbackCount, recoveryView } from './view-recovery.ts';
import { readShareOf } from './view-workload.ts';

const pagesByRecency = memoize(({ pages }: PageCache) =>
  valuesOf(pages).sort((a, b) => b.used - a.used),
);

/** Lists the pages in a buffer cache, most recently used first. */
function cacheView(
  cache: PageCache,
  pagesPerGroup: number,
  vdl: number,
): readonly CachedPageView[] {
  return pagesByRecency(cache).map(({ page: { no, lsn, body } }) => ({
    page: no,
    group: Math.floor(no / pagesPerGroup),
    lsn,
    durable: lsn <= vdl,
    kind: body.kind,
  }));
}

const pendingReadViews = (reads: readonly PendingPageRead[]): InstanceView['pendingReads'] =>
  reads.flatMap(({ page, readPoint, attempts }) =>
    attempts.map(({ segment }) => ({ page, readPoint, segment })),
  );

export type InstanceHealth = Pick<InstanceView, 'id' | 'role' | 'state' | 'isolated'>;

export function instanceHealthView(world: World, id: ActorId): InstanceHealth {
  const { context, state: chartState } = getInstance(world, id);
  const { cluster, outages, isolated } = world.network;
  // An instance that is still being created has nothing to crash, but an outage stops it too.
  const isStopped = chartState === 'absent' && outages.includes(zoneOfInstance(id, cluster.config));
  const state = isStopped ? 'down' : (STATE_BY_CHART_STATE[chartState] ?? 'open');
  const role = context.role === 'writer' ? writerRoleOf(world, context, state) : 'replica';
  return { id, role, state, isolated: isolated.includes(id) };
}

/** Builds the view of a writer or a replica. */
export function instanceView(world: World, id: ActorId): InstanceView {
  const { context, chart, state: chartState } = getInstance(world, id);
  const { role, state, isolated } = instanceHealthView(world, id);
  const isNew =
    state === 'restarting' &&
    (chartState === 'absent' ||
      creationLeftUs(context, world.position.timeUs) > 0 ||
      (context.boot === BOOT_COUNT_AT_LAUNCH && isNewlyCreated(world, id)));
  const common: CommonInstanceFields = {
    az: zoneOfInstance(id, world.network.cluster.config),
    ...getControlPlane(world).context.deployment?.specs[id],
    chart,
    state,
    ...(isNew && { isNew }),
    ...(world.network.slow.includes(id) && { slow: true }),
    isolated,
    cutFrom: world.network.blocked.filter(({ from }) => from === id).map(({ to }) => to),
    ...readShareOf(world, id),
  };
  return context.role === 'writer'
    ? writerView(world, context, role, common)
    : {
        ...replicaView(world, context, common),
        ...(state === 'restarting' && promotionView(world, context)),
        ...worstFaultAffecting(world.network.injectedFaults, [id]),
      };
}

/** A target that was killed since, or replaced by another, is only restarting. */
function promotionView(
  world: World,
  { id, boot, promotion, settings }: Replica,
): Pick<InstanceView, 'promotion'> {
  if (promotion?.boot !== boot || getControlPlane(world).context.failover?.target !== id) return {};
  const { sinceUs } = promotion;
  return { promotion: { sinceUs, untilUs: sinceUs + promotionTimeUs(settings) } };
}

/**
 * The boot count during a launched instance's first boot. The counter starts at 1, and the launch
 * increments it.
 */
const BOOT_COUNT_AT_LAUNCH = 2;

/** True for a writer that a failover created (W2, W3, …), or an added replica that has not registered yet. */
const isNewlyCreated = (world: World, id: ActorId): boolean =>
  /^W\d/.test(id) ||
  getControlPlane(world).context.launches.some(({ instance }) => instance === id);

type CommonInstanceFields = Pick<
  InstanceView,
  'az' | 'size' | 'chart' | 'state' | 'isNew' | 'slow' | 'isolated' | 'cutFrom' | 'readShare'
> &
  Partial<Pick<InstanceView, 'tier'>>;

/**
 * The state to display for each chart state in which an instance does not serve clients. Every
 * other chart state is shown as `open`.
 */
const STATE_BY_CHART_STATE: Readonly<Record<string, InstanceView['state']>> = {
  recovering: 'recovering',
  attaching: 'attaching',
  fenced: 'fenced',
  absent: 'restarting',
  restarting: 'restarting',
  down: 'down',
};

function writerView(
  world: World,
  writer: Writer,
  role: InstanceView['role'],
  common: CommonInstanceFields,
): InstanceView {
  const { db, volume, commits, counters, reads } = writer;
  return {
    id: writer.id,
    role,
    tier: 0,
    ...common,
    epoch: Math.max(writer.epoch, writer.claimedEpoch ?? 0),
    refusedBy: common.state === 'fenced' ? getControlPlane(world).context.volumeEpoch : null,
    recovery: recoveryView(world, writer, common.chart),
    ...(writer.patch && patchViewOf(writer, world.position.timeUs)),
    ...(counters.lastCommitUs > 0 && { lastCommitUs: counters.lastCommitUs }),
    ...blockingLockView(db),
    ...undoHeldBy(writer),
    ...undoOverflow(writer),
    undoLeft: pendingRollbackCount(writer),
    oldestReadView: oldestReadPoint(db) ?? volume.vdl,
    cacheCapacity: db.cache.capacity,
    cache: cacheView(db.cache, db.layout.pagesPerGroup, volume.vdl),
    readPoint: volume.vdl,
    highestReceived: writer.prevVolumeLsn,
    lagUs: 0,
    applied: 0,
    skipped: 0,
    hits: counters.hits,
    misses: counters.misses,
    waitingCommits: [...commits].map(({ txn, lsn, sinceUs }) => ({ txn, lsn, sinceUs })),
    pendingReads: pendingReadViews(reads),
    sessions: writerSessionViews(writer),
    status: null,
    stalled: stallMessage(writer),
  };
}

/**
 * Returns the role to show. A writer from an older epoch is a zombie while it is still open, and
 * otherwise is shown as a replica.
 */
function writerRoleOf(
  world: World,
  { epoch }: Writer,
  state: InstanceView['state'],
): InstanceView['role'] {
  if (epoch === getControlPlane(world).context.volumeEpoch) return 'writer';
  return state === 'open' ? 'zombie' : 'replica';
}

function writerSessionViews(writer: Writer): readonly SessionView[] {
  const out: SessionView[] = [];
  const commits = [...writer.commits];
  forEachEntry(writer.db.sessions, (id, session) => {
    const heldBy = blockersOf(writer.db, id, session.waiting?.wait)[0] ?? null;
    const txn = session.txn?.id ?? null;
    const { state, detail } = sessionState(writer, session, commits);
    out.push({ session: id, txn, heldBy, state, detail, sinceUs: session.statementUs });
  });
  return out;
}

const STALL_REASONS: Partial<Record<SessionWait['reason'], string>> = {
  'undo-full': 'the undo pages are full',
  'volume-growth': 'the volume has to grow',
  'cache-full': 'the buffer cache is full',
};

function sessionState(
  writer: Writer,
  { id, work, waiting }: Session,
  commits: readonly { readonly session: number | null; readonly lsn: number }[],
): Pick<SessionView, 'state' | 'detail'> {
  const read = writer.reads.find(({ sessions }) => sessions.includes(id));
  const commit = commits.find(({ session }) => session === id);
  if (commit !== undefined)
    return { state: 'waiting for durability', detail: `commit record at LSN ${commit.lsn}` };
  if (work === null) return { state: 'idle', detail: '' };
  if (writer.stalled.includes(id))
    return { state: 'stalled', detail: `LSN allocation limit ${maxAllocatableLsn(writer)}` };
  if (read !== undefined) return { state: 'reading a page', detail: `page ${read.page}` };
  if (waiting?.wait.reason === 'row-lock') {
    const { key, table, holder } = waiting.wait;
    return {
      state: 'waiting for a row lock',
      detail: `row ${key} of ${table}, held by session ${holder}`,
    };
  }
  if (waiting?.wait.reason === 'durability')
    return { state: 'waiting for durability', detail: `commit record at LSN ${waiting.wait.lsn}` };
  if (waiting !== null)
    return { state: 'stalled', detail: STALL_REASONS[waiting.wait.reason] ?? '' };
  return { state: 'running', detail: work.statement.kind };
}

function undoHeldBy({ db, replicas, volume }: Writer): Pick<InstanceView, 'undoHeldBy'> {
  if (!db.waiting.some((id) => get(db.sessions, id)?.waiting?.wait.reason === 'undo-full'))
    return {};
  const blockers = replicas.filter(({ attached, readPoint }) => attached && readPoint < volume.vdl);
  return { undoHeldBy: blockers.map(({ id }) => id) };
}

function undoOverflow({ db }: Writer): Pick<InstanceView, 'undoOverflow'> {
  const { undoOverflow: entries, undoLimit: limit } = db;
  return entries === 0 ? {} : { undoOverflow: { entries, limit, isAtLimit: isAtUndoLimit(db) } };
}

function stallMessage(writer: Writer): string | null {
  if (writer.stalled.length > 0)
    return `The writer cannot allocate an LSN above ${maxAllocatableLsn(writer)} until the VDL advances.`;
  const waits: string[] = [];
  forEachEntry(writer.db.sessions, (_, { waiting }) => {
    if (waiting !== null && !waiting.over) waits.push(waiting.wait.reason);
  });
  if (waits.includes('cache-full'))
    return 'The buffer cache is full, and no page can be evicted until its changes are durable.';
  if (waits.includes('undo-full'))
    return 'The undo pages are full. Writes wait until purge frees one.';
  return null;
}

function replicaView(world: World, replica: Replica, common: CommonInstanceFields): InstanceView {
  const lag = lagAt(lagFactsOf(world.observed, replica.id), world.position.timeUs);
  return {
    id: replica.id,
    role: 'replica',
    tier: 1,
    ...common,
    epoch: replica.epoch,
    refusedBy: null,
    recovery: null,
    undoLeft: 0,
    oldestReadView: oldestReplicaReadPoint(replica),
    cacheCapacity: replica.cache.capacity,
    cache: cacheView(replica.cache, replica.settings.pagesPerGroup, replica.vdl),
    readPoint: replica.vdl,
    highestReceived: replica.highestLsn,
    lagUs: lag?.lagUs ?? 0,
    ...(lag?.kind === 'behind' && { isBehind: true }),
    applied: replica.applied,
    skipped: replica.skipped,
    hits: replica.hits,
    misses: replica.misses,
    waitingCommits: [],
    pendingReads: pendingReadViews(replica.reads),
    sessions: replica.sessions.map((each) => replicaSessionView(replica, each)),
    status: replicaStatusOf(replica, world.position.timeUs),
    stalled: null,
  };
}

function replicaSessionView(
  { forwardingSessions }: Replica,
  { id: session, work, view, txn }: ReplicaSession,
): SessionView {
  if (work !== null)
    return {
      session,
      state: 'reading a page',
      txn: null,
      heldBy: null,
      detail: `read view at LSN ${view}`,
    };
  const readViewLsn = txn?.view ?? null;
  const detail = readViewLsn === null ? '' : `transaction open, read view at LSN ${readViewLsn}`;
  const pendingForward = forwardingSessions.find(({ id }) => id === session)?.pending;
  const state = pendingForward
    ? (`waiting for the ${pendingForward.request ? 'writer' : 'stream'}` as const)
    : 'idle';
  return { session, state, txn: txn?.writerTxn ?? null, heldBy: null, detail };
}

/**
 * Lists the writer's transactions that have a transaction ID and are either active or waiting for
 * their commit to become durable.
 */
export function transactionViews(world: World): readonly TransactionView[] {
  const { context: writer } = getCurrentWriter(world);
  const views = new Map<number, TransactionView>();
  forEachEntry(writer.db.sessions, (session, { txn }) => {
    if (txn?.id === null || txn === null) return;
    if (commitLsnOf(writer.db.history, txn.id) !== null) return;
    views.set(txn.id, { ...emptyTransactionView(txn.id, session), state: 'active' });
  });
  for (const { txn, session, lsn } of writer.commits)
    views.set(txn, {
      ...emptyTransactionView(txn, session),
      commitLsn: lsn,
      state: 'waiting for durability',
    });
  for (const { txn, lsn, group } of writer.volume.pending) {
    const existing = views.get(txn);
    if (existing === undefined) continue;
    const groups = existing.groups.includes(group) ? existing.groups : [...existing.groups, group];
    views.set(txn, { ...existing, first: existing.first ?? lsn, last: lsn, groups });
  }
  return [...views.values()];
}

const emptyTransactionView = (txn: number, session: number | null): TransactionView => ({
  txn,
  session,
  state: 'active',
  first: null,
  last: null,
  commitLsn: null,
  groups: [],
});

/** Lists the page reconstructions in progress on all segments. */
export function pageRebuildViews(
  world: World,
  actorIds: readonly ActorId[],
  pending: World['pending'],
): readonly PageRebuildView[] {
  const views: PageRebuildView[] = [];
  for (const id of actorIds.filter(isSegment)) {
    const { context } = getSegment(world, id);
    for (const read of context.reads) views.push(pageRebuildView(pending, context, read));
  }
  return views;
}

function pageRebuildView(
  pending: World['pending'],
  segment: Segment,
  read: PageRebuild,
): PageRebuildView {
  const timer = `apply #${read.id}`;
  const applyTimer = pending.find((f) => f.timer === timer && f.to === segment.id);
  const toRecordViews = (records: PageRebuild['remaining']): PageRebuildView['left'] =>
    records.map(({ lsn, delta }) => ({
      lsn,
      what: describeDelta(delta),
      ...(delta.kind === 'put-row' ? { rowKey: withDisplayKey(delta.row).key } : {}),
    }));
  return {
    segment: segment.id,
    host: segment.host,
    instance: read.instance,
    page: read.image.no,
    readPoint: read.readPoint,
    baseLsn: read.base.lsn,
    hit: read.hit,
    phase: read.phase,
    startedUs: read.startedUs,
    nextUs: applyTimer?.atUs ?? read.startedUs,
    left: toRecordViews(read.remaining),
    done: toRecordViews(read.applied),
    pageLsn: read.image.lsn,
    rows: leafRowsOf(read.image),
    kind: read.image.body.kind,
  };
}

/** Lists the client side of every connection used so far. */
export function clientViews(world: World, actorIds: readonly ActorId[]): readonly ClientView[] {
  return clientIds(world, actorIds).map((id) => {
    const { context, chart } = getClient(world, id);
    return {
      id,
      kind: context.isApplication ? 'application' : 'console',
      endpoint: context.endpoint,
      writer: context.writer,
      chart,
      waitingSinceUs: context.sinceUs,
      queued: context.queue.length,
    };
  });
}
