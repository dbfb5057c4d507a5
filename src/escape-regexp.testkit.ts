/**
 * Escapes `text` so that a regular expression matches it literally. `RegExp.escape` is not
 * available in all supported browsers.
 */
export const escapeRegExp = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&');
