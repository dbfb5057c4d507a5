/** Words a race that goes on to the replicas. What a replica answers always comes from a real SELECT. */

import type { Micros } from '../../../../sim/engine/time.ts';
import {
  capitalize,
  formatCount,
  formatNumber,
  spellCount,
  spellNumber,
} from '../../../../text/format.ts';
import { formatSpan } from '../../../../text/time.ts';
import { quoteRowValue } from '../../../../text/word.ts';
import type { RowValue } from '../../../requests/row/row-value.ts';
import { type BothCaption, caption, describeSent, nameWrite } from '../caption.ts';
import { type BothClause, clause } from '../claim.ts';
import type { ReplicaAnswer, Side } from '../model.ts';
import type { WordRace } from '../race.ts';
import type { RaceMoment } from '../race-results.ts';
import type { ReplicaFacts } from './facts.ts';

const NO_DISK = 'Aurora’s replica writes no disk.';

function describeAnswer({ value, isStale }: ReplicaAnswer): string {
  if (value === undefined) return 'cannot answer';
  return `${isStale ? 'still answers' : 'answers'} ${quoteRowValue(value)}`;
}

/** The rate at which a queue forms belongs to the simulated machine, so it never stands without its cause. */
function describeCause({ burst, pace, mysql }: ReplicaFacts, race: WordRace): BothClause {
  const appliers = burst?.appliers ?? mysql.appliers;
  const subject = spellCount(appliers, 'applier');
  if (!burst || !pace) {
    const kept = burst
      ? `No queue built up: ${subject} kept up with ${formatCount(burst.perSecond, 'write')} per second. `
      : '';
    const applyUs = race.mysql.replica?.applied?.tookUs ?? 0;
    return clause(
      `${kept}This write took ${formatSpan(applyUs)} on our simulated disk. ${NO_DISK}`,
      { applyUs, ...(burst && { burstPerSecond: burst.perSecond }) },
    );
  }
  const rate = formatNumber(Number(pace.perSecond.toPrecision(2)));
  const kept = pace.perSecond > burst.perSecond ? `${capitalize(subject)} kept up. ` : '';
  return clause(
    `${kept}Our simulated disk, not MySQL, sets the limit: ${formatSpan(pace.commitUs)} per commit, ${spellNumber(appliers)} at a time, makes about ${rate} writes per second. ${NO_DISK}`,
    { pace: { ...pace, appliers }, burstPerSecond: burst.perSecond },
  );
}

/** Returns the number of writes that MySQL's replica has received and must apply before the word. */
function countAhead({ mysql }: ReplicaFacts, race: WordRace): number {
  const own = race.mysql.replica?.lsn ?? Infinity;
  return [...mysql.applying, ...mysql.waiting].filter(({ lsn }) => lsn < own).length;
}

function staleCaption(id: string, word: RowValue, answer: ReplicaAnswer): BothCaption {
  const lacksWord = answer.isStale || answer.value === undefined;
  return caption(
    'replica-aurora-committed',
    clause(
      `Aurora has committed ${nameWrite(word)}, ${lacksWord ? 'but' : 'and'} its replica ${describeAnswer(answer)}.`,
      { word, isConfirmed: { aurora: true }, answers: { aurora: answer } },
    ),
    lacksWord
      ? `Aurora’s replicas lag too. The writer does not wait for ${id}, which has yet to learn of the commit.`
      : `The commit reached ${id} before this SELECT did. The writer does not wait for that, so the answer could have been stale.`,
  );
}

function sentCaption(race: RaceMoment, ahead: number): BothCaption {
  const queue =
    ahead > 0 ? ` MySQL’s replica has ${formatCount(ahead, 'earlier write')} left to apply.` : '';
  return caption(
    'replica-sent',
    describeSent(race),
    clause(`At each step, a SELECT on each replica shows whether it has arrived.${queue}`, {
      writesAhead: ahead,
    }),
  );
}

function queuedCaption({ aurora, mysql }: Record<Side, ReplicaAnswer>, ahead: number): BothCaption {
  const queue =
    ahead > 0
      ? `must repeat it after ${formatCount(ahead, 'earlier write')}`
      : 'shows it only once it is on its own disk';
  return caption(
    'replica-mysql-committed',
    clause(`Aurora’s replica ${describeAnswer(aurora)}. MySQL’s ${describeAnswer(mysql)}.`, {
      answers: { aurora, mysql },
    }),
    clause(
      `MySQL has committed too. Its replica gets the write in the binlog, a log of changed rows, and ${queue}.`,
      { isConfirmed: { mysql: true }, writesAhead: ahead },
    ),
  );
}

/** Returns null if the replicas have not been asked. */
export function replicaRaceCaption(
  facts: ReplicaFacts,
  race: RaceMoment,
  hasCommitted: Record<Side, boolean>,
  nowUs: Micros,
): BothCaption | null {
  const { id, answers } = facts;
  if (!answers) return null;
  const { word } = race;
  const [aurora, mysql] = [race.aurora.onReplica, race.mysql.replica?.applied].map((each) =>
    each && each.atUs <= nowUs ? each.lagUs : undefined,
  );
  if (mysql !== undefined && hasCommitted.mysql)
    return caption(
      'replica-result',
      clause(
        `MySQL’s replica had ${nameWrite(word)} ${formatSpan(mysql)} after the commit${aurora === undefined ? '' : `, and Aurora’s after ${formatSpan(aurora)}`}.`,
        { word, lagUs: { aurora, mysql } },
      ),
      describeCause(facts, race),
    );
  if (hasCommitted.mysql) return queuedCaption(answers, countAhead(facts, race));
  if (!hasCommitted.aurora) return sentCaption(race, countAhead(facts, race));
  if (aurora === undefined) return staleCaption(id, word, answers.aurora);
  return caption(
    'replica-aurora-has',
    clause(
      `Aurora’s replica ${describeAnswer(answers.aurora)}, ${formatSpan(aurora)} after the commit.`,
      { answers: { aurora: answers.aurora }, lagUs: { aurora } },
    ),
    clause(
      `${id} has no queue, because it writes no disk. It only updates the pages in its cache. MySQL has yet to commit.`,
      { isConfirmed: { mysql: false } },
    ),
  );
}
