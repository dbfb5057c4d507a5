/** The first characters of files that are often renamed to `.csv`, and what to tell the user. */
const SIGNATURES: readonly (readonly [start: string | RegExp, message: string])[] = [
  ['%PDF-', 'This is a PDF document, not a CSV file.'],
  ['{\\rtf', 'This is a rich text (RTF) document, not a CSV file. Save it as plain text.'],
  [/^\s*<(?:!doctype|html|table|\?xml)\b/i, 'This is an HTML or XML document, not a CSV file.'],
  [/^\s*(?:\[\s*)?\{\s*"[^"]*"\s*:/, 'This is a JSON document, not a CSV file.'],
];

const SAMPLE_LENGTH = 4_096;
/** About one in ten random bytes is unprintable. */
const MAX_UNPRINTABLE_SHARE = 0.04;
/** Control and private-use characters, except those that text files use for layout. */
const UNPRINTABLE = /(?!\s)[\p{Cc}\p{Co}]/gu;

/** Returns a message if the text is clearly not CSV, and otherwise null. */
export function detectOtherFormat(text: string): string | null {
  const sample = text.slice(0, SAMPLE_LENGTH);
  const known = SIGNATURES.find(([start]) =>
    typeof start === 'string' ? sample.startsWith(start) : start.test(sample),
  );
  if (known) return known[1];
  const count = sample.match(UNPRINTABLE)?.length ?? 0;
  const isBinary = count > 2 && count > MAX_UNPRINTABLE_SHARE * sample.length;
  return isBinary ? 'This is a binary file, not a CSV file.' : null;
}
