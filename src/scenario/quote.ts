const MAX_QUOTE_LENGTH = 60;

export const truncateForQuote = (text: string): string =>
  text.length > MAX_QUOTE_LENGTH ? `${text.slice(0, MAX_QUOTE_LENGTH)}…` : text;

/** Quotes an untrusted value for an error message, truncating it if it is long. */
export const quoteValue = (value: unknown): string => `"${truncateForQuote(stringify(value))}"`;

function stringify(value: unknown): string {
  if (typeof value === 'string') return value;
  try {
    return JSON.stringify(value) ?? String(value);
  } catch {
    // `JSON.stringify` throws on circular references and on BigInt values.
    return typeof value === 'object' ? 'an object' : String(value);
  }
}

const MAX_NAMES = 16;

export const formatTruncatedList = (names: readonly string[]): string =>
  names.length <= MAX_NAMES
    ? names.join(', ')
    : `${names.slice(0, MAX_NAMES).join(', ')}, and more`;
