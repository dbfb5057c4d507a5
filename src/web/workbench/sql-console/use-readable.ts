import { useEffect, useReducer } from 'react';
import { isReadable, loadMarkdownFor } from '../../../sql/text/markdown/load-markdown.ts';

/** Loads the Markdown reader if the text needs it. Returns true once `readSql` can read the text. */
export function useReadable(text: string): boolean {
  const [, rerender] = useReducer((count: number) => count + 1, 0);
  const isReady = isReadable(text);
  useEffect(() => {
    if (!isReady) void loadMarkdownFor(text).then(rerender);
  }, [isReady, text]);
  return isReady;
}
