/** Checks each fact that a caption can claim about the run. */

import type { QuestionMoment } from '../../../lessons/questions/question.ts';
import { isConsoleSession } from '../../../sim/database/statements/connections.ts';
import type {
  Claim,
  ClusterFacts,
  ReadFacts,
  RecoveryFacts,
  RunFacts,
  VolumeFacts,
  WriteFacts,
} from '../../../text/caption.ts';
import {
  type Checks,
  counts,
  equals,
  findFalseFacts,
  forEach,
  isWithin,
} from './checks.testkit.ts';
import {
  activeWriters,
  areAllCommitsPreserved,
  areZoneHostsDown,
  batchesSentForWrite,
  canClusterWrite,
  countLiveSegments,
  countSegmentsReachableFrom,
  countSegmentsWithWrite,
  findNode,
  hasUserRowOnDisk,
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
} from './run-facts.testkit.ts';

const CLUSTER_CHECKS: Checks<ClusterFacts, QuestionMoment> = {
  up: forEach(isNodeAlive),
  down: forEach(isNodeDown),
  destroyed: forEach((m, id) => findNode(m, id)?.state === 'lost'),
  starting: forEach(isNodeStarting),
  unreachable: forEach((m, id) => !!findNode(m, id) && !isNodeAlive(m, id)),
  notDown: forEach((m, id) => !!findNode(m, id) && !isNodeDown(m, id)),
  restartingNodes: (m, ids) =>
    m.view.hosts.flatMap(({ id }) => (isNodeStarting(m, id) ? id : [])).join() === ids.join(),
  unreachableNodes: counts((m) => m.view.hosts.filter(({ id }) => !isNodeAlive(m, id)).length),
  zoneDown: areZoneHostsDown,
  liveSegments: counts(countLiveSegments),
  completeSegments: counts(
    (m) => memberSegments(m).filter(({ state }) => state === 'complete').length,
  ),
  reaches: (m, { instance, segments }) =>
    isWithin(countSegmentsReachableFrom(m, instance), segments),
  writer: isWriterActive,
  hasWriter: (m, claimed) => activeWriters(m).length === (claimed ? 1 : 0),
  replica: (m, id) => m.view.instances.some((each) => each.id === id && each.role === 'replica'),
  liveInstances: counts((m) => m.view.instances.filter(({ id }) => isNodeAlive(m, id)).length),
  canWrite: equals(canClusterWrite),
  isStalled: equals((m) =>
    activeWriters(m).some(({ lastCommitUs = 0 }) => m.view.timeUs - lastCommitUs > 500_000),
  ),
  isUndoFull: equals((m) =>
    activeWriters(m).some(({ sessions }) => sessions.some(({ detail }) => detail === 'undo-full')),
  ),
  isClientWaiting: equals(isClientWaiting),
  withoutClients: (m, id) =>
    m.view.clients.every(({ kind, endpoint }) => kind === 'console' || endpoint !== id),
  hasSlowNode: equals((m) => m.run.interventions.some(({ act }) => act.op === 'slow')),
  copies: counts((m) => m.group.places.length),
};

const commitLsn = (m: QuestionMoment): number => m.write?.commitLsn ?? Infinity;
const hasWrite = (m: QuestionMoment, id: string): boolean =>
  memberSegments(m).some(({ host, scl }) => host === id && scl >= commitLsn(m));
const wasConfirmed = (m: QuestionMoment, lsn: number): boolean =>
  notesOfType(m, 'commit-returned').some((note) => note.lsn === lsn);
const wasAnnulled = (m: QuestionMoment, lsn: number): boolean =>
  m.view.volume.ranges.some(({ above, upTo }) => above < lsn && lsn <= upTo);

