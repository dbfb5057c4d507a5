const LONGEST_QUOTE = 60;

export const clipped = (text: string): string =>
  text.length > LONGEST_QUOTE ? `${text.slice(0, LONGEST_QUOTE)}…` : text;

/** Anything from outside, short enough to be shown. */
export const quoted = (value: unknown): string => `"${clipped(written(value))}"`;

function written(value: unknown): string {
  if (typeof value === 'string') return value;
  try {
    return JSON.stringify(value) ?? String(value);
  } catch {
    // It has itself in it, or numbers that JSON does not know.
    return typeof value === 'object' ? 'an object' : String(value);
  }
}

const MAX_NAMES = 16;

/** Names to choose from, not so many that nobody reads them. */
export const shortList = (names: readonly string[]): string =>
  names.length <= MAX_NAMES
    ? names.join(', ')
    : `${names.slice(0, MAX_NAMES).join(', ')}, and more`;
