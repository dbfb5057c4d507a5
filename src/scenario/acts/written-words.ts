/** Finds the reader's words in a run, so that a link needs nothing else to name them. */
import { type Act, type Intervention, isWordUpdate } from '../../sim/aurora/intervention.ts';
import type { SessionId } from '../../sim/database/ids.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import { comparePositions, type Position } from '../../sim/engine/time.ts';
import type { Run } from '../run.ts';

export interface WrittenWord {
  readonly word: string;
  /** The ID of the row that gets the word. */
  readonly id: number;
  readonly session: SessionId;
  readonly update: Intervention;
  readonly statement: Extract<Statement, { kind: 'update' }>;
}

/** Returns the word that a statement writes, or null if it is not an UPDATE of a row's text. */
export function wordOfStatement(statement: Statement | undefined): string | null {
  const set = statement?.kind === 'update' ? statement.set[0] : undefined;
  return set && 'value' in set && typeof set.value === 'string' ? set.value : null;
}

export const wordOfAct = (act: Act): string | null =>
  act.op === 'sql' ? wordOfStatement(act.statements[0]) : null;

export const writtenWords = (interventions: readonly Intervention[]): readonly WrittenWord[] =>
  interventions.flatMap((update, k) => {
    const [before, { act }] = [interventions[k - 1]?.act, update];
    if (before?.op !== 'reserve-row' || !isWordUpdate(before, act)) return [];
    const [word, [statement]] = [wordOfAct(act), act.statements];
    return word && statement?.kind === 'update'
      ? { word, id: before.id, session: act.session, update, statement }
      : [];
  });

export const latestWord = ({ interventions }: Run, before: Position): WrittenWord | undefined =>
  writtenWords(interventions).findLast(({ update }) => comparePositions(update.at, before) < 0);
