/** Words both databases' results. A sentence depends on the moment, and not on how it was reached. */

import { type Micros, seconds } from '../../../sim/engine/time.ts';
import { OUR_TIMEOUTS } from '../../../text/caveat-wordings.ts';
import { spellNumber } from '../../../text/format.ts';
import type { Note } from '../../cluster/model.ts';
import { describeFate } from '../../wording/fate.ts';
import { isKept, isUnsettled, type WriteFate } from '../../writes/write-fate.ts';
import {
  type BothCaption,
  caption,
  describeSent,
  detailOf,
  disksInUse,
  formatWait,
  nameWrite,
  withDetail,
} from './caption.ts';
import { type BothClause, clause, joinClauses } from './claim.ts';
import type { FailoverFacts } from './failover/facts.ts';
import {
  crashBurstCaption,
  describeOtherReplica,
  phaseCaption,
  phaseNote,
  resultCaption,
} from './failover/words.ts';
import type { MysqlModel, Side } from './model.ts';
import { formatLog } from './mysql-log.ts';
import {
  aftermathCaption,
  describeUneven,
  newStandbyCaption,
  type OutageFacts,
  stoppedCaption,
  withReplicaRepair,
} from './outage-words.ts';
import { justAfter } from './race.ts';
import {
  hasGoneWrong,
  isWaiting,
  type RaceMoment,
  type RaceResult,
  raceResults,
} from './race-results.ts';
import { areBothReady, mysqlStage } from './replica-pair.ts';
import type { ReplicaFacts } from './replica-race/facts.ts';
import {
  aloneCaption,
  answerNote,
  burstCaption,
  describeWithoutSource,
  pairCaption,
  pairResults,
} from './replica-race/pair-words.ts';
import { replicaRaceCaption } from './replica-race/race-words.ts';

export interface BothFacts extends OutageFacts {
  readonly nowUs: Micros;
  /** True while MySQL's simulation has yet to reach the playhead. */
  readonly isBehind: boolean;
  /** True if every write of the workload, which both sides get, ends in an error. */
  readonly isWorkloadFailing?: boolean;
  /** True if the latest action was a fault without a counterpart. */
  readonly isAuroraOnly: boolean;
  /** True after any fault but a slowdown, which can make a commit take seconds without an outage. */
  readonly hasHadFailure: boolean;
  readonly race: RaceMoment | null;
  readonly failover: FailoverFacts;
  /** Set once a replica has been added on both sides. */
  readonly replicas?: ReplicaFacts | null;
}

function resultNote(isStopped: boolean, isFailing: boolean, result?: RaceResult): Note {
  if (isStopped) return { wordings: ['writes have stopped', 'stopped'], tone: 'fail' };
  if (!result && isFailing) return { wordings: ['writes fail', 'fail'], tone: 'fail' };
  if (!result) return { wordings: ['writes continue', 'writes'], tone: 'ack' };
  const { label, tone } = describeFate(result.fate);
  if (isWaiting(result) && tone !== 'bad')
    return {
      wordings: isKept(result.fate) ? [label] : ['not yet committed', 'waiting'],
      tone: 'redo',
    };
  if (result.waitedUs === undefined)
    return { wordings: [label], tone: tone === 'bad' ? 'fail' : 'warn' };
  const wait = formatWait(result.waitedUs);
  return { wordings: [`${label} in ${wait}`, wait], tone: 'ack' };
}

/** True if Aurora has just opened, and its clients have yet to retry. That must not hide the result. */
const isAuroraReconnecting = ({ isAuroraStopped, failover, nowUs }: BothFacts): boolean =>
  isAuroraStopped &&
  !failover.isAuroraBlocked &&
  failover.pair?.aurora.isOpen === false &&
  nowUs <= failover.pair.aurora.toUs + seconds(1);

const RECONNECTING_NOTE: Note = { wordings: ['open, clients reconnecting', 'open'], tone: 'warn' };

