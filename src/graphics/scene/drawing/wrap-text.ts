import type { MeasureText } from './display-list.ts';

/** Breaks text at spaces into lines of at most `maxWidth` pixels. A longer word gets its own line. */
export function wrapText(
  text: string,
  font: string,
  maxWidth: number,
  measure: MeasureText,
): readonly string[] {
  const lines: string[] = [];
  for (const word of text.split(' ')) {
    const line = lines.at(-1);
    const longer = line === undefined ? word : `${line} ${word}`;
    if (line === undefined || measure(longer, font) > maxWidth) lines.push(word);
    else lines[lines.length - 1] = longer;
  }
  return lines;
}
