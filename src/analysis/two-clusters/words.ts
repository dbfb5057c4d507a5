/** Words both databases' results. A sentence depends on the moment, and not on how it was reached. */

import { type Micros, seconds } from '../../sim/engine/time.ts';
import { OUR_TIMEOUTS } from '../../text/caveat-wordings.ts';
import { formatCount, spellNumber } from '../../text/format.ts';
import type { Note } from '../cluster-model/model.ts';
import type { WriteLifecycle } from '../requests/write/write-lifecycle.ts';
import { finalFate } from '../requests/write/write-outcome.ts';
import { isKept } from '../writes/write-fate.ts';
import { type BothCaption, caption, disksInUse, formatWait, nameWrite } from './caption.ts';
import type { MysqlModel, Side } from './model.ts';
import {
  aftermathCaption,
  type OutageFacts,
  stoppedCaption,
  withReplicaRepair,
} from './outage-words.ts';
import { justAfter, type WordRace } from './race.ts';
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

export interface RaceMoment extends WordRace {
  /** Aurora's write as of the playhead. */
  readonly write: WriteLifecycle;
}

export interface BothFacts extends OutageFacts {
  readonly nowUs: Micros;
  /** True while MySQL's simulation has yet to reach the playhead. */
  readonly isBehind: boolean;
  /** True if every write of the workload, which both sides get, ends in an error. */
  readonly isWorkloadFailing?: boolean;
  /** True if the latest action was a fault without a counterpart. */
  readonly isAuroraOnly: boolean;
  /** When MySQL's latest recovery ended, or -1. */
  readonly recoveredUs: Micros;
  readonly race: RaceMoment | null;
  /** Set once a replica has been added on both sides. */
  readonly replicas?: ReplicaFacts | null;
}

/** How long the client waited for its commit, or why it has none. */
type Answer = Micros | 'waiting' | 'unconfirmed';

function answersOf(
  { write, mysql: { reply }, fromUs }: RaceMoment,
  nowUs: Micros,
): Record<Side, Answer> {
  const answered = write.stages[4];
  const aurora = answered ? answered.timeUs - fromUs : write.reply ? 'unconfirmed' : 'waiting';
  if (!reply || reply.atUs > nowUs) return { aurora, mysql: 'waiting' };
  return { aurora, mysql: reply.isCommitted ? reply.atUs - fromUs : 'unconfirmed' };
}

function resultNote(isStopped: boolean, isFailing: boolean, answer?: Answer): Note {
  if (isStopped) return { wordings: ['writes have stopped', 'stopped'], tone: 'fail' };
  if (answer === undefined && isFailing) return { wordings: ['writes fail', 'fail'], tone: 'fail' };
  if (answer === undefined) return { wordings: ['writes continue', 'writes'], tone: 'ack' };
  if (answer === 'waiting') return { wordings: ['not yet committed', 'waiting'], tone: 'redo' };
  if (answer === 'unconfirmed')
    return { wordings: ['no commit confirmed', 'unconfirmed'], tone: 'warn' };
  return { wordings: [`committed in ${formatWait(answer)}`, formatWait(answer)], tone: 'ack' };
}

function writeResults({
  race,
  nowUs,
  mysql,
  isAuroraStopped,
  isWorkloadFailing = false,
  isBehind,
}: BothFacts): Record<Side, Note> {
  const answers = race && answersOf(race, nowUs);
  const aurora = resultNote(isAuroraStopped, isWorkloadFailing, answers?.aurora);
  return {
    aurora:
      mysql.replayed !== null && !race && aurora.tone === 'ack'
        ? { ...aurora, wordings: ['writes continue, nothing to replay', ...aurora.wordings] }
        : aurora,
    mysql: isBehind
      ? { wordings: ['simulating…'], tone: 'plain' }
      : resultNote(mysql.isStopped, isWorkloadFailing, answers?.mysql),
  };
}

