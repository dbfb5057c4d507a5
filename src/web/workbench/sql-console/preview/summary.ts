import { QUERY } from '../../../../sql/text/prose.ts';
import { maskQuotes, splitStatements } from '../../../../sql/text/split-sql.ts';
import { formatCount } from '../../../../text/format.ts';

const MAX_LISTED = 6;

const verbOf = (sql: string): string => /^\w+/.exec(sql)?.[0].toUpperCase() ?? '…';

/** Says what the preview's script will do. */
export function summarizeScript(sql: string, isImport: boolean): string {
  const all = splitStatements(sql).map(({ normalized }) => normalized);
  const statements = isImport ? all.filter((each) => !QUERY.test(each)) : all;
  const verbs = [...new Set(statements.map(verbOf))];
  const listed = verbs.slice(0, MAX_LISTED).join(', ') + (verbs.length > MAX_LISTED ? ', …' : '');
  const unconditional = statements.find(
    (each) => ['UPDATE', 'DELETE'].includes(verbOf(each)) && !/\bwhere\b/i.test(maskQuotes(each)),
  );
  return [
    statements.length === 0
      ? 'No statement will run.'
      : `${formatCount(statements.length, 'statement')} will run: ${listed}.`,
    unconditional &&
      `${verbOf(unconditional) === 'UPDATE' ? 'An UPDATE' : 'A DELETE'} has no WHERE.`,
    statements.length < all.length && 'An import skips queries.',
  ]
    .filter(Boolean)
    .join(' ');
}
