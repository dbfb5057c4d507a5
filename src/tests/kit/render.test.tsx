import { expect, it } from 'vitest';
import { pageErrors, renderPage } from './render.testkit.tsx';
import { click, press } from './workbench.testkit.ts';

it('collects an exception in an event handler, which would fail the test', async () => {
  const fail = (): void => {
    throw new Error('injected failure');
  };
  await renderPage({ ui: <button type="button" aria-label="Fail" onClick={fail} /> });
  await click('button', 'Fail');
  expect(pageErrors.splice(0)).toContainEqual(expect.stringContaining('injected failure'));
});

it('disconnects a page from the keyboard when the next one opens', async () => {
  const pages = [await renderPage({ ui: null }), await renderPage({ ui: null })];
  await press('?');
  expect(pages.map(({ app }) => app.store.getState().dialog)).toEqual([null, 'help']);
});
