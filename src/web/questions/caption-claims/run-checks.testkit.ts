/** Checks each fact that a caption can claim about the run. */

import { annualLossRatesFor } from '../../../lessons/questions/odds/risks.ts';
import { playToEnding } from '../../../lessons/story/sooner/ending.testkit.ts';
import { createWorld } from '../../../scenario/open.ts';
import type { Run } from '../../../scenario/run.ts';
import { segmentPageView } from '../../../sim/aurora/view/view-segment-contents.ts';
import type { SegmentId } from '../../../sim/aurora/volume/topology.ts';
import type { Row } from '../../../sim/database/ids.ts';
import {
  isConsoleSession,
  REPLICA_READ_SESSION,
  sessionOfClient,
} from '../../../sim/database/statements/connections.ts';
import type {
  Claim,
  ClusterFacts,
  DiskFacts,
  ReadFacts,
  RecoveryFacts,
  RunFacts,
  VolumeFacts,
  WriteFacts,
} from '../../../text/caption.ts';
import { ACT_CHECKS } from './act-checks.testkit.ts';
import {
  type Checks,
  counts,
  equals,
  findFalseFacts,
  forEach,
  isWithin,
} from './checks.testkit.ts';
import { MYSQL_CHECKS } from './mysql-checks.testkit.ts';
import {
  activeWriters,
  areAllCommitsPreserved,
  areZoneHostsDown,
  batchesSentForWrite,
  countLiveSegments,
  countSegmentsReachableFrom,
  countSegmentsWithWrite,
  findNode,
  hasNote,
  hostOfSegment,
  isClientWaiting,
  isNodeAlive,
  isNodeDown,
  isNodeStarting,
  isWriterActive,
  lastNoteOfType,
  memberSegments,
  notesNewestFirst,
  notesOfType,
  pendingReplacements,
  type RunMoment,
  wasAnnulled,
} from './run-facts.testkit.ts';

/** Reads the quorum sizes from the scenario, whereas captions read them from the group. */
function quorumSizes({ run, group }: RunMoment) {
  if (group.places.some(({ struck }) => struck)) return { write: 3, read: 2 };
  const { quorumModel, mutations } = run.scenario.config;
  if (mutations.includes('three-writes')) return { write: 3, read: 3 };
  const [write = 4, copies = 6] = quorumModel.match(/\d/g)?.map(Number) ?? [];
  return { write, read: copies - write + 1 };
}

const countMissingSegments = (m: RunMoment): number =>
  Math.max(0, quorumSizes(m).write - countLiveSegments(m));

