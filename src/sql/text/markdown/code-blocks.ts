/**
 * Finds the fenced code blocks of Markdown text, for SQL and CSV alike.
 *
 * A CommonMark parser reads the text. Pasted text is often sloppier than CommonMark allows, so if a
 * fence is left over, the parser reads a copy in which every fence has a line of its own.
 */

import { parser as commonMark } from '@lezer/markdown';
import { restOfLine } from '../match-at.ts';

/** A range of character offsets. `to` is exclusive. */
interface Span {
  readonly from: number;
  readonly to: number;
}

export interface CodeBlock extends Span {
  /** The opening fence and, unless the block is unclosed, the closing one. */
  readonly fences: readonly [Span] | readonly [Span, Span];
  /** The text after the opening fence, on its line. */
  readonly info: string;
  readonly code: string;
}

const INLINE_SYNTAX = ['Escape', 'Entity', 'InlineCode', 'HTMLTag', 'Emphasis', 'HardBreak'];
const LINKS = ['Link', 'Image', 'LinkReference'];
/** HTML would hide a block that follows a tag such as `<details>` without an empty line. */
const parser = commonMark.configure({ remove: [...INLINE_SYNTAX, ...LINKS, 'HTMLBlock'] });

/** Matches a fence with any indentation or bullet. A line with two fences is inline code. */
const LEADING_FENCE =
  /^([ \t]*(?:(?:[-*+]|\d+[.)]) +)?)(`{3,}(?!`|.*```)|~{3,}(?![ ~]*[^\s\w~{])).*/;
/** Matches a fence on a statement's line, after its semicolon or at the end of the text, but not in a comment. */
const TRAILING_FENCE =
  /^(?!-- )(?=.*(?:```|~~~)[ \t]*$)((?:(?!```).)*; *|(?:[^`\n]|`[^`\n]+`)+(?=`+\s*$(?!\n)))(`{3,}|~{3,})[ \t]*$/;
/** Matches what an author may mean as a fence, and captures it and the text before it. */
const LOOSE_FENCE = new RegExp(`${LEADING_FENCE.source}|${TRAILING_FENCE.source}`, 'gm');
/** A block of Markdown holds other blocks, as when a whole chat message is fenced. */
const MAX_NESTING = 2;

/** Returns text of the same length whose lines end with `\n`, as the parser requires. */
const withPlainLineEnds = (text: string): string =>
  text.replace(/\r(?=\n)|\ufeff/g, ' ').replace(/[\r\u2028\u2029]/g, '\n');

/** Returns text of the same length in which each fence starts a line, and is alone on it. */
const isolateFences = (text: string): string =>
  text.replace(LOOSE_FENCE, (line, indent = '', leading = '', code = '', trailing = '') => {
    const before = code || ' '.repeat(indent.length);
    return `${before && `${before.slice(0, -1)}\n`}${leading}${trailing}`.padEnd(line.length);
  });

/** Finds the blocks in `copy`, and takes their contents from the same offsets of `text`. */
function parseBlocks(text: string, copy: string): readonly CodeBlock[] {
  const blocks: CodeBlock[] = [];
  for (const cursor = parser.parse(copy).cursor(); cursor.next();) {
    if (cursor.name !== 'FencedCode') continue;
    const { node, from, to } = cursor;
    const [open = node, close] = node.getChildren('CodeMark');
    const info = restOfLine(text, open.to);
    let [code, at] = ['', open.to + info.length];
    for (const quote of node.getChildren('QuoteMark')) {
      code += text.slice(at, quote.from);
      at = quote.to + Number(text[quote.to] === ' ');
    }
    code = `${code}${text.slice(at, close?.from ?? to)}`.replace(/^(?:\r?\n|\r)/, '');
    const fences = close ? ([open, close] as const) : ([open] as const);
    blocks.push({ from, to: close?.to ?? Math.max(to, at), fences, info: info.trim(), code });
  }
  return blocks;
}

/** True if every block is closed, and every other fence is inside a fence of a different kind. */
function isWellFormed(text: string, blocks: readonly CodeBlock[]): boolean {
  const hasFence = (part: string, fence = ''): boolean =>
    [...part.matchAll(LOOSE_FENCE)].some((match) => (match[2] ?? match[4])?.startsWith(fence));
  const isClean = ({ fences: [open, close] }: CodeBlock): boolean =>
    close !== undefined &&
    !hasFence(text.slice(open.to, close.from), text.slice(open.from, open.to));
  const gaps = [...blocks, null].map((block, i) => text.slice(blocks[i - 1]?.to, block?.from));
  return blocks.every(isClean) && !gaps.some((gap) => hasFence(gap));
}

interface Fenced {
  /** The text, with spaces in place of the extra fences, which enclose no code. */
  readonly text: string;
  readonly blocks: readonly CodeBlock[];
  readonly extraFences: readonly Span[];
}

export function findCodeBlocks(text: string, depth = 0): Fenced {
  const copy = withPlainLineEnds(text);
  const strict = parseBlocks(text, copy);
  const blocks = isWellFormed(copy, strict) ? strict : parseBlocks(text, isolateFences(copy));
  const extraFences =
    depth < MAX_NESTING ? blocks.flatMap((block) => findExtraFences(text, block)) : [];
  if (extraFences.length === 0) return { text, blocks, extraFences };
  const inner = findCodeBlocks(blankFences(text, extraFences), depth + 1);
  return { ...inner, extraFences: [...extraFences, ...inner.extraFences] };
}

/** Returns the block's fences if they wrap Markdown, or its first fence if that opens nothing. */
function findExtraFences(text: string, { from, fences, info, code }: CodeBlock): readonly Span[] {
  const [open, close] = fences;
  const isDivider = text[from] === '~' && info === '' && !close;
  // A selection that starts inside a block has only that block's closing fence.
  if (isDivider || text[from - 1] === ';') return [open];
  const isWrapper = /^(?:markdown|md|)$/i.test(info) && /^[ \t]*```.*```/ms.test(code);
  return isWrapper ? fences : [];
}

/** Replaces the fences and their labels with spaces. */
function blankFences(text: string, fences: readonly Span[]): string {
  let [result, at] = ['', 0];
  for (const fence of fences) {
    const { length } = restOfLine(text, fence.from);
    result += text.slice(at, fence.from) + ' '.repeat(length);
    at = fence.from + length;
  }
  return result + text.slice(at);
}

/** Matches a language with its attributes. Other text after a fence may be the first row of data. */
const LABEL = /^[`~]+ *[\w+#-]*(?: *\{.*\}| +\w+=.*)?[\s,;]*$/;

/** Returns the numbers, from 1, of the lines that hold only a code fence and its label. */
export function findFenceLines(text: string): ReadonlySet<number> {
  const { blocks, extraFences } = findCodeBlocks(text);
  const fences = [...blocks.flatMap((block) => block.fences), ...extraFences];
  const starts = new Set(fences.map(({ from }) => from));
  const numbers = new Set<number>();
  let [number, at] = [1, 0];
  for (const line of text.split(/(?<=\n|\r(?!\n))/)) {
    const fence = line.replace(/^[\s>]+/, '');
    at += line.length;
    if (starts.has(at - fence.length) && LABEL.test(fence)) numbers.add(number);
    number++;
  }
  return numbers;
}
