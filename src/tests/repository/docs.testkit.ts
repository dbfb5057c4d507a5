import { readdirSync, readFileSync } from 'node:fs';

export const DOC_PAGES = [
  'README.md',
  ...readdirSync('docs')
    .filter((name) => name.endsWith('.md'))
    .map((name) => `docs/${name}`),
];

export interface CodeBlock {
  readonly page: string;
  /** The word after the opening fence; empty if there is none. */
  readonly language: string;
  readonly code: string;
}

const FENCE = /^ *(`{3,}|~{3,})(.*)\n([\s\S]*?)^ *\1/gm;

/** Every fenced block in the docs, in reading order. */
export const CODE_BLOCKS: readonly CodeBlock[] = DOC_PAGES.flatMap((page) =>
  [...readFileSync(page, 'utf8').matchAll(FENCE)].map(([, , language = '', code = '']) => ({
    page,
    language: language.trim(),
    code,
  })),
);

/** Returns the code of each block in `page` that is tagged with `language`. */
export const examplesIn = (page: string, language: string): readonly string[] =>
  CODE_BLOCKS.filter((block) => block.page === page && block.language === language).map(
    ({ code }) => code,
  );

export const isNodeExample = (code: string): boolean => code.includes("from 'redoscope'");
