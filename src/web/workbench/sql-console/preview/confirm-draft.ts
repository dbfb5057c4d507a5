/** Sends the text of the SQL field through the preview, if it needs one. */
import type { AppServices } from '../../../../app/app.ts';
import { mayHaveFence } from '../../../../sql/text/markdown/load-markdown.ts';
import { findPreviewProblem } from '../../../../sql/text/preview.ts';
import { mayMixProseAndSql } from '../../../../sql/text/prose.ts';
import { MAX_PASTE_LENGTH, MAX_SQL_LENGTH, readSql } from '../../../../sql/text/read-sql.ts';
import { splitStatements } from '../../../../sql/text/split-sql.ts';
import { type Dropped, messagesOf, quoteStatement } from '../../../../sql/text/sql-reading.ts';
import { openPreview } from './open-preview.ts';

/** True if the text goes straight to the runner, which shows any error in the history. */
export function isPlainDraft(text: string): boolean {
  if (text.length > MAX_PASTE_LENGTH) return true;
  const readings = [readSql(text, 'mysql'), readSql(text, 'standard')];
  return (
    !mayHaveFence(text) &&
    !mayMixProseAndSql(text) &&
    readings.every(({ dropped, unclearDashes }) => dropped.length + unclearDashes.length === 0)
  );
}

/** A mistyped statement is dropped like prose, but the user needs its error. */
async function describeMistake(
  dropped: readonly Dropped[],
  check: (text: string) => Promise<string | null>,
): Promise<readonly string[]> {
  const statement = dropped.find(({ text }) => text.trimEnd().endsWith(';'))?.text;
  const mistake = statement && (await check(statement));
  return mistake ? [`Skipped ${quoteStatement(statement)}. ${mistake}`] : [];
}

/**
 * Resolves to the text to run, or to null if the user cancels its preview. With `isRequested`, the
 * preview also opens for a text that could run at once.
 */
export async function confirmDraft(
  { store, sqlRunner }: Pick<AppServices, 'store' | 'sqlRunner'>,
  draft: string,
  instance: string | undefined,
  { isRequested = false } = {},
): Promise<string | null> {
  const { toPlainSql } = await import('../../../../sql/parse-sql.ts');
  /** The limit counts the SQL that would run, so prose and comments give way to it. */
  const shorten = async (text: string): Promise<string> => {
    if (text.length <= MAX_SQL_LENGTH) return text;
    const statements = splitStatements((await toPlainSql(text)).sql);
    return statements.map(({ normalized }) => normalized).join(';');
  };
  const check = async (text: string): Promise<string | null> => {
    const unconfirmed = findPreviewProblem(await toPlainSql(text));
    if (unconfirmed !== null) return unconfirmed;
    const parsed = await sqlRunner.parse(await shorten(text));
    return parsed.ok ? null : parsed.problem;
  };
  let reading = await toPlainSql(draft, instance);
  const fails = (await check(draft)) !== null;
  // The history will not have a long text's prose, so only the preview can say what was skipped.
  const losesMessages = draft.length > MAX_SQL_LENGTH && messagesOf(reading).length > 0;
  if (!isRequested && !fails && !losesMessages) return shorten(draft);
  let mistakes: readonly string[] = [];
  if (fails && reading.dropped.every(({ isLabel }) => isLabel) && mayMixProseAndSql(draft)) {
    const { readUnfenced } = await import('../../../../sql/text/markdown/markdown-reader.ts');
    const { code, dropped } = readUnfenced(reading.dropped[0] ? reading.preview() : draft);
    if (dropped.length > 0) reading = await toPlainSql(code, instance);
    mistakes = await describeMistake(dropped, check);
  }
  const text = reading.preview();
  const problem = reading.unclearDashes.length > 0 ? null : await check(text);
  const confirmed = await openPreview(store, {
    text,
    source: draft,
    notices: [...mistakes, ...(reading.notices ?? [])],
    problem,
    check,
  });
  return confirmed === null ? null : shorten(confirmed);
}