function writeResults(facts: BothFacts): Record<Side, Note> {
  const { race, mysql, isAuroraStopped, isWorkloadFailing = false, isBehind, failover } = facts;
  const answers = race && raceResults(facts, race);
  const aurora =
    (isAuroraReconnecting(facts) ? RECONNECTING_NOTE : phaseNote(facts, 'aurora')) ??
    resultNote(isAuroraStopped, isWorkloadFailing, answers?.aurora);
  return {
    aurora:
      (mysql.replayed !== null || failover.pair) && !race && aurora.tone === 'ack'
        ? { ...aurora, wordings: ['writes continue, nothing to replay', ...aurora.wordings] }
        : aurora,
    mysql: isBehind
      ? { wordings: ['simulating…'], tone: 'plain' }
      : (phaseNote(facts, 'mysql') ??
        resultNote(mysql.isStopped, isWorkloadFailing, answers?.mysql)),
  };
}

/** If the caption is about the replicas, so is each heading, unless its side has yet to commit. */
export function resultsOf(facts: BothFacts, isAboutReplicas: boolean): Record<Side, Note> {
  const { replicas, race } = facts;
  const usual = writeResults(facts);
  if (!replicas || !isAboutReplicas) return usual;
  const { answers, isAlone } = replicas;
  if (!answers) return replicas.burst && areBothReady(replicas) ? usual : pairResults(replicas);
  const waits = race && !isAlone && raceResults(facts, race);
  const noteOf = (side: Side) =>
    waits && isWaiting(waits[side]) ? usual[side] : answerNote(answers[side]);
  return { aurora: noteOf('aurora'), mysql: noteOf('mysql') };
}

const describeShortChain = ({ zones, primaryAz }: MysqlModel): BothClause | null =>
  zones.some(({ isStale }) => isStale)
    ? clause(`MySQL now has no standby, so its chain ends in zone ${primaryAz}.`, {
        usesStandby: false,
        primaryAz,
      })
    : null;

function chainCaption(
  { mysql, nowUs }: BothFacts,
  race: RaceMoment,
  aurora: RaceResult,
): BothCaption {
  const { word } = race;
  const hop = race.mysql.hops.findLast(
    ({ fromUs, block }) => fromUs <= nowUs && ['redo', 'binlog'].includes(block),
  );
  const disks = disksInUse(mysql);
  const count = disks.filter(({ record }) => record?.value === word).length;
  if (isWaiting(aurora) && count === 0)
    return caption(
      'sent',
      describeSent(race),
      'To commit, each must have the row’s page in memory, change it, and make its log durable.',
    );
  const first =
    aurora.waitedUs !== undefined &&
    clause('Aurora has committed.', { isConfirmed: { aurora: true } });
  if (hop?.block === 'binlog')
    return caption(
      'binlog',
      joinClauses(first, clause('MySQL now sends its binlog.', { hasSent: 'binlog' })),
      describeShortChain(mysql) ??
        'This second log takes the same chain. It is optional, and off in this Aurora.',
    );
  return caption(
    'chain',
    joinClauses(
      first,
      clause(`MySQL’s log is on ${count} of ${disks.length} disks.`, { logsWithWord: count }),
    ),
    describeShortChain(mysql) ??
      (count >= 2
        ? 'The standby only passes it on to its own disks. Aurora’s replicas share the writer’s storage.'
        : 'Aurora sends to all its copies at once. MySQL writes its disks one after another.'),
  );
}

/** Returns null while the write may yet be kept, or if it had nothing to change. */
function verdictOf(fate: WriteFate): string | null {
  if (isKept(fate)) return 'has';
  const isOpen = isUnsettled(fate) || fate.client === 'waiting' || fate.client === 'uncommitted';
  return isOpen ? null : 'does not have';
}

function describeSurvivors(name: string, fates: Record<Side, WriteFate>): string {
  const [aurora, mysql] = [verdictOf(fates.aurora), verdictOf(fates.mysql)];
  if (aurora) return `Aurora ${aurora} ${name}.${mysql ? ` MySQL ${mysql} it.` : ''}`;
  return mysql ? `MySQL ${mysql} ${name}.` : `Neither database has committed ${name}.`;
}