/** If the caption is about the replicas, so is each heading, unless its side has yet to commit. */
export function resultsOf(facts: BothFacts, isAboutReplicas: boolean): Record<Side, Note> {
  const { replicas, race, nowUs } = facts;
  const usual = writeResults(facts);
  if (!replicas || !isAboutReplicas) return usual;
  const { answers, isAlone } = replicas;
  if (!answers) return replicas.burst && areBothReady(replicas) ? usual : pairResults(replicas);
  const waits = race && !isAlone && answersOf(race, nowUs);
  const noteOf = (side: Side) =>
    waits && waits[side] === 'waiting' ? usual[side] : answerNote(answers[side]);
  return { aurora: noteOf('aurora'), mysql: noteOf('mysql') };
}

const describeShortChain = ({ zones, primaryAz }: MysqlModel): string | null =>
  zones.some(({ isStale }) => isStale)
    ? `MySQL now has no standby, so its chain ends in zone ${primaryAz}.`
    : null;

function chainCaption({ mysql, nowUs }: BothFacts, race: RaceMoment, aurora: Answer): BothCaption {
  const hop = race.mysql.hops.findLast(
    ({ fromUs, block }) => fromUs <= nowUs && ['redo', 'binlog'].includes(block),
  );
  const disks = disksInUse(mysql);
  const count = disks.filter(({ record }) => record?.value === race.word).length;
  if (aurora === 'waiting' && count === 0)
    return caption(
      'sent',
      `Both databases get ${nameWrite(race.word)}.`,
      'To commit, each must have the row’s page in memory, change it, and make its log durable.',
    );
  const first = typeof aurora === 'number' ? 'Aurora has committed. ' : '';
  if (hop?.block === 'binlog')
    return caption(
      'binlog',
      `${first}MySQL now sends its binlog.`,
      describeShortChain(mysql) ??
        'This second log takes the same chain. It is optional, and off in this Aurora.',
    );
  return caption(
    'chain',
    `${first}MySQL’s log is on ${count} of ${disks.length} disks.`,
    describeShortChain(mysql) ??
      (count >= 2
        ? 'The standby only passes it on to its own disks. Aurora’s replicas share the writer’s storage.'
        : 'Aurora sends to all its copies at once. MySQL writes its disks one after another.'),
  );
}

/** Returns null if the word's fate is still open, or lies beyond the look-ahead. */
function hasAuroraKept({ write, aurora }: RaceMoment, nowUs: Micros): boolean | null {
  // `write` ends at the client's reply, so only the look-ahead includes a recovery.
  const settled = nowUs >= (aurora.outcomeUs ?? Infinity) ? aurora.write : null;
  const fate = finalFate(settled ?? write);
  return fate ? isKept(fate) : write.isConfirmed || null;
}

/** Says which database has the word after a crash. */
function survivalCaption(
  { mysql, nowUs, hasTakenOver, recoveredUs }: BothFacts,
  race: RaceMoment,
): BothCaption {
  const { word } = race;
  const disk = mysql.zones.find(({ az }) => az === mysql.primaryAz)?.disks[0];
  const isOnMysql = (disk?.record ?? disk?.page)?.value === word;
  const isOnAurora = hasAuroraKept(race, nowUs);
  const verb = (has: boolean) => (has ? 'has' : 'does not have');
  const answers = answersOf(race, nowUs);
  const [only, other] = [
    answers.aurora === 'unconfirmed' && 'Aurora',
    answers.mysql === 'unconfirmed' && 'MySQL',
  ].filter(Boolean);
  const client = other ? 'Neither client got a' : `${only}’s client got no`;
  const takeover = hasTakenOver && recoveredUs > race.fromUs ? 'The standby took over. ' : '';
  return caption(
    'survival',
    isOnAurora !== null
      ? `Aurora ${verb(isOnAurora)} ${nameWrite(word)}. MySQL ${verb(isOnMysql)} it.`
      : `MySQL ${verb(isOnMysql)} ${nameWrite(word)}.`,
    only
      ? `${takeover}${client} confirmation, so either result was possible.`
      : `${takeover}Both had committed it. MySQL replayed ${formatCount(mysql.replayed ?? 0, 'redo record')}.`,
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
      'MySQL now sends the whole page. Aurora never does.',
      'The commit did not wait for it, because the log is enough to rebuild the page.',
    );
  if (Math.floor(nowUs) === race.aurora.pageUs)
    return caption(
      'own-page',
      'An Aurora storage node has made the page itself.',
      'It applied the redo to its old page. MySQL’s disks only store what they are sent.',
    );
  if (!hasBegun) return null;
  const count = disksInUse(mysql).filter(({ page }) => page?.value === race.word).length;
  return caption(
    'pages-stored',
    `MySQL’s primary has written the page to ${spellNumber(count)} disks.`,
    'Aurora’s nodes get only redo. They make the page when it is read, or in the background.',
  );
}

