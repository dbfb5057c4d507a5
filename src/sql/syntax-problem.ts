import { isNode } from './ast.ts';
import { SUPPORTED } from './read-statement.ts';
import { causeAt } from './text/causes.ts';

const VERBS = new Set(
  'select insert replace update delete explain describe desc begin start savepoint release commit rollback set create alter drop truncate use show'.split(
    ' ',
  ),
);

/** What MySQL knows and this page does not. */
const OTHER_VERBS = new Set(
  'analyze call check checksum do flush grant handler kill load lock optimize purge rename repair reset revoke table unlock values with xa'.split(
    ' ',
  ),
);

/** Why the parser could not read a text. `parsed`: the other words in which it was given to it. */
export function syntaxProblem(text: string, error: unknown, parsed = text): string {
  const stop = offsetOf(parsed, error);
  // What follows the place is mostly as it was typed.
  const offset = stop === null ? null : Math.max(0, stop + text.length - parsed.length);
  const verb = statementVerbAt(text, offset ?? 0);
  if (OTHER_VERBS.has(verb.toLowerCase())) {
    return `${verb.toUpperCase()} is not supported in Redoscope: use ${SUPPORTED}.`;
  }
  const cause = causeAt(text, offset ?? 0);
  if (cause !== null)
    return offset && text.includes('\n')
      ? `${cause} Parsing stopped at ${placeOf(text, offset)}.`
      : cause;
  if (verb !== '' && !VERBS.has(verb.toLowerCase())) {
    return `“${verb}” is not a known statement: use ${SUPPORTED}.`;
  }
  return offset === null ? problemWithoutPlace(error) : problemAt(text, offset);
}

function problemAt(text: string, offset: number): string {
  // The parser may stop inside a word that begins like one it knows.
  const from = /\w/.test(text[offset] ?? '') ? text.slice(0, offset).search(/\w*$/) : offset;
  const place = placeOf(text, from);
  const found = text.slice(from).trim();
  if (found === '') return `The statement ends unexpectedly at ${place}.`;
  return `Syntax error near “${nearText(found)}” at ${place}.`;
}

/** Where in the text the parser stopped. It counts from the first character that is no space. */
function offsetOf(text: string, error: unknown): number | null {
  const start = isNode(error) && isNode(error['location']) ? error['location']['start'] : null;
  const offset = isNode(start) ? start['offset'] : null;
  return typeof offset === 'number' ? offset + text.length - text.trimStart().length : null;
}

/** The parser understood every word, but refuses what they say. */
function problemWithoutPlace(error: unknown): string {
  const row = error instanceof Error ? /value count at row (\d+)/.exec(error.message)?.[1] : null;
  return row
    ? `Row ${row} has the wrong number of values: give one value per listed column.`
    : 'This statement could not be parsed. Simplify it.';
}

/** The word that the statement around an offset begins with. */
function statementVerbAt(text: string, offset: number): string {
  const statement = text.slice(text.slice(0, offset).lastIndexOf(';') + 1);
  return /^\s*([a-z_]+)/i.exec(statement)?.[1] ?? '';
}

const nearText = (text: string): string => {
  const [line = ''] = text.split('\n');
  return line.length > 20 ? `${line.slice(0, 20)}…` : line;
};

function placeOf(text: string, offset: number): string {
  const before = text.slice(0, offset).split('\n');
  return `line ${before.length}, column ${(before.at(-1)?.length ?? 0) + 1}`;
}
