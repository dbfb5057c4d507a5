/** Returns what a sticky pattern matches at a position, or an empty string. */
export function matchAt(pattern: RegExp, text: string, at: number): string {
  pattern.lastIndex = at;
  return pattern.exec(text)?.[0] ?? '';
}

export const restOfLine = (text: string, at: number): string => matchAt(/.*/y, text, at);