const CLUSTER_CHECKS: Checks<ClusterFacts, RunMoment> = {
  up: forEach(isNodeAlive),
  down: forEach(isNodeDown),
  destroyed: forEach((m, id) => findNode(m, id)?.state === 'lost'),
  partitioned: forEach((m, id) => findNode(m, id)?.isolated === true),
  starting: forEach(isNodeStarting),
  unreachable: forEach((m, id) => !!findNode(m, id) && !isNodeAlive(m, id)),
  notDown: forEach((m, id) => !!findNode(m, id) && !isNodeDown(m, id)),
  restartingNodes: (m, ids) =>
    m.view.hosts.flatMap(({ id }) => (isNodeStarting(m, id) ? id : [])).join() === ids.join(),
  storageNodes: counts((m) => m.view.hosts.length),
  zoneDown: areZoneHostsDown,
  liveSegments: counts(countLiveSegments),
  reaches: (m, { instance, segments }) =>
    isWithin(countSegmentsReachableFrom(m, instance), segments),
  writer: isWriterActive,
  hasWriter: (m, claimed) => activeWriters(m).length === (claimed ? 1 : 0),
  replica: (m, id) => m.view.instances.some((each) => each.id === id && each.role === 'replica'),
  liveInstances: counts((m) => m.view.instances.filter(({ id }) => isNodeAlive(m, id)).length),
  canWrite: equals((m) => activeWriters(m).length === 1 && countMissingSegments(m) === 0),
  isStalled: equals((m) =>
    activeWriters(m).some(({ lastCommitUs = 0 }) => m.view.timeUs - lastCommitUs > 500_000),
  ),
  isUndoFull: equals((m) =>
    activeWriters(m).some(({ sessions }) => sessions.some(({ detail }) => detail === 'undo-full')),
  ),
  isClientWaiting: equals(isClientWaiting),
  withoutClients: (m, instance) =>
    m.view.clients.every(
      ({ id, endpoint }) => sessionOfClient(id) >= REPLICA_READ_SESSION || endpoint !== instance,
    ),
  hasSlowNode: equals((m) => m.run.interventions.some(({ act }) => act.op === 'slow')),
  slowedNodes: forEach((m, id) =>
    m.run.interventions.some(({ act }) => act.op === 'slow' && act.target === id),
  ),
  copies: counts((m) => m.group.places.filter(({ struck }) => !struck).length),
  writeQuorum: equals((m) => quorumSizes(m).write),
  readQuorum: equals((m) => quorumSizes(m).read),
  missingSegments: counts(countMissingSegments),
  hasCompleteQuorum: equals(
    (m) =>
      memberSegments(m).filter(({ state }) => state === 'complete').length >= quorumSizes(m).write,
  ),
  hasCurrentSegment: equals((m) =>
    m.group.segments.some(({ host, scl }) => isNodeAlive(m, host) && scl >= m.group.pgcl),
  ),
  isControlPlaneUp: equals((m) => m.view.control.state === 'available'),
  hasApplicationProblem: equals((m) => !!m.view.application?.problem),
  injectedFault: (m, fault) => m.view.simulated?.some(({ is }) => is === fault) ?? false,
  safetyFactor({ sliderSteps = [] }, factor) {
    const { three, six } = annualLossRatesFor(sliderSteps);
    return three / six >= factor;
  },
};

const commitLsn = (m: RunMoment): number => m.write?.commitLsn ?? Infinity;
const hasWrite = (m: RunMoment, id: string): boolean =>
  memberSegments(m).some(({ host, scl }) => host === id && scl >= lastLsnInGroup(m));
const wasConfirmed = (m: RunMoment, lsn: number): boolean =>
  hasNote(m, 'commit-returned', (note) => note.lsn === lsn);

const writtenRecords = (m: RunMoment) =>
  notesOfType(m, 'mtr-closed')
    .flatMap(({ records }) => records)
    .filter(({ lsn }) => m.write?.records.includes(lsn));
/** Only one of a write's protection groups gets its commit record. */
function lastLsnInGroup(m: RunMoment): number {
  const own = m.write?.logged.findLast(({ group }) => group === m.group.id);
  return own && m.write?.commitLsn ? own.lsn : commitLsn(m);
}
const writtenRow = (m: RunMoment) =>
  writtenRecords(m).flatMap(({ delta }) => (delta.kind === 'put-row' ? [delta.row] : []))[0];
const liveValues = (row: Row | undefined) => (row?.deleted ? undefined : row?.values);
const hasValue = (values: readonly unknown[] | undefined, value: string | null): boolean =>
  values ? values.some((each) => String(each ?? 'NULL') === value) : value === null;

const WRITE_CHECKS: Checks<WriteFacts, RunMoment> = {
  batchesSent: counts((m) => batchesSentForWrite(m).length),
  storedOn: forEach(hasWrite),
  missingOn: forEach((m, id) => !hasWrite(m, id)),
  segmentsWithWrite: counts(countSegmentsWithWrite),
  acks: counts(
    (m) => memberSegments(m).filter(({ ackedScl }) => ackedScl >= lastLsnInGroup(m)).length,
  ),
  persistedBy: (m, id) =>
    hasNote(
      m,
      'persisted',
      ({ host, first, last }) =>
        host === id && m.write?.records.some((lsn) => first <= lsn && lsn <= last),
    ),
  writtenValue: (m, value) => hasValue(liveValues(writtenRow(m)), value),
  isDurable: equals((m) => m.view.volume.vdl >= commitLsn(m)),
  isCommitted: equals((m) => wasConfirmed(m, commitLsn(m))),
  // A write that never got its commit record cannot survive either.
  isAnnulled: equals((m) => commitLsn(m) === Infinity || wasAnnulled(m, commitLsn(m))),
  quorumOverlap(m, { acked, anyOf }) {
    const lsn = lastNoteOfType(m, 'commit-returned')?.lsn ?? Infinity;
    const others = memberSegments(m).filter(({ host, scl }) => !acked.includes(host) || scl < lsn);
    return (
      others.length < anyOf &&
      acked.every((id) => hasNote(m, 'acked', ({ host, scl }) => host === id && scl >= lsn))
    );
  },
  commits: counts((m) => notesOfType(m, 'commit-returned').length),
  dropped: ({ view }, { kind, node }) =>
    view.flights.some(
      (each) =>
        each.kind === kind &&
        each.droppedUs === view.timeUs &&
        [each.fromHost, each.toHost].includes(node),
    ),
};