/** Says which database has the word after a crash or an error. */
function survivalCaption(facts: BothFacts, race: RaceMoment): BothCaption {
  const { aurora, mysql } = raceResults(facts, race);
  const fate = { aurora: aurora.fate, mysql: mysql.fate };
  const [onAurora, onMysql] = [aurora, mysql].map((each) => describeFate(each.fate).predicate);
  const { replayed } = facts.mysql;
  const hasRecovered = facts.recoveredUs > race.fromUs;
  return caption(
    'survival',
    clause(describeSurvivors(nameWrite(race.word), fate), { word: race.word, fate }),
    joinClauses(
      clause(
        onAurora === onMysql
          ? `On both, it ${onAurora}.`
          : `On Aurora, it ${onAurora}. On MySQL, it ${onMysql}.`,
      ),
      hasRecovered && race.mysql.verdict === 'no binlog'
        ? clause('MySQL had its redo, but not its binlog.', { isRolledBack: true })
        : [aurora, mysql].some((each) => each.fate.client === 'unknown') &&
            clause('Either result was possible.'),
      hasRecovered &&
        facts.hasTakenOver &&
        clause('The standby took over.', { hasTakenOver: true }),
      hasRecovered &&
        replayed !== null &&
        ![aurora, mysql].some(hasGoneWrong) &&
        clause(`MySQL replayed ${formatLog(replayed, facts.mysql)}.`, { replayed }),
    ),
  );
}

function pageCaption({ mysql, nowUs }: BothFacts, race: RaceMoment): BothCaption | null {
  const { hops, endUs, reply, replica } = race.mysql;
  if (replica) return null;
  // A flush can overlap the commit, which must still get its own caption.
  if (reply && nowUs <= justAfter(reply.atUs)) return null;
  const hasBegun = hops.some(({ block, fromUs }) => block === 'double-write' && fromUs <= nowUs);
  if (hasBegun && nowUs < (endUs ?? Infinity))
    return caption(
      'page',
      clause('MySQL now sends the whole page. Aurora never does.', { hasSent: 'double-write' }),
      clause('The commit did not wait for it, because the log is enough to rebuild the page.', {
        isConfirmed: { mysql: true },
      }),
    );
  if (Math.floor(nowUs) === race.aurora.pageUs)
    return caption(
      'own-page',
      clause('An Aurora storage node has made the page itself.', { hasCoalesced: true }),
      'It applied the redo to its old page. MySQL’s disks only store what they are sent.',
    );
  if (!hasBegun) return null;
  const count = disksInUse(mysql).filter(({ page }) => page?.value === race.word).length;
  return caption(
    'pages-stored',
    clause(`MySQL’s primary has written the page to ${spellNumber(count)} disks.`, {
      pagesWithWord: count,
    }),
    'Aurora’s nodes get only redo. They make the page when it is read, or in the background.',
  );
}

function committedCaption(facts: BothFacts, race: RaceMoment, waitedUs: Record<Side, Micros>) {
  const { aurora, mysql } = waitedUs;
  const binlog = race.mysql.hops.filter(({ block }) => block === 'binlog');
  const binlogUs = (binlog.at(-1)?.toUs ?? 0) - (binlog[0]?.fromUs ?? 0);
  return caption(
    'committed',
    clause(`MySQL committed in ${formatWait(mysql)}, and Aurora in ${formatWait(aurora)}.`, {
      waitedUs,
    }),
    facts.hasHadFailure && Math.max(aurora, mysql) > seconds(1)
      ? joinClauses(
          clause(`That includes an outage, with ${OUR_TIMEOUTS}.`),
          describeShortChain(facts.mysql),
        )
      : clause(
          `MySQL spent ${formatWait(binlogUs)} on its binlog, a second log for replication. This Aurora runs without one.`,
          { binlogUs },
        ),
  );
}

