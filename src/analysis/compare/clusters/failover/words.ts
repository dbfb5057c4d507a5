/** Words a failover that both systems go through: the burst before it, its phases, and its result. */

import type { Micros } from '../../../../sim/engine/time.ts';
import { BYTES_PER_MB, replayTimeUs } from '../../../../sim/mysql/config.ts';
import { formatCount, formatList, formatNumber } from '../../../../text/format.ts';
import { formatRedo } from '../../../../text/redo-size.ts';
import { formatSpan } from '../../../../text/time.ts';
import type { Note } from '../../../cluster/model.ts';
import {
  type Failover,
  PHASE_NAMES,
  type Phase,
  type PhaseKind,
} from '../../../failover/phases.ts';
import { type BothCaption, caption } from '../caption.ts';
import { type BothClause, clause, joinClauses } from '../claim.ts';
import type { MysqlModel, Side } from '../model.ts';
import { formatLog } from '../mysql-log.ts';
import { describeRecovery, type OutageFacts } from '../outage-words.ts';
import { mysqlStage } from '../replica-pair.ts';
import type { ReplicaFacts } from '../replica-race/facts.ts';
import { describeStaleness, describeWithoutSource } from '../replica-race/pair-words.ts';
import type { CrashBurst } from './crash-burst.ts';
import {
  type Difference,
  type FailoverFacts,
  type FailoverPair,
  findDifference,
  MAX_TIE_US,
  timeIn,
} from './facts.ts';

interface Facts extends OutageFacts {
  readonly failover: FailoverFacts;
  readonly replicas?: ReplicaFacts | null;
}

/** Below this share of Aurora's commits, MySQL's need an explanation. */
const MIN_EVEN_SHARE = 0.9;

const NO_REPLAY = 'Aurora replays nothing, because its storage applies the redo.';

/** A crash just after a checkpoint finds little redo even in a large log. */
const describeMoment = ({ wasAtPeak }: FailoverFacts): BothClause =>
  wasAtPeak
    ? clause('It crashed at its worst moment, just before a checkpoint.', { wasAtPeak })
    : clause('That varies with its last checkpoint.');

function describeBacklog(mysql: MysqlModel, words: (log: string) => string): BothClause | null {
  const backlog = mysql.backlog?.pile.records;
  return backlog === undefined ? null : clause(words(formatLog(backlog, mysql)), { backlog });
}

export function crashBurstCaption({ mysql }: Facts, burst: CrashBurst): BothCaption {
  const { perSecond, hasCrash, logMb } = burst;
  const load = `Both databases get ${formatCount(perSecond, 'write')} per second`;
  return caption(
    'crash-burst',
    clause(`${load}${hasCrash ? ', until their writers crash' : ''}.`, {
      burstPerSecond: perSecond,
    }),
    joinClauses(
      clause(`MySQL’s log can hold ${formatRedo(logMb * BYTES_PER_MB)}.`),
      describeBacklog(mysql, (log) => `After a crash now, it would replay ${log}.`),
    ),
  );
}

function describeCommits({ commits, wasLogFull }: FailoverFacts): BothClause | null {
  if (!commits) return null;
  const { aurora, mysql } = commits;
  const counts = `During the burst, Aurora committed ${formatCount(aurora, 'write')}, and MySQL ${formatNumber(mysql)}`;
  return wasLogFull && mysql < MIN_EVEN_SHARE * aurora
    ? clause(`${counts}, as its writes waited for log space.`, { commits, wasLogFull })
    : clause(`${counts}.`, { commits });
}

function describeReads({ failover: { readers }, replicas }: Facts): BothClause | null {
  // Without a disk, MySQL's replica answers some reads and not others.
  if (replicas && mysqlStage(replicas.mysql) === 'blocked') return null;
  if (replicas?.mysql.state === 'copying') return describeWithoutSource(replicas);
  const reads = { aurora: readers.length > 0, mysql: replicas?.mysql.state === 'open' };
  const names = [...readers, ...(reads.mysql ? ['MySQL’s replica'] : [])];
  if (names.length === 0) return clause('Reads have stopped on both.', { reads });
  const answer = `${formatList(names)} still ${names.length > 1 ? 'answer' : 'answers'} reads`;
  const stopped = reads.aurora ? !reads.mysql && 'MySQL' : 'Aurora';
  return joinClauses(
    clause(stopped ? `${answer}, but ${stopped}’s have stopped.` : `${answer}.`, { reads }),
    replicas && describeStaleness(replicas, 'MySQL’s replica'),
  );
}

const USUAL_PHASES: readonly (PhaseKind | undefined)[] = ['noticing', 'restarting', 'recovery'];

