/** Words the two replicas outside a race: their start, their faults, and the loss of zones A and B. */

import { BURST_US } from '../../../../scenario/compare/burst.ts';
import { seconds } from '../../../../sim/engine/time.ts';
import { copyDurationUs } from '../../../../sim/mysql/replica/copy.ts';
import { actorsInZone, ZONES } from '../../../../sim/mysql/topology.ts';
import { formatCount, formatNumber } from '../../../../text/format.ts';
import { formatSpan } from '../../../../text/time.ts';
import { quoteRowValue } from '../../../../text/word.ts';
import type { Note } from '../../../cluster/model.ts';
import { type BothCaption, caption, nameWrite } from '../caption.ts';
import { type BothClause, clause, joinClauses } from '../claim.ts';
import type { ReplicaAnswer, Side } from '../model.ts';
import { hasCopy, type MysqlStage, mysqlStage, type ReplicaPair } from '../replica-pair.ts';
import type { Burst } from './bursts.ts';
import type { ReplicaFacts } from './facts.ts';

const GIGABYTE = 1e9;
const TERABYTE = 1e12;

const formatSize = (bytes: number): string => `${formatNumber(bytes / GIGABYTE)}\u00a0GB`;
const formatMinutes = (us: number): string => `${Math.round(us / seconds(60))}\u00a0minutes`;

type Sentences = readonly [headline: string, detail: string];

const describeQueue = (count: number): string =>
  count === 1 ? 'One write waits its turn.' : `${formatNumber(count)} writes wait their turn.`;

export const describeStaleness = (
  { lacksCommits }: ReplicaFacts,
  subject: string,
): BothClause | null =>
  lacksCommits
    ? clause(`${subject} lacks confirmed commits, so its answers may be old.`, { lacksCommits })
    : null;

function copyingCaption({ id, aurora, mysql }: ReplicaPair): Sentences {
  const size = formatSize(mysql.totalBytes);
  const time = `That takes a calculated ${formatSpan(copyDurationUs(mysql.totalBytes))}, and 1\u00a0TB would take ${formatMinutes(copyDurationUs(TERABYTE))}.`;
  if (mysql.isRecopy)
    return [
      'MySQL’s replica is copying the database anew.',
      `It lost both disks, so it needs all ${size} again, and answers no reads until then. ${time}`,
    ];
  return aurora === 'open'
    ? [
        'Aurora’s new replica is ready. MySQL’s is still copying the database.',
        `${id} reads the storage that is already there. MySQL’s needs all ${size} on its own disk. ${time}`,
      ]
    : [
        'MySQL’s new replica is copying the database.',
        `It needs all ${size} on its own disk. ${time}`,
      ];
}

function startingCaption({ id, aurora, mysql }: ReplicaPair): Sentences {
  if (hasCopy(mysql) || mysql.isRecopy)
    return [
      aurora === 'starting'
        ? `${id} and MySQL’s replica are restarting.`
        : 'MySQL’s replica is restarting.',
      hasCopy(mysql)
        ? 'MySQL’s keeps its copy of the database, but must apply the writes that it has missed.'
        : 'MySQL’s lost both disks, so it must copy the database anew.',
    ];
  return [
    aurora === 'starting'
      ? 'A new replica is starting on each side.'
      : 'MySQL’s new replica is starting.',
    `Both machines start equally fast, by our setting. Then ${id} can use Aurora’s storage, but MySQL’s has an empty disk.`,
  ];
}

function readyCaption({ id, aurora, mysql }: ReplicaPair): Sentences {
  if (aurora === 'promoted')
    return [
      `${id} is now Aurora’s writer.`,
      'This MySQL fails over only to its standby, so its replica stays read-only.',
    ];
  if (aurora !== 'open') return [`MySQL’s replica is open, and ${id} is not.`, ''];
  return [
    'Both replicas are ready. Which gets a write first?',
    `${id} copied nothing. MySQL’s copied ${formatSize(mysql.totalBytes)}, and now repeats every write on its own disk, so its answers may be old. A burst of writes before your word can make it fall behind.`,
  ];
}

function blockedCaption({ id, aurora, mysql }: ReplicaPair, queue: string): Sentences {
  const other = aurora === 'open' ? ` ${id} writes no disk, and stays open.` : '';
  return [
    `MySQL’s replica cannot write, because ${mysql.hasLostDisks ? 'both of its disks are' : 'one of its disks is'} down.`,
    `${mysql.hasLostDisks ? '' : 'The replica needs both its disk and the mirror.'}${queue}${other}`.trim(),
  ];
}

function describeStage(pair: ReplicaPair, stage: MysqlStage): Sentences {
  const { id, aurora, mysql } = pair;
  const queue = mysql.waiting.length > 0 ? ` ${describeQueue(mysql.waiting.length)}` : '';
  switch (stage) {
    case 'starting':
      return startingCaption(pair);
    case 'copying':
      return copyingCaption(pair);
    case 'catching up':
      return [
        mysql.state === 'recovering'
          ? 'MySQL’s replica replays its redo log, and then catches up.'
          : 'MySQL’s replica is catching up.',
        `It must repeat every write that its disk lacks. They come from the binlog, the primary’s log of changed rows.${queue}`,
      ];
    case 'ready':
      return readyCaption(pair);
    case 'down':
      return [
        aurora === 'down'
          ? `${id} and MySQL’s replica are down, and writes continue.`
          : 'MySQL’s replica is down, and writes continue.',
        `No commit waits for a replica. After a restart, MySQL’s must ${hasCopy(mysql) ? 'apply the writes that it has missed' : 'still copy the database'}.`,
      ];
    case 'blocked':
      return blockedCaption(pair, queue);
    case 'failed':
      return ['An error has stopped MySQL’s replica from applying writes.', mysql.problem ?? ''];
  }
}

