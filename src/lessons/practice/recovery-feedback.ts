/** Explains which transactions survive a recovery, and judges the reader's selection. */

import { hasLiveRecord } from '../../sim/aurora/view/record-state.ts';
import type { SegmentView } from '../../sim/aurora/view/view.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import { formatList, plural } from '../../text/format.ts';
import { type Caption, formatAnswer, includesChoice } from './problem.ts';

interface Transaction {
  readonly name: string;
  /** The LSN of its commit record. */
  readonly last: Lsn;
  readonly survives: boolean;
}

export interface RecoveryCase {
  /** In LSN order. */
  readonly txns: readonly Transaction[];
  readonly replies: readonly SegmentView[];
  /** The VDL that recovery computed. */
  readonly vdl: Lsn;
  /** The highest VDL that the old writer can have had, whatever the silent segments hold. */
  readonly maxOldVdl: Lsn;
}

const namesOf = (txns: readonly Transaction[]): readonly string[] => txns.map(({ name }) => name);

export const survivorsOf = ({ txns }: RecoveryCase): readonly string[] =>
  namesOf(txns.filter(({ survives }) => survives));

export const highestReplyOf = ({ replies }: RecoveryCase): SegmentView =>
  replies.reduce((a, b) => (b.scl > a.scl ? b : a));

/** Returns the survivors that no client can have seen commit, so that dropping them is safe too. */
const optionalOf = ({ txns, maxOldVdl }: RecoveryCase): readonly Transaction[] =>
  txns.filter(({ survives, last }) => survives && last > maxOldVdl);

/** Returns the answers that cut the log earlier than recovery does, but lose no commit. */
export const safeShorterAnswers = (problem: RecoveryCase): readonly string[] =>
  optionalOf(problem).map((cut) =>
    formatAnswer(namesOf(problem.txns.filter(({ last }) => last < cut.last))),
  );

function describeOutcome(problem: RecoveryCase): string {
  const survivors = survivorsOf(problem);
  return `${formatList(survivors) || 'none'} ${plural(Math.max(survivors.length, 1), 'survives', 'survive')}`;
}

export function explainRecovery(problem: RecoveryCase): string {
  const { scl, host } = highestReplyOf(problem);
  return `The highest SCL among the replies is ${scl}, on ${host}. Recovery keeps the log up to ${problem.vdl}, so ${describeOutcome(problem)}.`;
}

function describeOptional(problem: RecoveryCase): string {
  const names = namesOf(optionalOf(problem));
  return names.length === 0
    ? ''
    : ` Dropping ${formatList(names)} is safe too: four SCLs cannot cover ${plural(names.length, 'it', 'them')}.`;
}

/** Only the highest SCL decides, so no sentence may suggest that the number of copies does. */
function nameMistake({ name, last, survives }: Transaction, replies: readonly SegmentView[]) {
  if (survives) return `You dropped ${name}, but the highest SCL covers its commit record.`;
  return replies.some((each) => hasLiveRecord(each, last))
    ? `You kept ${name}, but it lies beyond a gap in every reply.`
    : `You kept ${name}, but no reply’s SCL reaches its commit record.`;
}

export function judgeSurvivors(problem: RecoveryCase, answer: string): Caption {
  const detail = explainRecovery(problem) + describeOptional(problem);
  const differing = problem.txns.filter(
    ({ name, survives }) => includesChoice(answer, name) !== survives,
  );
  const [first] = differing;
  if (!first) return { headline: `Right: ${describeOutcome(problem)}.`, detail };
  if (safeShorterAnswers(problem).includes(answer))
    return {
      headline: `Right under another safe rule, but this one also keeps ${formatList(namesOf(differing))}.`,
      detail,
    };
  const optional = optionalOf(problem);
  const mistaken = differing.find((txn) => !optional.includes(txn)) ?? first;
  return { headline: nameMistake(mistaken, problem.replies), detail };
}
