/** What XML takes in no form: control characters, and halves of characters. */
const INVALID_XML_CHARS = /[^\t\n\r\x20-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu;

/** A text as it stands in markup, between tags or in quotes. */
export const escapeXml = (text: string): string =>
  text
    .replace(INVALID_XML_CHARS, '\ufffd')
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;');
