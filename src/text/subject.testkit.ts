import type { Caption } from './caption.ts';

const FILLERS = /^(an?|the|this|its?|is|are|has|have|and|but|so|to|of)$/;

const wordsOf = (text: string): readonly string[] =>
  (text.toLowerCase().match(/[\p{L}\d]+/gu) ?? []).filter((word) => !FILLERS.test(word));

/** True if the label asks a question, or has most of the headline's words and none of its own. */
export function labelRepeatsHeadline({ headline, subject }: Caption): boolean {
  const label = subject?.label ?? '';
  const [own, said] = [wordsOf(label), wordsOf(headline)];
  // A short name, such as "zone C", may well be most of a short headline.
  const isMost = own.length > Math.max(2, said.length / 2);
  return label.includes('?') || (isMost && own.every((word) => said.includes(word)));
}

const INTERNAL_NAMES = [
  /\b(undefined|null|NaN|Infinity)\b|\[object /g,
  // Identifiers, such as `timeUs`, `page:A1` and `old-vdl`.
  /\b[a-z]{2,}[A-Z:]\w+|\b(vdl|vcl|scl|pgcl|gap-\d+)\b/g,
  // The kind of a part, in place of its name.
  /Highlighted \((?!the |an? |zones? |[A-Z]|redo records|acknowledgments|messages between|recovery messages).*?\)/g,
];

/** Returns whatever in a picture's description comes from the code instead of the reader's language. */
export const findInternalNames = (description: string): readonly string[] =>
  INTERNAL_NAMES.flatMap((pattern) => description.match(pattern) ?? []);
