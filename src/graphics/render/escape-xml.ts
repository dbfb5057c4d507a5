/**
 * Matches characters that XML forbids even when escaped, such as control characters and unpaired
 * surrogates.
 */
const INVALID_XML_CHARS = /[^\t\n\r\x20-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu;

/** Escapes text for use as XML content or in a double-quoted attribute. */
export const escapeXml = (text: string): string =>
  text
    .replace(INVALID_XML_CHARS, '\ufffd')
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;');
