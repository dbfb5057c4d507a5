/** Finds the SQL in Markdown text, such as a chat message or a tutorial, and turns the rest into comments. */
import { readCode, unwrapCode } from '../read-code.ts';
import { scanSql } from '../scan-sql.ts';
import { hasUnclosedQuote, maskQuotes } from '../split-sql.ts';
import { type Dropped, linesOf, quoteStatement, toComment } from '../sql-reading.ts';
import { startsLikeInput } from '../transcript/transcript.ts';
import { type BlockContent, readContent } from './block-content.ts';
import { findCodeBlocks } from './code-blocks.ts';
import { findContinuation } from './continuation.ts';
import {
  dropCode,
  type Piece,
  readOutside,
  splitPieces,
  withoutComments,
} from './outside-blocks.ts';

/** An apostrophe after a letter opens no string, except after the prefix of a literal. */
const AFTER_WORD = /'(?<=\p{L}')(?<!\b(?:[nxb]|_binary|_ascii|_[a-z]+\d\w*)')/iu;
/** A prompt or a line number may come first. */
const CHANGE = /^(?:.*?[>#] *|[\s\d.:]*)(?:update|delete)\b/i;

const hasUnclosedComment = (sql: string): boolean => maskQuotes(sql).includes('/*');

/** True if the text ends inside a statement's string or a comment, where a fence is not markup. */
function endsInsideSql(text: string): boolean {
  const start = text.replaceAll('```', '');
  const { sql } = scanSql(start, 'mysql');
  if (hasUnclosedComment(sql)) return true;
  const hasStatement = sql.split(/[;\n]/).some((line) => startsLikeInput(line.trim()));
  if (!hasStatement || !hasUnclosedQuote(sql)) return false;
  // Closing the string shows where it opens.
  const closed = scanSql(`${start}'`, 'mysql').sql;
  const mask = maskQuotes(closed);
  const opening = mask.search(/(?<!`)`+$/);
  return hasUnclosedQuote(closed) || !AFTER_WORD.test(`${mask.slice(0, opening)}'`);
}

/** A block, and what surrounds it. */
interface PlacedBlock extends BlockContent {
  readonly below: string;
  /** Why its author may not mean it to run, if its place gives a reason. */
  readonly doubt: string | undefined;
}

const changesEveryRow = (statement: string): boolean =>
  CHANGE.test(statement) && !/\bwhere\b/i.test(statement);

/** Reads a block and the text below it. */
function readBlock({ kind, code, below, doubt }: PlacedBlock): readonly Piece[] {
  const outside = readOutside(below);
  if (kind !== 'sql')
    return [{ kind: kind === 'output' ? 'code' : 'dropped', text: code }, ...outside];
  const prose = new Set(
    outside.flatMap(({ kind, text }) => (kind === 'dropped' ? text.split('\n') : [])),
  );
  const next = findContinuation(below, (line) => prose.has(line) || prose.has(line.trimStart()));
  const statements = maskQuotes(withoutComments(code))
    .split(';')
    .map((each) => each.trim());
  const [last, isOpen] = [statements.findLast(Boolean) ?? '', statements.at(-1) !== ''];
  const toPiece = (text: string, reason = doubt): Piece =>
    reason ? dropCode(text, reason) : { kind: 'code', text };
  if (next && isOpen && (CHANGE.test(last) || next.isAdjacent))
    return [toPiece(`${code.trimEnd()}\n${next.sql}\n`), ...readOutside(next.rest)];
  // Without its condition, an UPDATE or DELETE would change more rows than the user means.
  const mayGoOn = changesEveryRow(last) && (next !== null || (isOpen && prose.size > 0));
  return [toPiece(code, mayGoOn ? 'the text below may continue it' : doubt), ...outside];
}

/** An open quote or comment would swallow the next pieces, and could turn their prose into SQL. */
function dropIfUnclosed(piece: Piece): Piece {
  if (piece.kind !== 'code') return piece;
  const { sql } = readCode(piece.text, 'standard');
  return hasUnclosedQuote(sql) || hasUnclosedComment(sql)
    ? { kind: 'dropped', text: piece.text, reason: 'it does not close a quote or a comment' }
    : piece;
}

function writePiece(piece: Piece): string {
  // The bullet or quote marker before a fence is not worth a line.
  if (piece.kind === 'dropped')
    return /^[\s>*+-]*$/.test(piece.text) ? '' : `${toComment(piece)}\n`;
  // Between the blocks, even an executable comment is only a comment.
  if (piece.kind === 'space' && piece.text.includes('/*!')) return `${toComment(piece)}\n`;
  const text = piece.text.trimEnd();
  const hasEmptyLine = linesOf(piece.text.slice(text.length)).length > 2;
  // A semicolon on a line of its own is safe from a comment, and separates two transcripts.
  const end = piece.kind === 'code' ? '\n;\n' : '\n';
  return `${text && text.replace(/^ *\n/, '') + end}${hasEmptyLine ? '\n' : ''}`;
}

function describeSkipped(blocks: readonly BlockContent[]): readonly string[] {
  const [first, ...more] = blocks.filter(({ kind }) => kind === 'other');
  if (!first) return [];
  const start = quoteStatement(first.code);
  return more.length === 0
    ? [`Skipped the code block ${start}, because it is not SQL.`]
    : [`Skipped ${more.length + 1} code blocks that are not SQL, starting with ${start}.`];
}

interface MarkdownReading {
  /** The code, with all that was dropped as SQL comments. */
  readonly code: string;
  readonly dropped?: readonly Dropped[];
  readonly notices?: readonly string[];
}

/** Text without a code block only loses its stray fences. */
export function readMarkdown(markdown: string): MarkdownReading {
  const { text, blocks, extraFences } = findCodeBlocks(markdown);
  const first = blocks[0] ?? extraFences[0];
  if (!first || endsInsideSql(text.slice(0, first.from))) return { code: markdown };
  const outside = [...blocks, null].map((block, i) => text.slice(blocks[i - 1]?.to, block?.from));
  const gaps = outside.map((gap) => linesOf(gap).join('\n'));
  const contents = blocks.map(readContent);
  if (contents.every(({ code }) => code.trim() === '')) return { code: outside.join('') };
  const [only, second] = contents;
  if (only?.kind === 'sql' && !second && gaps.join('').trim() === '') return { code: only.code };
  const isQuoted = (i: number) => gaps[i]?.split('\n').at(-1)?.includes('>');
  // A reply may quote a block in order to correct it.
  const isReply = contents.some(({ kind }, i) => kind === 'sql' && !isQuoted(i));
  let isInComment = false;
  const below = contents.flatMap((content, i) => {
    const marker = gaps[i]?.match(/(?<!`)<!--|-->/g)?.at(-1);
    if (marker) isInComment = marker === '<!--';
    const quotation = isReply && isQuoted(i) ? 'it is in a quotation' : undefined;
    const doubt = isInComment ? 'it is inside a comment' : quotation;
    return readBlock({ ...content, below: gaps[i + 1] ?? '', doubt });
  });
  const pieces = [...readOutside(gaps[0] ?? ''), ...below].map(dropIfUnclosed);
  // These fences separate code from other text, so they count as dropped even if that text is SQL.
  const fence = { text: text.slice(first.from, first.from + '```'.length) };
  return {
    code: pieces.map(writePiece).join(''),
    dropped: [...pieces.filter(({ kind }) => kind === 'dropped'), fence],
    notices: describeSkipped(contents),
  };
}

/** Reads a text that was copied from a rendered page, whose code blocks have lost their fences. */
export function readUnfenced(text: string): Required<Omit<MarkdownReading, 'notices'>> {
  const lines = linesOf(unwrapCode(text));
  const pieces = splitPieces(lines.join('\n'), { readsLists: true }).map(dropIfUnclosed);
  return {
    code: pieces.map(writePiece).join(''),
    dropped: pieces.filter(({ kind }) => kind === 'dropped'),
  };
}