function describeAurora(phase: Phase | undefined): string {
  if (!phase) return 'Aurora is open.';
  if (phase.kind === 'noticing') return 'Aurora has yet to notice the failure.';
  if (phase.kind === 'creating') return 'Aurora is creating a new writer.';
  return `${phase.instance} ${phase.kind === 'recovery' ? 'asks where the log ends' : 'is restarting'}.`;
}

/** Returns the size of the whole replay, in records. */
const countToReplay = ({ backlog }: MysqlModel): number | undefined =>
  backlog ? backlog.pile.records + backlog.pile.replayed : undefined;

function describeMysql(phase: Phase | undefined, mysql: MysqlModel): string {
  if (!phase) return 'MySQL is open.';
  if (phase.kind === 'noticing') return 'MySQL has yet to notice the failure.';
  if (phase.kind !== 'recovery') return 'MySQL is restarting.';
  return `MySQL is ${countToReplay(mysql) === 0 ? 'reading' : 'replaying'} its log.`;
}

const describePhases = ({ aurora, mysql }: FailoverFacts['phases'], model: MysqlModel): string =>
  aurora?.kind === 'restarting' && mysql?.kind === 'restarting'
    ? `${aurora.instance} and MySQL both restart before they can write.`
    : `${describeAurora(aurora)} ${describeMysql(mysql, model)}`;

function describePhaseDetail(facts: Facts): BothClause {
  const { mysql, failover } = facts;
  const { aurora: phase, mysql: { kind } = {} } = failover.phases;
  if (!kind) return clause(phase?.kind === 'creating' ? 'It has no replica to promote.' : '');
  if (kind === 'recovery' || !phase || phase.kind === 'recovery') {
    const toReplay = countToReplay(mysql);
    const replay = toReplay
      ? `must replay ${formatLog(toReplay, mysql)} before it opens`
      : 'has nothing to replay this time';
    return joinClauses(
      toReplay !== undefined && clause(`MySQL ${replay}.`, { toReplay }),
      clause(NO_REPLAY),
    );
  }
  const cache =
    phase.kind === 'restarting' &&
    clause(`${phase.instance} keeps its cache, which is a separate process.`);
  return joinClauses(cache, describeReads(facts));
}

/** True if nothing but time stands between either system and an open writer. */
function isUsualCourse({ failover, mysql, willResume, unevenOutage }: Facts): boolean {
  const { aurora: a, mysql: m } = failover.phases;
  if (failover.isAuroraBlocked || unevenOutage || a?.kind === 'waiting') return false;
  return m ? willResume && USUAL_PHASES.includes(m.kind) : !mysql.isStopped;
}

/** Returns null unless both failovers take their usual course, and at least one of them still lasts. */
export function phaseCaption(facts: Facts): BothCaption | null {
  const { failover, mysql } = facts;
  const { pair, phases } = failover;
  const [a, m] = [phases.aurora?.kind, phases.mysql?.kind];
  if (!pair || (!a && !m) || facts.replicas?.isAlone || !isUsualCourse(facts)) return null;
  const claim = { phase: { aurora: a ?? 'open', mysql: m ?? 'open' } } as const;
  if (a === 'noticing' && m === 'noticing')
    return caption(
      'both-noticing',
      clause('Both writers are down, and neither system has noticed.', claim),
      joinClauses(
        describeCommits(failover) ?? describeReads(facts),
        describeBacklog(mysql, (log) => `MySQL’s standby has ${log} to replay.`),
      ),
    );
  return caption(
    `failover-${a ?? 'open'}-${m ?? 'open'}`,
    clause(describePhases(phases, mysql), claim),
    describePhaseDetail(facts),
  );
}

/** Says why only Aurora's failover goes on, if it has a replica that MySQL has no instance for. */
export function describeOtherReplica({ failover, mysql }: Facts): BothClause | null {
  const { pair, phases, isAuroraBlocked } = failover;
  const steps = pair?.aurora.phases ?? [];
  const { kind, instance: successor } = steps.at(-1) ?? {};
  const isOther =
    (kind === 'restarting' || kind === 'recovery') &&
    steps.every((each) => each.kind !== 'creating') &&
    mysql.zones.every(({ server }) => server.counterpart !== successor);
  return successor && isOther && phases.mysql?.kind === 'waiting' && !isAuroraBlocked
    ? clause(`Aurora had another replica to promote, ${successor}.`, { successor })
    : null;
}

/** True if the log accounts for MySQL's recovery, which a slow disk would prolong. */
function isDueToReplay({ recordBytes, replayed }: MysqlModel, failover: Failover): boolean {
  const replayUs = replayTimeUs((replayed ?? 0) * (recordBytes ?? 0));
  return replayUs >= timeIn(failover, 'recovery') / 2;
}

