/** Two versions of a value may share a long beginning, so cutting off the end would make them look alike. */
import { graphemes } from './graphemes.ts';
import { isolateWord, MAX_CODE_UNITS, NULL_VALUE } from './word.ts';

/** A column's value before and after a write. Null means that the row did not exist. */
export interface ValueChange {
  readonly before: string | null;
  readonly after: string | null;
}

/** At most this much of the changed word, and of what precedes the change in it, has to be visible. */
const CONTEXT_LENGTH = 8;

/** Returns where the change starts in `text`, or -1 if `text` has no version of the value. */
function findChange(text: string, change: ValueChange): number {
  const [longer = '', shorter = ''] = [change.before ?? '', change.after ?? '']
    .map((value) => (value === NULL_VALUE ? 'NULL' : value))
    .sort((a, b) => b.length - a.length);
  let shared = 0;
  while (shared < shorter.length && longer[shared] === shorter[shared]) shared++;
  // Still older versions are recognized by the shared beginning. A short one must be a whole word.
  const [start = -1] = [longer, shorter, longer.slice(0, shared)]
    .map((v) => (v.length > 2 ? text.indexOf(v) : ` ${text} `.indexOf(` ${v} `)))
    .filter((index) => index >= 0);
  return start < 0 || longer === shorter ? -1 : start + shared;
}

/**
 * Drops the beginning of `text` if cutting off its end would hide the change. The caller still cuts
 * the end of the result.
 */
export function skipToChange(
  text: string,
  change: ValueChange | undefined,
  fits: (text: string) => boolean,
): string {
  const at =
    change && change.before !== null && !fits(text)
      ? Math.min(findChange(text, change), text.length - 1)
      : -1;
  if (at < 1) return text;
  const end = at + text.slice(at, at + CONTEXT_LENGTH).replace(/(?<=.) .*/, '').length;
  const mark = end < text.length ? '…' : '';
  if (fits(text.slice(0, end) + mark)) return text;
  const wordStart = text.lastIndexOf(' ', at - 1) + 1;
  const context = graphemes(text.slice(wordStart, at + 1)).slice(-CONTEXT_LENGTH - 1);
  let start = at + 1 - context.join('').length;
  // What names the value stays: the words before its quote, its row's key or its record's LSN.
  const [head = ''] = /^(.*“|#\d+ |\d+: )/.exec(text.slice(0, at)) ?? [];
  for (const character of context.slice(0, -1)) {
    if (start >= head.length && fits(`${head}…${text.slice(start, end)}${mark}`)) break;
    start += character.length;
  }
  // An ellipsis in place of one character, or of a direction mark, would save nothing.
  return start > head.length + 1 ? head + isolateWord(`…${text.slice(start)}`) : text;
}

/** Returns as much of a value as `quoteWord` needs to show the change. */
export const excerptOf = <V extends string | null>(value: V, change: ValueChange | undefined) =>
  value && skipToChange(value, change, ({ length }) => length <= MAX_CODE_UNITS);
