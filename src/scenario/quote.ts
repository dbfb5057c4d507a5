const MAX_QUOTE_LENGTH = 60;

export const truncateText = (text: string): string =>
  text.length > MAX_QUOTE_LENGTH ? `${text.slice(0, MAX_QUOTE_LENGTH)}…` : text;

/** Anything from outside, short enough to be shown. */
export const quoteValue = (value: unknown): string => `"${truncateText(stringify(value))}"`;

function stringify(value: unknown): string {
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
export const formatTruncatedList = (names: readonly string[]): string =>
  names.length <= MAX_NAMES
    ? names.join(', ')
    : `${names.slice(0, MAX_NAMES).join(', ')}, and more`;
