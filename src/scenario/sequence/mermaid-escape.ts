/**
 * Words that Mermaid treats as syntax anywhere in a line.
 *
 * - `end` closes a block.
 * - `style` and `classDef` make Mermaid drop the line's last character if the line contains an
 *   entity code such as `#35;`.
 * - `wrap:` and `nowrap:` are settings.
 */
const RESERVED_WORDS = /\b(?:end|style|classDef|wrap|nowrap)\b/gi;

/** Characters that end a Mermaid statement, or start a comment, markup, an entity or a formula. */
const SPECIAL_CHARS = /[#;<>%&$]/g;

const toEntity = (character: string): string => `#${character.charCodeAt(0)};`;

/** Escapes text so that Mermaid displays it literally, on one line. */
export const escapeMermaidText = (text: string): string =>
  toSingleLine(text)
    .replace(SPECIAL_CHARS, toEntity)
    .replace(RESERVED_WORDS, (word) => `${toEntity(word)}${word.slice(1)}`);

/**
 * Formats text as a Mermaid comment. Breaks up "%{", which Mermaid would parse as a configuration
 * directive.
 */
export const mermaidComment = (text: string): string =>
  `%% ${toSingleLine(text).replaceAll('%{', '% {')}`;

/** Replaces each run of whitespace, line breaks and control characters with one space. */
export const toSingleLine = (text: string): string =>
  text.replace(/[\p{Cc}\p{Zl}\p{Zp}\s]+/gu, ' ').trim();