function raceCaption(facts: BothFacts, race: RaceMoment): BothCaption {
  const { aurora, mysql } = answersOf(race, facts.nowUs);
  if (mysql === 'waiting') return chainCaption(facts, race, aurora);
  if (aurora === 'unconfirmed' || mysql === 'unconfirmed') return survivalCaption(facts, race);
  if (aurora === 'waiting')
    return caption(
      'mysql-first',
      'MySQL has committed. Aurora is still waiting.',
      `MySQL’s client waited ${formatWait(mysql)}.`,
    );
  if (facts.recoveredUs > race.fromUs + mysql) return survivalCaption(facts, race);
  const binlog = race.mysql.hops.filter(({ block }) => block === 'binlog');
  const isHeldUp = Math.max(aurora, mysql) > seconds(1);
  const binlogUs = (binlog.at(-1)?.toUs ?? 0) - (binlog[0]?.fromUs ?? 0);
  return (
    pageCaption(facts, race) ??
    caption(
      'committed',
      `MySQL committed in ${formatWait(mysql)}, and Aurora in ${formatWait(aurora)}.`,
      isHeldUp
        ? `That includes an outage, with ${OUR_TIMEOUTS}. ${describeShortChain(facts.mysql) ?? ''}`.trim()
        : `MySQL spent ${formatWait(binlogUs)} on its binlog, a second log for replication. This Aurora runs without one.`,
    )
  );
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
function raceToReplicasCaption(
  { replicas, nowUs, recoveredUs }: BothFacts,
  race: RaceMoment,
): BothCaption | null {
  if (!replicas || !race.mysql.replica || recoveredUs > race.fromUs) return null;
  const { aurora, mysql } = answersOf(race, nowUs);
  if (aurora === 'unconfirmed' || mysql === 'unconfirmed') return null;
  if (mysqlStage(replicas.mysql) !== 'ready') return pairCaption(replicas);
  const hasCommitted = { aurora: aurora !== 'waiting', mysql: mysql !== 'waiting' };
  return replicaRaceCaption(replicas, race, hasCommitted, nowUs);
}

const unevenRaceCaption = ({ unevenOutage }: BothFacts): BothCaption | null =>
  unevenOutage
    ? caption('uneven', 'This race met a kill that hit different roles.', unevenOutage)
    : null;

function outageCaption(facts: BothFacts): BothCaption {
  const { replicas } = facts;
  const usual = stoppedCaption(facts);
  if (!replicas) return usual;
  return (
    aloneCaption(replicas) ?? {
      ...usual,
      detail: `${usual.detail} ${describeWithoutSource(replicas)}`.trim(),
    }
  );
}

export function captionOf(facts: BothFacts): BothCaption {
  const { mysql, race, replicas } = facts;
  if (facts.isBehind) return caption('behind', 'Simulating MySQL up to this moment…', '');
  if (mysql.isStopped || facts.isAuroraStopped) return outageCaption(facts);
  if (race)
    return (
      unevenRaceCaption(facts) ?? raceToReplicasCaption(facts, race) ?? raceCaption(facts, race)
    );
  if (replicas?.burst && areBothReady(replicas)) return burstCaption(replicas, replicas.burst);
  if (replicas?.isSubject) return withReplicaRepair(pairCaption(replicas), mysql);
  if (facts.isAuroraOnly)
    return caption('aurora-only', 'The latest fault has no counterpart on MySQL.', '', false);
  const slow = disksInUse(mysql).find(({ condition }) => condition === 'slow');
  if (slow)
    return caption(
      'slow',
      `Every commit of MySQL waits for slow disk ${slow.names.at(-1)}.`,
      'Its chain has no way around a disk.',
      false,
    );
  return (
    aftermathCaption(facts) ??
    (replicas ? withReplicaRepair(pairCaption(replicas), mysql) : steadyCaption(mysql))
  );
}