export function pairCaption(facts: ReplicaFacts): BothCaption {
  const stage = mysqlStage(facts.mysql);
  const id = `replica-${stage.replace(' ', '-')}`;
  const [headline, detail] = describeStage(facts, stage);
  const countsQueue = stage === 'catching up' || stage === 'blocked';
  const claim = {
    auroraReplica: { id: facts.id, state: facts.aurora },
    mysqlReplica: stage,
    ...(countsQueue && { waitingWrites: facts.mysql.waiting.length }),
  };
  // A ready replica lacks each commit for a moment, so its caption says that at all times.
  const staleness = stage !== 'ready' && describeStaleness(facts, 'MySQL’s replica');
  const explanation = joinClauses(clause(detail), staleness);
  return caption(id, clause(headline, claim), explanation, facts.isSubject);
}

export const isAboutReplicas = ({ id }: BothCaption): boolean => id.startsWith('compare.replica-');

export function burstCaption({ mysql }: ReplicaPair, { perSecond, word }: Burst): BothCaption {
  const count = mysql.waiting.length;
  const next = word ? `, and then ${nameWrite(word.word)}` : '';
  return caption(
    'replica-burst',
    clause(
      `Both databases get ${formatCount(perSecond, 'write')} per second for ${formatSpan(BURST_US)}${next}.`,
      { burstPerSecond: perSecond },
    ),
    clause(
      `MySQL’s replica repeats each write on its own disk, so its answers may be old. ${count > 0 ? describeQueue(count) : 'No write is waiting.'}`,
      { waitingWrites: count },
    ),
  );
}

/** Returns a sentence about MySQL's replica, for the caption of an outage of its primary. */
export function describeWithoutSource(facts: ReplicaFacts): BothClause | null {
  const { mysql } = facts;
  if (mysql.source) return describeStaleness(facts, 'MySQL’s replica');
  const claim = { mysqlReplica: mysqlStage(mysql) };
  if (mysql.state === 'copying')
    return clause('MySQL’s replica cannot go on with its copy until a primary opens.', claim);
  return mysql.state === 'open'
    ? joinClauses(
        clause('MySQL’s replica stays open for reads, but gets no new writes.', claim),
        describeStaleness(facts, 'It'),
      )
    : null;
}

/** Returns null unless zones A and B are down, and MySQL's replica answers. */
export function aloneCaption(facts: ReplicaFacts): BothCaption | null {
  const { id, aurora, answers, isAlone } = facts;
  const value = answers?.mysql.value;
  if (!isAlone || !answers || value === undefined) return null;
  const own =
    describeStaleness(facts, 'MySQL’s replica') ??
    clause('MySQL’s replica has the whole database on its own disk.', { lacksCommits: false });
  if (answers.aurora.value !== undefined)
    return caption(
      'replica-alone',
      clause('Zones A and B are down, and both replicas still answer.', {
        down: ZONES.flatMap(actorsInZone),
        answers,
      }),
      joinClauses(
        clause('Neither system can write.', { isStopped: { aurora: true, mysql: true } }),
        own,
        clause(`${id} depends on storage that has lost two of its three zones.`),
      ),
    );
  const why =
    aurora === 'promoted'
      ? `Aurora restarts ${id} as its writer, whose recovery needs a read quorum. Zone C lacks one.`
      : `${id} gave no result.`;
  return caption(
    'replica-wins',
    clause(`MySQL’s replica still answers ${quoteRowValue(value)}. Aurora’s cannot answer.`, {
      answers,
    }),
    joinClauses(clause(why, { auroraReplica: { id, state: aurora } }), own),
  );
}

export function answerNote({ value, isStale }: ReplicaAnswer): Note {
  if (value === undefined)
    return { wordings: ['replica cannot answer', 'no answer'], tone: 'fail' };
  const read = `read ${quoteRowValue(value)}`;
  return { wordings: [`replica ${read}`, read], tone: isStale ? 'warn' : 'ack' };
}

const STAGE_TONES = {
  starting: 'plain',
  copying: 'redo',
  'catching up': 'redo',
  ready: 'ack',
  open: 'ack',
  promoted: 'plain',
  down: 'fail',
  blocked: 'fail',
  failed: 'fail',
} as const;

function stageNote(stage: keyof typeof STAGE_TONES): Note {
  const word = stage === 'open' ? 'ready' : stage;
  return { wordings: [`replica ${word}`, word], tone: STAGE_TONES[stage] };
}

export const pairResults = ({ aurora, mysql }: ReplicaPair): Record<Side, Note> => ({
  aurora: stageNote(aurora),
  mysql: stageNote(mysqlStage(mysql)),
});
