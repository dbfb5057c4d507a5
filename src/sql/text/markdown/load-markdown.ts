/** Loads the Markdown reader, which only text with a code fence needs. */
import type * as Reader from './markdown-reader.ts';

export const MARKDOWN_LOAD_ERROR =
  'The Markdown reader could not be loaded. Check your connection and try again, or remove the code fences.';

let reader: typeof Reader | undefined;
/** Resolves when the latest download has ended, even if it failed. */
let download: Promise<unknown> = Promise.resolve();

/** Matches three backticks or tildes at the start of a line's content, or backticks at its end. */
const POSSIBLE_FENCE = /^[ \t\ufeff>*+\d.:)-]*(?:```|~~~)|```[ \t]*$/m;

/** False if the text cannot have a code block. Otherwise, the parser decides. */
export const mayHaveFence = (text: string): boolean => POSSIBLE_FENCE.test(text);

export const isReadable = (text: string): boolean => reader !== undefined || !mayHaveFence(text);

/**
 * Resolves to true once the text is readable, or to false if the download fails. Calls resolve in
 * order, so that text without a fence does not overtake an earlier one.
 */
export async function loadMarkdownFor(text: string): Promise<boolean> {
  if (!isReadable(text)) {
    const request = import('./markdown-reader.ts').then((loaded) => {
      reader = loaded;
    });
    download = Promise.allSettled([download, request]);
  }
  await download;
  return isReadable(text);
}

/** Entry points must call `loadMarkdownFor` first. */
export function markdownReader(): typeof Reader {
  if (!reader) throw new Error(MARKDOWN_LOAD_ERROR);
  return reader;
}

/** Returns the numbers, from 1, of the lines that hold only a code fence and its label. */
export const fenceLinesOf = (text: string): ReadonlySet<number> =>
  mayHaveFence(text) ? markdownReader().findFenceLines(text) : new Set();