const WRITE_CHECKS: Checks<WriteFacts, QuestionMoment> = {
  batchesSent: counts((m) => batchesSentForWrite(m).length),
  bytesSent: counts((m) => batchesSentForWrite(m).reduce((sum, { bytes }) => sum + bytes, 0)),
  storedOn: forEach(hasWrite),
  missingOn: forEach((m, id) => !hasWrite(m, id)),
  segmentsWithWrite: counts(countSegmentsWithWrite),
  acks: counts((m) => memberSegments(m).filter(({ ackedScl }) => ackedScl >= commitLsn(m)).length),
  isDurable: equals((m) => m.view.volume.vdl >= commitLsn(m)),
  isCommitted: equals((m) => wasConfirmed(m, commitLsn(m))),
  // A write that never got its commit record cannot survive either.
  isAnnulled: equals((m) => commitLsn(m) === Infinity || wasAnnulled(m, commitLsn(m))),
  vdlReached: (m, lsn) => notesOfType(m, 'vdl').some(({ to }) => to === lsn),
  commits: counts((m) => notesOfType(m, 'commit-returned').length),
  rowOnDisk: (m, { node, isSaved }) => hasUserRowOnDisk(m, node) === isSaved,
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

const READ_CHECKS: Checks<ReadFacts, QuestionMoment> = {
  valueRead(m, value) {
    for (const {
      envelope: { message },
    } of m.eventsNewestFirst())
      if (
        message.type === 'REPLY' &&
        message.result?.kind === 'rows' &&
        isConsoleSession(message.session ?? 0)
      )
        return message.result.rows[0]?.at(-1) === value;
    return false;
  },
  pendingRead: (m, { from, to }) =>
    m.view.instances.some(
      ({ id, pendingReads }) =>
        id === from && pendingReads.some(({ segment }) => hostOfSegment(m, segment) === to),
    ),
  served: (m, { node, appliedRedo, fromCache }) =>
    notesOfType(m, 'page-base').some(
      ({ segment, records, hit }) =>
        hostOfSegment(m, segment) === node &&
        agrees(appliedRedo, records.length > 0) &&
        agrees(fromCache, Boolean(hit)),
    ),
};

const RECOVERY_CHECKS: Checks<RecoveryFacts, QuestionMoment> = {
  recovering: (m, id) => findNode(m, id)?.state === 'recovering',
  recoveredBy: (m, id) => lastNoteOfType(m, 'recovery')?.instance === id,
  hasReopened: equals((m) => !!lastNoteOfType(m, 'volume-opened')),
  recoveredVcl: (m, lsn) => lastNoteOfType(m, 'recovery-points')?.vcl === lsn,
  recoveredVdl: (m, lsn) => lastNoteOfType(m, 'recovery-points')?.vdl === lsn,
  cutsLog: equals((m) => {
    const vdl = lastNoteOfType(m, 'recovery-points')?.vdl ?? Infinity;
    return notesOfType(m, 'persisted').some(({ last }) => last > vdl);
  }),
  epoch: (m, epoch) => lastNoteOfType(m, 'epoch-raised')?.epoch === epoch,
  keepsCommits: equals(areAllCommitsPreserved),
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
  m: QuestionMoment,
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
function writtenGroups(m: QuestionMoment) {
  const records = notesOfType(m, 'mtr-closed')
    .flatMap((note) => note.records)
    .filter(({ lsn }) => m.write?.records.includes(lsn));
  return m.view.groups.filter(({ id }) => records.some(({ group }) => group === id));
}

const GROUP_GB = 10;

const VOLUME_CHECKS: Checks<VolumeFacts, QuestionMoment> = {
  members: forEach((m, id) => memberSegments(m).some(({ host }) => host === id)),
  replacement: (m, id) => pendingReplacements(m).some(({ host }) => host === id),
  repairs: counts((m) => pendingReplacements(m).length),
  copied: (m, { from, to }) => from.every((source) => hasReceived(m, 'copied', source, to)),
  gossiped: (m, { from, to }) => hasReceived(m, 'gossip-filled', from, to),
  groups: counts((m) => m.view.groups.length),
  volumeGb: counts((m) => m.view.groups.length * GROUP_GB),
  volumeLimit: (m, { tib, groups }) =>
    groups === Math.ceil((tib * 1_024) / GROUP_GB) && groups === m.run.scenario.config.maxGroups,
  isGrowing: equals((m) => m.view.control.growing !== null),
  groupHealth: (m, { group, segments }) => isWithin(m.view.groups[group]?.healthy ?? NaN, segments),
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
  pageLocation: (m, { page, group, nodes }) =>
    m.view.groups.some(
      ({ id, firstPage, lastPage, segments, pgcl }) =>
        id === group &&
        firstPage <= page &&
        page <= lastPage &&
        segments.filter(({ scl, host }) => scl >= pgcl && isNodeAlive(m, host)).length <= nodes,
    ),
  databases: counts((m) => m.run.scenario.config.volume.databases.length),
};

const RUN_CHECKS = {
  ...CLUSTER_CHECKS,
  ...WRITE_CHECKS,
  ...READ_CHECKS,
  ...RECOVERY_CHECKS,
  ...VOLUME_CHECKS,
};

/** Returns the facts of `claim` that the run contradicts. */
export const findRunMismatches = (claim: Claim, moment: QuestionMoment): readonly string[] =>
  findFalseFacts<RunFacts, QuestionMoment>(RUN_CHECKS, claim, moment);
