/** Words a race that goes on to the replicas. What a replica answers always comes from a real SELECT. */
import type { Micros } from '../../../sim/engine/time.ts';
import {
  capitalize,
  formatCount,
  formatNumber,
  spellCount,
  spellNumber,
} from '../../../text/format.ts';
import { formatSpan } from '../../../text/span.ts';
import { quoteRowValue } from '../../../text/word.ts';
import { type BothCaption, caption, nameWrite } from '../caption.ts';
import type { ReplicaAnswer, Side } from '../model.ts';
import type { WordRace } from '../race.ts';
import type { ReplicaFacts } from './facts.ts';

const NO_DISK = 'Aurora’s replica writes no disk.';

function describeAnswer({ value, isStale }: ReplicaAnswer): string {
  if (value === undefined) return 'cannot answer';
  return `${isStale ? 'still answers' : 'answers'} ${quoteRowValue(value)}`;
}

/** The rate at which a queue forms belongs to the simulated machine, so it never stands without its cause. */
function describeCause({ burst, pace, mysql }: ReplicaFacts, race: WordRace): string {
  const appliers = burst?.appliers ?? mysql.appliers;
  const subject = spellCount(appliers, 'applier');
  if (!burst || !pace) {
    const kept = burst
      ? `No queue built up: ${subject} kept up with ${formatCount(burst.perSecond, 'write')} per second. `
      : '';
    return `${kept}This write took ${formatSpan(race.mysql.replica?.applied?.tookUs ?? 0)} on our simulated disk. ${NO_DISK}`;
  }
  const rate = formatNumber(Number(pace.perSecond.toPrecision(2)));
  const kept = pace.perSecond > burst.perSecond ? `${capitalize(subject)} kept up. ` : '';
  return `${kept}Our simulated disk, not MySQL, sets the limit: ${formatSpan(pace.commitUs)} per commit, ${spellNumber(appliers)} at a time, makes about ${rate} writes per second. ${NO_DISK}`;
}

/** Returns the number of writes that MySQL's replica has received and must apply before the word. */
function countAhead({ mysql }: ReplicaFacts, race: WordRace): number {
  const own = race.mysql.replica?.lsn ?? Infinity;
  return [...mysql.applying, ...mysql.waiting].filter(({ lsn }) => lsn < own).length;
}

function staleCaption(id: string, word: string, answer: ReplicaAnswer): BothCaption {
  const lacksWord = answer.isStale || answer.value === undefined;
  return caption(
    'replica-aurora-committed',
    `Aurora has committed ${word}, ${lacksWord ? 'but' : 'and'} its replica ${describeAnswer(answer)}.`,
    lacksWord
      ? `Aurora’s replicas lag too. The writer does not wait for ${id}, which has yet to learn of the commit.`
      : `The commit reached ${id} before this SELECT did. The writer does not wait for that, so the answer could have been stale.`,
  );
}

function sentCaption(word: string, ahead: number): BothCaption {
  const queue =
    ahead > 0 ? ` MySQL’s replica has ${formatCount(ahead, 'earlier write')} left to apply.` : '';
  return caption(
    'replica-sent',
    `Both databases get ${word}.`,
    `At each step, a SELECT on each replica shows whether it has arrived.${queue}`,
  );
}

function queuedCaption({ aurora, mysql }: Record<Side, ReplicaAnswer>, ahead: number): BothCaption {
  const queue =
    ahead > 0
      ? `must repeat it after ${formatCount(ahead, 'earlier write')}`
      : 'shows it only once it is on its own disk';
  return caption(
    'replica-mysql-committed',
    `Aurora’s replica ${describeAnswer(aurora)}. MySQL’s ${describeAnswer(mysql)}.`,
    `MySQL has committed too. Its replica gets the write in the binlog, a log of changed rows, and ${queue}.`,
  );
}

/** Returns null if the replicas have not been asked. */
export function replicaRaceCaption(
  facts: ReplicaFacts,
  race: WordRace,
  hasCommitted: Record<Side, boolean>,
  nowUs: Micros,
): BothCaption | null {
  const { id, answers } = facts;
  if (!answers) return null;
  const word = nameWrite(race.word);
  const [auroraLag, mysqlLag] = [race.aurora.onReplica, race.mysql.replica?.applied].map((each) =>
    each && each.atUs <= nowUs ? formatSpan(each.lagUs) : null,
  );
  if (mysqlLag && hasCommitted.mysql)
    return caption(
      'replica-result',
      `MySQL’s replica had ${word} ${mysqlLag} after the commit${auroraLag ? `, and Aurora’s after ${auroraLag}` : ''}.`,
      describeCause(facts, race),
    );
  if (hasCommitted.mysql) return queuedCaption(answers, countAhead(facts, race));
  if (!hasCommitted.aurora) return sentCaption(word, countAhead(facts, race));
  if (!auroraLag) return staleCaption(id, word, answers.aurora);
  return caption(
    'replica-aurora-has',
    `Aurora’s replica ${describeAnswer(answers.aurora)}, ${auroraLag} after the commit.`,
    `${id} has no queue, because it writes no disk. It only updates the pages in its cache. MySQL has yet to commit.`,
  );
}
