/**
 * Models how a program such as a mail client alters text that contains a link. `at`, from 0 to 1,
 * selects the position or line width.
 */
type Transform = (text: string, at: number) => string;

export const PAGE_URL = 'https://example.org/redoscope/';

const insertAt = (text: string, at: number, inserted: string): string => {
  const index = Math.floor(at * text.length);
  return text.slice(0, index) + inserted + text.slice(index);
};
/** Wraps text at 40 to 99 characters, adding `end` before each line break and `start` after it. */
const wrapLines = (text: string, at: number, end = '', start = ''): string => {
  const width = 40 + Math.floor(at * 60);
  // Never split the quoted-printable escape "=3D" across lines.
  const piece = new RegExp(`(?:=3D|.){1,${width}}`, 'g');
  const lines = text.split('\n').flatMap((line) => line.match(piece) ?? ['']);
  return lines.join(`${end}\n${start}`);
};
const surround = (before: string, after: string): Transform => {
  return (text) => before + text + after;
};

export const TRANSFORMS: Readonly<Record<string, Transform>> = {
  // Email
  'line-wrapped': (text, at) => wrapLines(text, at),
  'wrapped as format=flowed': (text, at) => wrapLines(text, at, ' '),
  'quoted in a reply': (text, at) => `> ${wrapLines(text, at, '', '> ')}`,
  'quoted twice': (text, at) => `>> ${wrapLines(text, at, '', '>> ')}`,
  'quoted-printable': (text, at) => wrapLines(text.replaceAll('=', '=3D'), at, '='),
  'in angle brackets': surround('<', '>'),
  'wrapped by a link scanner': (text) =>
    `https://guard.example/?url=${encodeURIComponent(text)}&data=05%7C02&reserved=0`,
  // Chat
  'at the end of a sentence': surround('Look at this: ', '.'),
  'in parentheses': surround('(see ', ')'),
  'in quotes': surround('"', '"'),
  'in single quotes': surround("'", "'"),
  'before a comma': surround('', ', and tell me'),
  'before a space': surround('', ' it stops here'),
  'before another paragraph': surround('', '\n\nThanks, and see you'),
  'in bold': surround('**', '**'),
  'in italics': surround('_', '_'),
  'as Markdown': surround('[the moment](', ')'),
  'as Markdown with the URL as its text': (text) => `[${text}](${text})`,
  'escaped for Markdown': (text) => text.replace(/[_*~[\]()#-]/g, '\\$&'),
  'in HTML': (text) => `<a href="${text.replaceAll('&', '&amp;')}">`,
  'with numeric HTML entities': (text) =>
    text.replace(/[&#=_]/g, (char) => `&#${char.charCodeAt(0)};`),
  'with a zero-width space': (text, at) => insertAt(text, at, '\u200b'),
  'with a soft hyphen': (text, at) => insertAt(text, at, '\u00ad'),
  'with bidirectional isolates': surround('\u2068', '\u2069'),
  'followed by a byte-order mark': surround('\ufeff', '\ufeff'),
  // Trackers and address bars
  'with a tracker before its fragment': (text) =>
    text.replace(/#(?=v1|tour)/, '?fbclid=IwAR0_x-1#'),
  'with a tracker appended': surround('', '?fbclid=IwAR0_x-1'),
  'with UTM parameters appended': surround('', '&utm_source=news&utm_medium=mail'),
  'with a text fragment appended': surround('', ':~:text=six%20copies'),
  'with & escaped': (text) => text.replaceAll('&', '%26'),
  'with = escaped': (text) => text.replaceAll('=', '%3D'),
  'with _ escaped': (text) => text.replaceAll('_', '%5F'),
  'with # escaped': (text) => text.replaceAll('#', '%23'),
  'fully URL-encoded': (text) => encodeURIComponent(text),
  'joined by an address bar': (text, at) => `${wrapLines(text, at, '', '> ')}`.replaceAll('\n', ''),
  'escaped for a shell': (text) => text.replace(/[&#=?()<>;]/g, '\\$&'),
};

/**
 * Transforms that are applied last, and only to single-line text, when the URL is pasted into a
 * shell or a program.
 */
export const FINAL_TRANSFORMS: typeof TRANSFORMS = {
  'with shell line continuations': (text, at) =>
    text.includes('\n') ? text : wrapLines(text, at, '\\'),
  'in JSON': (text) =>
    text.includes('\n')
      ? text
      : JSON.stringify(text).replaceAll('&', '\\u0026').replaceAll('=', '\\u003d'),
};