function describeCause(mysql: MysqlModel, pair: FailoverPair, { later, cause }: Difference) {
  if (later === 'mysql' && cause === 'noticing' && mysql.recordBytes === null)
    return 'this run’s older engine gave it a longer timeout';
  if (cause === 'disk') return `it waited ${formatSpan(timeIn(pair.mysql, cause))} for a disk`;
  if (cause === 'creating') return 'it had to create a new writer';
  if (cause === 'waiting') return 'it had no instance that could take over';
  if (cause === 'noticing') return 'it noticed the failure later';
  return `its ${cause === 'recovery' ? 'recovery' : 'restart'} took longer`;
}

/** The strip ends an outage at the first commit, which would otherwise seem to contradict a tie. */
const RECONNECT_TEXT = 'Clients then take up to 1\u00a0s to reconnect.';

function describeTiedReplay({ failover, mysql }: Facts, replayed: number, recoveryUs: Micros) {
  if (replayed === 0) return clause('MySQL had nothing to replay.', { replayed });
  const [log, time] = [formatLog(replayed, mysql), formatSpan(recoveryUs)];
  return clause(
    failover.wasIdle && recoveryUs <= MAX_TIE_US
      ? `MySQL was nearly idle, so it replayed only ${log}, in ${time}.`
      : `MySQL replayed ${log} in ${time}.`,
    { replayed, recoveryUs },
  );
}

/** Qualifies a headline that blames the replay. */
function describeLongReplay(failover: FailoverFacts, pair: FailoverPair): BothClause {
  const [diskUs, commits] = [timeIn(pair.mysql, 'disk'), describeCommits(failover)];
  if (diskUs > 0) return clause(`It also waited ${formatSpan(diskUs)} for a disk. ${NO_REPLAY}`);
  return commits
    ? joinClauses(describeMoment(failover), clause('Aurora replayed none.'), commits)
    : clause(NO_REPLAY);
}

/** Returns null unless both systems have opened after the same fault. */
export function resultCaption(facts: Facts): BothCaption | null {
  const { failover, mysql, hasOtherAnswer } = facts;
  const [{ pair }, { replayed }] = [failover, mysql];
  if (!pair || pair.aurora.isOpen || pair.mysql.isOpen || replayed === null) return null;
  const openedUs = { aurora: pair.aurora.toUs, mysql: pair.mysql.toUs };
  const difference = findDifference(pair);
  if (!difference) {
    const after = formatSpan(pair.mysql.toUs - pair.mysql.fromUs);
    return caption(
      'result-tie',
      clause(`They tie: both opened about ${after} after the crash.`, {
        openedUs,
        later: 'neither',
      }),
      joinClauses(
        describeTiedReplay(facts, replayed, timeIn(pair.mysql, 'recovery')),
        describeCommits(failover) ?? clause(RECONNECT_TEXT),
      ),
      !hasOtherAnswer,
    );
  }
  const { later, byUs, cause } = difference;
  const isReplay = later === 'mysql' && cause === 'recovery' && isDueToReplay(mysql, pair.mysql);
  const why = isReplay
    ? `it had to replay ${formatLog(replayed, mysql)}`
    : describeCause(mysql, pair, difference);
  return caption(
    isReplay ? 'result-replay' : 'result-wait',
    clause(
      `${later === 'mysql' ? 'MySQL' : 'Aurora'} opened ${formatSpan(byUs)} later, because ${why}.`,
      { openedUs, later, cause, replayed },
    ),
    isReplay
      ? describeLongReplay(failover, pair)
      : joinClauses(describeRecovery(facts, replayed), clause(NO_REPLAY)),
    !hasOtherAnswer,
  );
}

export const isResult = ({ id }: BothCaption): boolean => id.startsWith('compare.result-');

/** Returns a side's heading during the usual phases of a failover. */
export function phaseNote({ failover: { phases, pair }, mysql }: Facts, side: Side): Note | null {
  const kind = phases[side]?.kind;
  if (kind === 'disk')
    return { wordings: [`closed, ${PHASE_NAMES.disk}`, 'waiting'], tone: 'fail' };
  if (kind === 'recovery' && side === 'mysql' && countToReplay(mysql) !== 0)
    return { wordings: ['closed, replaying its log', 'replaying'], tone: 'fail' };
  if (kind && pair && USUAL_PHASES.includes(kind))
    return { wordings: [`closed, ${PHASE_NAMES[kind]}`, PHASE_NAMES[kind]], tone: 'fail' };
  return null;
}
