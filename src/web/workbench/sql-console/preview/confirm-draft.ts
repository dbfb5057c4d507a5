/** Sends the text of the SQL field through the preview, if it needs one. */
import type { AppServices } from '../../../../app/app.ts';
import { mayHaveFence } from '../../../../sql/text/markdown/load-markdown.ts';
import { needsPreview } from '../../../../sql/text/preview.ts';
import { findProseHint } from '../../../../sql/text/prose-hint.ts';
import { MAX_SQL_LENGTH, readSql } from '../../../../sql/text/read-sql.ts';
import { splitStatements } from '../../../../sql/text/split-sql.ts';
import { describeSkippedSql } from '../../../../sql/text/sql-reading.ts';
import { openPreview } from './open-preview.ts';

/** True if the text goes straight to the runner, which shows any error in the history. */
export function isPlainDraft(text: string): boolean {
  if (text.length > MAX_SQL_LENGTH) return true;
  const readings = [readSql(text, 'mysql'), readSql(text, 'standard')];
  return (
    !mayHaveFence(text) &&
    readings.every(
      ({ sql, dropped, unclearDashes }) =>
        dropped.length + unclearDashes.length === 0 && !findProseHint(sql),
    )
  );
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
  /** The comments make a preview longer than its text, so they give way to the limit. */
  const shorten = async (text: string): Promise<string> => {
    if (text.length <= MAX_SQL_LENGTH) return text;
    const edited = await toPlainSql(text);
    const statements = splitStatements(edited.sql).map(({ normalized }) => normalized);
    return needsPreview(edited) ? text : statements.join(';');
  };
  const check = async (text: string): Promise<string | null> => {
    const parsed = await sqlRunner.parse(await shorten(text));
    return parsed.ok ? null : parsed.problem;
  };
  let reading = await toPlainSql(draft, instance);
  if (!isRequested && !needsPreview(reading) && (await check(draft)) === null) return draft;
  if (reading.dropped.length === 0 && findProseHint(reading.sql)) {
    const { readUnfenced } = await import('../../../../sql/text/markdown/markdown-reader.ts');
    const { code, dropped } = readUnfenced(draft);
    reading = { ...(await toPlainSql(code, instance)), dropped };
    // The history will have the prose as comments, so only the preview can show what it mentions.
    const runsAtOnce = !needsPreview(reading) && describeSkippedSql(reading).length === 0;
    if (runsAtOnce && (await check(reading.preview())) === null) return shorten(reading.preview());
  }
  const text = reading.preview();
  const problem = reading.unclearDashes.length > 0 ? null : await check(text);
  const confirmed = await openPreview(store, {
    text,
    notices: reading.notices ?? [],
    problem,
    check,
  });
  return confirmed === null ? null : shorten(confirmed);
}