function raceCaption(facts: BothFacts, race: RaceMoment): BothCaption {
  const results = raceResults(facts, race);
  const [aurora, mysql] = [results.aurora.waitedUs, results.mysql.waitedUs];
  if (isWaiting(results.mysql)) return chainCaption(facts, race, results.aurora);
  if (mysql === undefined || hasGoneWrong(results.aurora)) return survivalCaption(facts, race);
  if (aurora === undefined)
    return caption(
      'mysql-first',
      clause('MySQL has committed. Aurora is still waiting.', {
        isConfirmed: { aurora: false, mysql: true },
      }),
      clause(`MySQL’s client waited ${formatWait(mysql)}.`, { waitedUs: { mysql } }),
    );
  if (facts.recoveredUs > race.fromUs + mysql) return survivalCaption(facts, race);
  return pageCaption(facts, race) ?? committedCaption(facts, race, { aurora, mysql });
}

function steadyCaption(mysql: MysqlModel): BothCaption {
  const canKillDisks = disksInUse(mysql).every(({ counterpart }) => counterpart);
  return caption(
    'steady',
    'Aurora writes its copies at once. MySQL writes a chain.',
    `Both get the same writes. Choose ${canKillDisks ? 'a machine' : 'an instance'} to kill it on both sides.`,
    false,
  );
}

/** Returns null if the race is not about the replicas, or if a crash of a writer matters more. */
function raceToReplicasCaption(facts: BothFacts, race: RaceMoment): BothCaption | null {
  const { replicas, nowUs, recoveredUs } = facts;
  if (!replicas || !race.mysql.replica || recoveredUs > race.fromUs) return null;
  const { aurora, mysql } = raceResults(facts, race);
  if (hasGoneWrong(aurora) || hasGoneWrong(mysql)) return null;
  if (mysqlStage(replicas.mysql) !== 'ready') return pairCaption(replicas);
  const hasCommitted = { aurora: !isWaiting(aurora), mysql: !isWaiting(mysql) };
  return replicaRaceCaption(replicas, race, hasCommitted, nowUs);
}

function unevenRaceCaption(facts: BothFacts): BothCaption | null {
  const why = describeUneven(facts);
  return why && caption('uneven', 'This race met a kill that hit different roles.', why);
}

function outageCaption(facts: BothFacts): BothCaption {
  const { replicas, mysql, race } = facts;
  const isOver = !mysql.isStopped && isAuroraReconnecting(facts);
  const result = isOver && (race ? raceCaption(facts, race) : resultCaption(facts));
  if (result) return result;
  const usual = stoppedCaption(facts, describeOtherReplica(facts));
  if (!replicas) return usual;
  return (
    aloneCaption(replicas) ??
    withDetail(usual, joinClauses(detailOf(usual), describeWithoutSource(replicas)))
  );
}

export function captionOf(facts: BothFacts): BothCaption {
  const { mysql, race, replicas } = facts;
  if (facts.isBehind) return caption('behind', clause('Simulating MySQL up to this moment…'), '');
  const phase = phaseCaption(facts);
  if (phase) return phase;
  if (mysql.isStopped || facts.isAuroraStopped) return outageCaption(facts);
  const { burst } = facts.failover;
  if (burst && facts.nowUs < burst.endUs) return crashBurstCaption(facts, burst);
  if (race)
    return (
      unevenRaceCaption(facts) ?? raceToReplicasCaption(facts, race) ?? raceCaption(facts, race)
    );
  if (replicas?.burst && areBothReady(replicas)) return burstCaption(replicas, replicas.burst);
  if (replicas?.isSubject) return withReplicaRepair(pairCaption(replicas), mysql);
  return calmCaption(facts);
}

/** Words the state in which the latest fault has left both systems, while both write. */
function calmCaption(facts: BothFacts): BothCaption {
  const { mysql, replicas } = facts;
  if (facts.isAuroraOnly)
    return caption('aurora-only', 'The latest fault has no counterpart on MySQL.', '', false);
  const slow = disksInUse(mysql).find(({ condition }) => condition === 'slow');
  if (slow)
    return caption(
      'slow',
      clause(`Every commit of MySQL waits for slow disk ${slow.names.at(-1)}.`, {
        slow: [slow.id],
      }),
      'Its chain has no way around a disk.',
      false,
    );
  return (
    newStandbyCaption(facts) ??
    resultCaption(facts) ??
    aftermathCaption(facts) ??
    (replicas ? withReplicaRepair(pairCaption(replicas), mysql) : steadyCaption(mysql))
  );
}
