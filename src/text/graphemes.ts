let segmenter: Intl.Segmenter | undefined;

/** Splits text into the characters that a reader sees, so that an emoji or an accent stays whole. */
export function graphemes(text: string): readonly string[] {
  // Labels are mostly ASCII, and segmenting is slow. Firefox has no segmenter before version 125.
  if (/^[ -~]*$/.test(text) || !Intl.Segmenter) return [...text];
  segmenter ??= new Intl.Segmenter('en');
  return Array.from(segmenter.segment(text), ({ segment }) => segment);
}
