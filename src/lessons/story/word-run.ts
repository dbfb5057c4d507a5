/** The runs of the story and its depth, which all write the reader's word to the same row. */

import { wordOfAct } from '../../scenario/acts/written-words.ts';
import type { Run } from '../../scenario/run.ts';
import type { Act, Intervention } from '../../sim/aurora/intervention.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { cleanWord, DEFAULT_WORD } from '../../text/word.ts';
import type { QuestionMoment } from '../kit/question.ts';
import { sixCopiesRun } from '../kit/six-copies-run.ts';

export const ORDER_ID = 2_000;
const INITIAL_ITEM = 'book';
/** Every instance then has the row's page, so a write needs no page read. */
export const WHOLE_CACHE_PAGES = 40;

export const actAt = (timeUs: Micros, act: Act): Intervention => ({ at: { timeUs, n: 0 }, act });

/** Creates a run that is idle unless `change` sets a workload, which then leaves the row alone. */
export function createWordRun(
  change: Parameters<typeof sixCopiesRun>[0],
  interventions: readonly Intervention[] = [],
  seed = 114,
): Run {
  const reserve = actAt(0, { op: 'reserve-row', id: ORDER_ID });
  return sixCopiesRun({ workload: { on: false }, ...change }, seed, [reserve, ...interventions]);
}

/** True if the act is a statement of this kind on the reader's row. */
export function isOrderAct(act: Act, kind: 'update' | 'select'): boolean {
  const statement = act.op === 'sql' ? act.statements[0] : undefined;
  return (
    statement?.kind === kind &&
    statement.where.some((each) => 'value' in each && each.value === ORDER_ID)
  );
}

export function wordIn({ interventions }: Run): string | undefined {
  const update = interventions.find(({ act }) => isOrderAct(act, 'update'));
  const word = update && wordOfAct(update.act);
  return word ? cleanWord(word) : undefined;
}

/**
 * Returns the word that `run` has written, or else the one to write. That must differ from the row's
 * value, because an UPDATE that changes nothing logs no redo.
 */
export const wordFor = (run: Run | undefined, word = DEFAULT_WORD): string =>
  (run && wordIn(run)) ?? (word === INITIAL_ITEM ? `${word}!` : word);

export const wordAt = ({ run, word }: QuestionMoment): string => wordFor(run, word);