/** True if the caption claims the actual value, or claims nothing. */
const agrees = (claimed: boolean | undefined, actual: boolean): boolean => claimed !== !actual;

/** Returns the replies that clients have received, newest first. */
const replies = (m: RunMoment) =>
  [...m.eventsNewestFirst()].flatMap(({ envelope }) =>
    envelope.type === 'REPLY' ? [envelope.message] : [],
  );

/** Returns the reader's latest result, or the workload's if the reader has read nothing. */
function latestRows(m: RunMoment) {
  const results = replies(m).flatMap(({ result, session }) =>
    result?.kind === 'rows' ? { rows: result.rows, session } : [],
  );
  return (results.find(({ session }) => isConsoleSession(session ?? 0)) ?? results[0])?.rows;
}

/** A read to a replica that has failed is sent again, to another on the driver's list or to the writer. */
function nextReaders(m: RunMoment): readonly string[] {
  const listed = m.view.instances.filter(({ id, readShare }) => readShare && isNodeAlive(m, id));
  return (listed.length > 0 ? listed : activeWriters(m)).map(({ id }) => id);
}

/** Counts an instance's queries since it last started. One that is answered on arrival fetched no page. */
function countQueries(m: RunMoment, id: string) {
  const counted = { sent: 0, fromMemory: 0, fromStorage: 0 };
  for (const { envelope, sent, notes } of m.eventsNewestFirst()) {
    const own = notes.filter((note) => 'instance' in note && note.instance === id);
    if (own.some(({ type }) => type === 'instance')) break;
    counted.sent += sent.filter(({ type, to }) => type === 'QUERY' && to === id).length;
    if (own.some(({ type }) => type === 'replied'))
      counted[envelope.type === 'QUERY' ? 'fromMemory' : 'fromStorage']++;
  }
  return counted;
}

const READ_CHECKS: Checks<ReadFacts, RunMoment> = {
  readers: (m, ids) => nextReaders(m).join() === ids.join(),
  hasReader: equals((m) =>
    m.view.instances.some(
      ({ id, state, isolated }) => state === 'open' && (!isolated || id === m.view.endpoint.writer),
    ),
  ),
  withoutReads: forEach((m, id) => !m.view.instances.find((each) => each.id === id)?.readShare),
  cachedPages: (m, { instance, pages }) =>
    m.view.instances.some(({ id, cache }) => id === instance && isWithin(cache.length, pages)),
  queries(m, { instance, ...claimed }) {
    const counted = countQueries(m, instance);
    return (['sent', 'fromMemory', 'fromStorage'] as const).every((kind) =>
      isWithin(counted[kind], claimed[kind] ?? {}),
    );
  },
  pendingRead: (m, { from, to }) =>
    m.view.instances.some(
      ({ id, pendingReads }) =>
        id === from && pendingReads.some(({ segment }) => hostOfSegment(m, segment) === to),
    ),
  served: (m, { node, appliedRedo, fromCache, records: applied = {} }) =>
    hasNote(
      m,
      'page-base',
      ({ segment, records, hit }) =>
        hostOfSegment(m, segment) === node &&
        isWithin(records.length, applied) &&
        agrees(appliedRedo, records.length > 0) &&
        agrees(fromCache, Boolean(hit)),
    ),
  requestedPage: (m, page) =>
    m.view.instances.some(({ pendingReads }) => pendingReads.some((each) => each.page === page)),
  valueRead(m, value) {
    const rows = latestRows(m);
    return rows !== undefined && hasValue(rows[0], value);
  },
  readRows: counts((m) => latestRows(m)?.length ?? NaN),
  hasFailedQuery: equals((m) => replies(m).some(({ problem }) => problem !== null)),
};

