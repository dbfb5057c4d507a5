/** Asks the user which of a text's SQL should run. `question-dialog.tsx` shows the question. */
import { createStore } from 'zustand/vanilla';
import type { AppStore } from '../../../../app/store/app-store.ts';
import { MAX_SQL_LENGTH, readSql } from '../../../../sql/text/read-sql.ts';
import { splitStatements } from '../../../../sql/text/split-sql.ts';
import { type Accepts, messagesOf, type SqlReading } from '../../../../sql/text/sql-reading.ts';

export interface SqlQuestion {
  read(accepts: Accepts): SqlReading;
  answer(reading: SqlReading): void;
}

export const questionStore = createStore<SqlQuestion | null>(() => null);

export const isDraftInDoubt = (text: string): boolean =>
  text.length <= MAX_SQL_LENGTH &&
  (['mysql', 'standard'] as const).some((dashes) => readSql(text, dashes).doubts.length > 0);

/** Resolves to the reading that the user chooses, or to null if the dialog closes first. */
export async function askWhatRuns(
  store: AppStore,
  text: string,
  instance?: string,
): Promise<SqlReading | null> {
  const { openDialog } = store.getState();
  // This cancels an earlier question.
  openDialog(null);
  const { toPlainSql } = await import('../../../../sql/parse-sql.ts');
  const whole = await toPlainSql(text, () => true);
  if (whole.doubts.length === 0) return whole;
  return new Promise((resolve) => {
    questionStore.setState({
      read: (accepts) => readSql(text, whole.dashes, accepts, instance),
      answer: (reading) => {
        resolve(reading);
        openDialog(null);
      },
    });
    openDialog('sql-question');
    const unsubscribe = store.subscribe(({ dialog }) => {
      if (dialog === 'sql-question') return;
      unsubscribe();
      resolve(null);
    });
  });
}

export const statementsOf = ({ sql }: SqlReading): readonly string[] =>
  splitStatements(sql).map(({ normalized }) => `${normalized};`);

/** Writes a reading as text that leaves no doubt, so that the history and links show what ran. */
export function toDraft(reading: SqlReading): string {
  const statements = statementsOf(reading);
  const text = [...statements, ...messagesOf(reading).map((message) => `-- ${message}`)].join('\n');
  return text.length <= MAX_SQL_LENGTH ? text : statements.join('');
}
