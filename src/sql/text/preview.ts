/** Decides whether a text runs at once, or opens as a preview that the user can edit first. */
import { QUERY } from './prose.ts';
import { splitStatements } from './split-sql.ts';
import { type Dropped, linesOf, quoteStatement, type SqlReading } from './sql-reading.ts';
import { startsLikeInput } from './transcript/transcript.ts';

/** Matches the Markdown that can precede a statement: a quote marker, a bullet, emphasis or code. */
const LEADING_MARKUP = /^(?:[\s>*_`•]|[-+] |\d+[.)])*/;

const mayBeSql = ({ text, reason }: Dropped): boolean =>
  reason !== undefined ||
  linesOf(text).some((line) => startsLikeInput(line.replace(LEADING_MARKUP, '')));

/**
 * A text runs at once if nothing was dropped. So does one that only queries, unless a dropped line
 * has a prompt or starts with a SQL verb.
 */
export function needsPreview({ sql, dropped, unclearDashes }: SqlReading): boolean {
  if (unclearDashes.length > 0) return true;
  if (dropped.length === 0) return false;
  const onlyQueries = splitStatements(sql).every(({ normalized }) => QUERY.test(normalized));
  return !onlyQueries || dropped.some(mayBeSql);
}

export const describeUnclearDash = (words: string): string =>
  `The dash in ${quoteStatement(words)} may subtract, or start a comment.`;

/** Returns why a text may not run as it is, or null if it needs no preview. */
export function findPreviewProblem(reading: SqlReading): string | null {
  if (!needsPreview(reading)) return null;
  const [dash] = reading.unclearDashes;
  if (dash) return `${describeUnclearDash(dash)} Replace it with “-” or “-- ”.`;
  const { text = '' } = reading.dropped.find(({ reason }) => !reason) ?? reading.dropped[0] ?? {};
  return `${quoteStatement(text)} is not SQL. Delete it, or start its line with “-- ”.`;
}
