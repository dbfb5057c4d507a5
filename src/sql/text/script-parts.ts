/** Collects the scanner's output, from which both the plain SQL and the preview are written. */
import { replaceWithSpaces } from './split-sql.ts';
import { type Dropped, toComment } from './sql-reading.ts';

export interface Part {
  /** The plain SQL. Whatever does not run is blank, so that errors keep their positions. */
  readonly sql: string;
  /** What the preview shows, if that differs. */
  readonly shown?: string;
  readonly dropped?: Dropped | undefined;
  /** The words around a long dash that may be a minus sign or start a comment. */
  readonly unclearDash?: string;
}

export const sqlOf = (parts: readonly Part[]): string => parts.map(({ sql }) => sql).join('');

/** Dropped text gets lines of its own, so that its comment cannot swallow the SQL beside it. */
export function previewOf(parts: readonly Part[]): string {
  const lines: string[] = [];
  let [line, isEmptyInText] = ['', true];
  const endLine = (): void => {
    if (line.trim() || (isEmptyInText && lines.at(-1))) lines.push(line.trimEnd());
    line = '';
  };
  for (const { sql, shown = sql, dropped } of parts) {
    if (shown === '\n') {
      endLine();
      isEmptyInText = true;
      continue;
    }
    if (dropped) {
      isEmptyInText = false;
      endLine();
      lines.push(toComment(dropped));
    }
    // The space after a prompt or a dropped statement is no indentation.
    line += line === '' && !isEmptyInText ? shown.trimStart() : shown;
    isEmptyInText &&= shown !== '' && shown.trim() === '';
  }
  endLine();
  return lines.join('\n').trimEnd();
}

/** Drops the statement in a range of `parts`. The `replacement` runs instead. */
export function dropStatement(
  parts: Part[],
  { from, to }: { readonly from: number; readonly to: number },
  reason: string,
  replacement = '',
): void {
  const statement = parts.slice(from, to);
  for (const [i, { sql }] of statement.entries())
    parts[from + i] = { sql: replaceWithSpaces(sql), shown: '' };
  const dropped = { text: previewOf(statement), reason };
  parts[from] = { sql: replacement + parts[from]?.sql, shown: replacement, dropped };
}