const segmentsOn = ({ group }: RunMoment, node: string) =>
  group.segments.filter(({ host }) => host === node);
const storedPage = (m: RunMoment, segment: SegmentId, page: number) =>
  m.inspect((world) => segmentPageView(world, segment, page)).stored;
const hasDiscarded = (m: RunMoment, id: string, lsn: number): boolean =>
  hasNote(m, 'collected', ({ segment, floor }) => segment === id && floor >= lsn);

const DISK_CHECKS: Checks<DiskFacts, RunMoment> = {
  logReaches: (m, { node, lsn }) => segmentsOn(m, node).some(({ scl }) => scl === lsn),
  received: (m, { node, lsn }) =>
    segmentsOn(m, node).some(
      ({ id, recent, scl }) => recent.includes(lsn) || (scl >= lsn && !hasDiscarded(m, id, lsn)),
    ),
  discarded: (m, { node, lsn }) => segmentsOn(m, node).some(({ id }) => hasDiscarded(m, id, lsn)),
  logsWithRecord: (m, { lsn, logs }) =>
    isWithin(
      m.group.segments.filter(({ id, scl }) => scl >= lsn && !hasDiscarded(m, id, lsn)).length,
      logs,
    ),
  pagesWithChange: (m, { page, lsn, disks }) =>
    isWithin(m.group.segments.filter(({ id }) => storedPage(m, id, page).lsn >= lsn).length, disks),
  storedValue: (m, { node, page, value }) =>
    segmentsOn(m, node).some(({ id }) => {
      const { body } = storedPage(m, id, page);
      const key = writtenRow(m)?.key;
      return (
        body.kind === 'leaf' &&
        hasValue(liveValues(body.rows.find((row) => row.key === key)), value)
      );
    }),
};

const RECOVERY_CHECKS: Checks<RecoveryFacts, RunMoment> = {
  recovering: (m, id) => findNode(m, id)?.state === 'recovering',
  recoveredBy: (m, id) => lastNoteOfType(m, 'recovery')?.instance === id,
  hasReopened: equals((m) => !!lastNoteOfType(m, 'volume-opened')),
  recoveredVcl: (m, lsn) => lastNoteOfType(m, 'recovery-points')?.vcl === lsn,
  recoveredVdl: (m, lsn) => lastNoteOfType(m, 'recovery-points')?.vdl === lsn,
  recoveryKeepsWrite: equals(
    (m) =>
      Math.max(...(lastNoteOfType(m, 'recovery-points')?.tails ?? [])) >= commitLsn(m) &&
      !wasAnnulled(m, commitLsn(m)),
  ),
  cutsLog: equals((m) => {
    const vdl = lastNoteOfType(m, 'recovery-points')?.vdl ?? Infinity;
    return hasNote(m, 'persisted', ({ last }) => last > vdl);
  }),
  epoch: (m, epoch) => lastNoteOfType(m, 'epoch-raised')?.epoch === epoch,
  keepsCommits: equals(areAllCommitsPreserved),
  endsWith(m, { value, isConfirmed }) {
    const ending = playToEnding(m.run);
    return ending.value === value && ending.isConfirmed === isConfirmed;
  },
  lastCommit(m, { segments = {}, isAnnulled, isConfirmed }) {
    const lsn = lastNoteOfType(m, 'commit-queued')?.lsn;
    return (
      lsn !== undefined &&
      isWithin(memberSegments(m).filter(({ scl }) => scl === lsn).length, segments) &&
      agrees(isAnnulled, wasAnnulled(m, lsn)) &&
      agrees(isConfirmed, wasConfirmed(m, lsn))
    );
  },
};

