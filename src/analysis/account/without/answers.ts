/** Compares the answers to the user's own SQL. */
import { deepEqual } from '../../../base/json-values.ts';
import { formatCount } from '../../../text/format.ts';
import type { Account, AccountEntry } from '../account.ts';
import type { SqlResult } from '../cluster/console-session.ts';
import type { Comparison } from './finding.ts';

/** Returns “the UPDATE” if the run has only one, and otherwise the action's number. */
export function shortNameOf({ keywords = [], action }: AccountEntry, { entries }: Account): string {
  const [keyword] = keywords;
  const uses = entries.flatMap((each) => each.keywords ?? []).filter((each) => each === keyword);
  return keywords.length === 1 && uses.length === 1 ? `the ${keyword}` : `action ${action?.number}`;
}

const isSameKind = (now: SqlResult | null, before: SqlResult | null): boolean =>
  now?.outcome === before?.outcome &&
  (now?.outcome !== 'rows' || now.rows.length === before?.rows.length);

function describeAnswer(answer: SqlResult | null): readonly [present: string, past: string] {
  if (!answer) return ['has no answer yet', 'had no answer yet'];
  const rows = formatCount(answer.rows.length, 'row');
  const phrases = {
    committed: ['commits', 'committed'],
    open: ['leaves a transaction open', 'left a transaction open'],
    rows: [`returns ${rows}`, `returned ${rows}`],
    done: ['commits nothing', 'committed nothing'],
    error: ['ends with an error', 'ended with an error'],
    unknown: ['has an unknown outcome', 'had an unknown outcome'],
  } as const;
  return phrases[answer.outcome];
}

export const compareAnswers: Comparison = (account, original) => {
  const answers = new Map(original.entries.map(({ key, answer }) => [key, answer]));
  for (const entry of account.entries) {
    const [now, before] = [entry.answer, answers.get(entry.key)];
    if (now === undefined || before === undefined) continue;
    const [[does], [, did]] = [describeAnswer(now), describeAnswer(before)];
    if (isSameKind(now, before) && deepEqual(now?.rows, before?.rows)) continue;
    const name = shortNameOf(entry, account);
    const [clause, evidence] = isSameKind(now, before)
      ? [`${name} returns different values`, `it ${does} either way`]
      : [`${name} ${does}`, `with it, ${name} ${did}`];
    return { id: 'answer', clause, evidence };
  }
  return null;
};
