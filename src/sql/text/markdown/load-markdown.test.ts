import { afterEach, beforeEach, expect, it, vi } from 'vitest';

const FENCED = '```sql\nSELECT 1;\n```';

// Test files share their modules, so another file may have loaded the reader.
beforeEach(() => void vi.resetModules());
afterEach(() => {
  vi.doUnmock('./markdown-reader.ts');
  vi.resetModules();
});

it('loads the reader only for a fence, and keeps the order of the calls', async () => {
  const { isReadable, loadMarkdownFor } = await import('./load-markdown.ts');
  await loadMarkdownFor("SELECT '~~~', '```'");
  expect(isReadable(FENCED)).toBe(false);
  const [texts, order] = [[FENCED, 'SELECT 2', FENCED, 'SELECT 3'], [] as string[]];
  await Promise.all(texts.map((text) => loadMarkdownFor(text).then(() => order.push(text))));
  expect(order).toEqual(texts);
  expect(isReadable(FENCED)).toBe(true);
});

it('fails only the text that needs a failed download, and tries again', async () => {
  vi.doMock('./markdown-reader.ts', () => Promise.reject(new Error('offline')));
  const { loadMarkdownFor } = await import('./load-markdown.ts');
  expect(await Promise.all([FENCED, 'SELECT 2'].map(loadMarkdownFor))).toEqual([false, true]);
  vi.doUnmock('./markdown-reader.ts');
  expect(await loadMarkdownFor(FENCED)).toBe(true);
});
