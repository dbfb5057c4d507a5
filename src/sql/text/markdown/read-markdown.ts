/**
 * Finds the SQL in Markdown text, such as a chat message or a tutorial. A block of SQL runs, unless
 * the text gives a reason to ask first. A block without SQL is skipped.
 */
import { joinPieces, type Piece, QUERY } from '../prose.ts';
import { scanSql } from '../scan-sql.ts';
import { hasUnclosedQuote, maskQuotes, replaceWithSpaces, splitStatements } from '../split-sql.ts';
import { type Accepts, quoteStatement, type SqlReading } from '../sql-reading.ts';
import { type BlockContent, readContent } from './block-content.ts';
import { findCodeBlocks } from './code-blocks.ts';
import { findContinuation } from './continuation.ts';
import { inDoubt, readOutside, withoutComments } from './outside-blocks.ts';
import { findCaution, findWarning } from './warnings.ts';

/** An apostrophe between letters opens no string, except after the prefix of a literal. */
const APOSTROPHE = /'(?<=\p{L}')(?<!\b(?:[nxb]|_binary|_ascii|_[a-z]+\d\w*)')(?=\p{L})/giu;
const CONTRACTION = /'(?<=\p{L}')(?=(?:[dmst]|ll|re|ve) )/gu;
/** A prompt or a line number may come first. */
const CHANGE = /^(?:.*?[>#] *|[\s\d.:]*)(?:update|delete)\b/i;

/** True if the text ends inside a string or a comment, where a fence is not markup. */
function endsInsideSql(text: string): boolean {
  // Next to statements, only an unmistakable apostrophe is taken for prose.
  const apostrophe = /;\s*$/m.test(text) ? CONTRACTION : APOSTROPHE;
  const { sql } = scanSql(text.replace(apostrophe, '').replaceAll('```', ''), 'mysql');
  return hasUnclosedQuote(sql) || maskQuotes(sql).includes('/*');
}

/** A block, and what surrounds it. */
interface PlacedBlock extends BlockContent {
  readonly above: string;
  readonly below: string;
  readonly isLast: boolean;
  readonly isInComment: boolean;
}

const changesEveryRow = (statement: string): boolean =>
  CHANGE.test(statement) && !/\bwhere\b/i.test(statement);

/** Returns the statements of a block, without comments or the contents of quotes. */
const maskedStatements = (code: string): readonly string[] =>
  maskQuotes(withoutComments(code))
    .split(';')
    .map((statement) => statement.trim());

/** Returns why the block's author may not mean it to run, if the text gives a reason. */
function findReason(block: PlacedBlock): string | undefined {
  const { code, otherLabel, above, below, isInComment } = block;
  if (isInComment) return 'It is inside a comment.';
  if (otherLabel) return `Its code block is labeled ${quoteStatement(otherLabel)}.`;
  const caution = findCaution(above, below);
  const warning =
    findWarning(above, maskQuotes(code.replace(CONTRACTION, '’'))) ??
    (caution && maskedStatements(code).some(changesEveryRow) ? caution : undefined);
  // A reply may quote a block in order to correct it.
  const isQuoted = above.slice(above.lastIndexOf('\n') + 1).includes('>');
  if (!warning && !isQuoted) return undefined;
  if (splitStatements(withoutComments(code)).every(({ normalized }) => QUERY.test(normalized)))
    return undefined;
  return warning
    ? `It comes with the warning ${quoteStatement(warning)}.`
    : 'It is in a quotation.';
}

/** Returns the rest of the block's last statement, if it is below the block, and any reason to ask. */
function readEnding({ code, below, isLast }: PlacedBlock, outside: readonly Piece[]) {
  const last = maskedStatements(code).at(-1) ?? '';
  const prose = new Set(outside.flatMap(({ text, isProse }) => (isProse ? text.split('\n') : [])));
  const next = findContinuation(below, (line) => prose.has(line) || prose.has(line.trimStart()));
  if (!CHANGE.test(last)) return { next: next?.isAdjacent ? next : null };
  // Without its condition, an UPDATE or DELETE would change more rows than the user means.
  const mayGoOn = changesEveryRow(last) && (below.trim() !== '' || !isLast);
  if (next && (mayGoOn || !next.isAdjacent))
    return { next, reason: `${quoteStatement(next.sql)} is below the code block, not in it.` };
  const reason = 'It has no WHERE or semicolon, so the text below may continue it.';
  return mayGoOn ? { next, reason } : { next };
}

/**
 * Reads a block and the text below it. A doubt covers the block together with its continuation, so
 * that no answer runs a change without its condition.
 */
function readBlock(block: PlacedBlock): readonly Piece[] {
  const { kind, code, below } = block;
  const outside = readOutside(below);
  if (kind !== 'sql') return [{ text: `;\n${kind === 'output' ? code : ''}` }, ...outside];
  const { next, reason } = readEnding(block, outside);
  const sql = next ? `${code.trimEnd()}\n${next.sql}\n` : code;
  const reasons = [findReason(block), reason].filter(Boolean).join(' ');
  const piece = { text: `;\n${sql}`, doubt: reasons ? inDoubt(sql, reasons) : undefined };
  return [piece, ...(next ? readOutside(next.rest) : outside)];
}

function describeSkipped(blocks: readonly BlockContent[]): readonly string[] {
  const [first, ...more] = blocks.filter(({ kind }) => kind === 'other');
  if (!first) return [];
  const start = quoteStatement(first.code);
  return more.length === 0
    ? [`Skipped the code block ${start}, because it is not SQL.`]
    : [`Skipped ${more.length + 1} code blocks that are not SQL, starting with ${start}.`];
}

/** Returns only the SQL of Markdown text. Text without a code block only loses its stray fences. */
export function readMarkdown(markdown: string, accepts: Accepts): SqlReading {
  const { text, blocks, extraFences } = findCodeBlocks(markdown);
  const plain = { sql: markdown, skipped: [], doubts: [] };
  const first = blocks[0] ?? extraFences[0];
  if (!first || endsInsideSql(text.slice(0, first.from))) return plain;
  const gaps = [...blocks, null].map((block, i) =>
    text.slice(blocks[i - 1]?.to, block?.from).replace(/\r\n?|[\u2028\u2029]/g, '\n'),
  );
  let isInComment = false;
  const placed = blocks.map((block, i): PlacedBlock => {
    const [above = '', below = ''] = [gaps[i], gaps[i + 1]];
    const marker = above.match(/(?<!`)<!--|-->/g)?.at(-1);
    if (marker) isInComment = marker === '<!--';
    return { ...readContent(block), above, below, isInComment, isLast: i === blocks.length - 1 };
  });
  if (placed.every(({ code }) => code.trim() === '')) return { ...plain, sql: gaps.join('') };
  const [start = ''] = gaps;
  const pieces = [...readOutside(start), ...placed.flatMap(readBlock)];
  const reading = joinPieces(pieces, accepts, 'markdown');
  // An error in a leading block is reported at its line in the text.
  const margin = start.trim() === '' ? `${replaceWithSpaces(start)}\n` : '';
  const sql = margin + reading.sql.slice(';\n'.length);
  return { ...reading, sql, notices: describeSkipped(placed) };
}
