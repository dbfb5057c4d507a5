/** The code that `load-markdown.ts` loads, with the parser library. */
export { findFenceLines } from './code-blocks.ts';
export { readMarkdown, readUnfenced } from './read-markdown.ts';
