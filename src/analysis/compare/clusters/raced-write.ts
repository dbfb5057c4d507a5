/** Finds the reader's write that both databases are compared on: a word, or a typed statement. */

import { latestWord, writtenWords } from '../../../scenario/acts/written-words.ts';
import { interventionsUpTo, type Run } from '../../../scenario/run.ts';
import type { Intervention } from '../../../sim/aurora/intervention.ts';
import type { SessionId } from '../../../sim/database/ids.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import type { Micros, Position } from '../../../sim/engine/time.ts';
import { rowName } from '../../cluster/values/request.ts';
import { rowChangeOf } from '../../requests/row/row-change.ts';
import type { RowAddress, RowValue } from '../../requests/row/row-value.ts';
import type { WriteLifecycle } from '../../requests/write/write-lifecycle.ts';
import { hasCommitted } from '../../requests/write/write-outcome.ts';

export interface RacedWrite {
  /** The row's new value, which is null after a DELETE. */
  readonly word: RowValue;
  readonly session: SessionId;
  /** The act that has `statement`. */
  readonly update: Intervention;
  readonly statement: Statement;
  /** The statement whose reply confirms the write: `statement` itself, or a later COMMIT. */
  readonly commit: Statement;
  /** When the act with `commit` was submitted. Both clients' waits count from there. */
  readonly fromUs: Micros;
  readonly isTyped: boolean;
  /** Aurora's replica that is paired with MySQL's, if a SELECT can read the write back from both. */
  readonly replica?: string | undefined;
}

/** Returns the latest word before `at`, if `statement` is its UPDATE. */
export function racedWord(run: Run, at: Position, statement: Statement): RacedWrite | null {
  const word = latestWord(run, at);
  if (word?.statement !== statement) return null;
  return { ...word, commit: statement, fromUs: word.update.at.timeUs, isTyped: false };
}

/** A word goes to a row that it changes, which need not be that of the word before it. */
export function nameChosenRow(run: Run, raced: RacedWrite, row: RowAddress): string | null {
  if (raced.isTyped) return null;
  const words = writtenWords(run.interventions);
  const index = words.findIndex(({ update }) => update === raced.update);
  const [earlier, name] = [words[index - 1], rowName(raced.statement, row)];
  return earlier && earlier.id !== words[index]?.id ? `another row, ${name}` : name;
}

/** A typed write may fail or be rolled back, so it is raced only once Aurora has committed it. */
export function racedStatement(run: Run, at: Position, write: WriteLifecycle): RacedWrite | null {
  const { statement, session, lastSent } = write;
  const change = hasCommitted(write) && rowChangeOf(write);
  const commit = lastSent.statement;
  if (!change || !commit || racedWord(run, at, statement)) return null;
  const actWith = (wanted: Statement) =>
    interventionsUpTo(run, at).findLast(
      ({ act }) => act.op === 'sql' && act.statements.includes(wanted),
    );
  const [update, fromUs] = [actWith(statement), actWith(commit)?.at.timeUs];
  if (!update || fromUs === undefined) return null;
  return { word: change.after, session, update, statement, commit, fromUs, isTyped: true };
}
