import { parseSql, toPlainSql } from '../parse-sql.ts';
import { needsPreview } from './preview.ts';
import { splitStatements } from './split-sql.ts';

export const block = (code: string, label = 'sql'): string => `\`\`\`${label}\n${code}\n\`\`\`\n`;

export const statementsOf = (sql: string): readonly string[] =>
  splitStatements(sql).map(({ normalized }) => normalized);

/** Returns the text's preview, or null if it needs none. */
export async function previewFor(text: string): Promise<string | null> {
  const reading = await toPlainSql(text);
  return needsPreview(reading) ? reading.preview() : null;
}

/** Returns what runs if the user confirms any preview unchanged. */
export const confirmed = async (text: string): Promise<string> => (await previewFor(text)) ?? text;

export const parseConfirmed = async (text: string) => parseSql(await confirmed(text));