const hasReceived = (
  m: RunMoment,
  type: 'copied' | 'gossip-filled',
  from: string,
  to: string,
): boolean =>
  notesNewestFirst(m).some(
    (note) =>
      note.type === type &&
      hostOfSegment(m, note.segment) === to &&
      hostOfSegment(m, note.type === 'copied' ? note.source : note.peer) === from,
  );

/** Returns the groups to which the writer sent a record of the latest write. */
function writtenGroups(m: RunMoment) {
  const records = writtenRecords(m);
  return m.view.groups.filter(({ id }) => records.some(({ group }) => group === id));
}

function commitTimes(run: Run, { fromUs, toUs }: VolumeFacts['growthDelaysNoWrite']): number[] {
  const [world, times] = [createWorld(run), [] as number[]];
  for (let event = world.step(); event && event.timeUs <= toUs; event = world.step())
    if (event.timeUs >= fromUs && event.notes.some(({ type }) => type === 'commit-returned'))
      times.push(event.timeUs);
  return times;
}

const GROUP_GB = 10;

const VOLUME_CHECKS: Checks<VolumeFacts, RunMoment> = {
  members: forEach((m, id) => memberSegments(m).some(({ host }) => host === id)),
  replacement: (m, id) => pendingReplacements(m).some(({ host }) => host === id),
  repairs: counts((m) => pendingReplacements(m).length),
  copied: (m, { from, to }) => from.every((source) => hasReceived(m, 'copied', source, to)),
  gossiped: (m, { from, to }) => hasReceived(m, 'gossip-filled', from, to),
  gossipSent: (m, { from, to }) =>
    [from, to].every((id) => isNodeAlive(m, id)) &&
    (hasReceived(m, 'gossip-filled', from, to) ||
      hasNote(
        m,
        'gossip-asked',
        ({ segment, peer }) => hostOfSegment(m, segment) === to && hostOfSegment(m, peer) === from,
      )),
  hasFilledGap: equals((m) => !!lastNoteOfType(m, 'gossip-filled')),
  groups: counts((m) => m.view.groups.length),
  volumeLimit: (_, { tib, groups }) => groups === Math.ceil((tib * 1_024) / GROUP_GB),
  growthDelaysNoWrite({ run }, span) {
    const without = run.interventions.filter(({ act }) => act.op !== 'grow');
    const [grown, plain] = [run, { ...run, interventions: without }].map((each) =>
      commitTimes(each, span),
    );
    return !!grown?.length && grown.join() === plain?.join();
  },
  groupHealth: (m, { group, segments }) => isWithin(m.view.groups[group]?.healthy ?? NaN, segments),
  groupShortfall: (m, { group, segments }) =>
    isWithin(quorumSizes(m).write - (m.view.groups[group]?.healthy ?? NaN), segments),
  damagedGroups: (m, ids) =>
    m.view.groups
      .flatMap(({ id, segments }) => (segments.some(({ host }) => isNodeDown(m, host)) ? id : []))
      .join() === ids.join(),
  writtenGroup: (m, group) => writtenGroups(m).some(({ id }) => id === group),
  writtenGroups: counts((m) => writtenGroups(m).length),
  recipients: counts(
    (m) =>
      new Set(writtenGroups(m).flatMap(({ segments }) => segments.map(({ host }) => host))).size,
  ),
  databases: counts((m) => m.run.scenario.config.volume.databases.length),
};

const RUN_CHECKS = {
  ...CLUSTER_CHECKS,
  ...ACT_CHECKS,
  ...WRITE_CHECKS,
  ...READ_CHECKS,
  ...DISK_CHECKS,
  ...RECOVERY_CHECKS,
  ...VOLUME_CHECKS,
  ...MYSQL_CHECKS,
};

/** Returns the facts of `claim` that the run contradicts. */
export const findRunMismatches = (claim: Claim, moment: RunMoment): readonly string[] =>
  findFalseFacts<RunFacts, RunMoment>(RUN_CHECKS, claim, moment);
