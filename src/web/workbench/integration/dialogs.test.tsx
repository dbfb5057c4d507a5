import { Blob } from 'node:buffer';
import { readFileSync } from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { browserUrl } from '../../../app/url/browser-url.ts';
import { renderPage, user } from '../../../tests/kit/render.testkit.tsx';
import { click, get, press, selectBySearch } from '../../../tests/kit/workbench.testkit.ts';
import { ActiveDialog } from '../dialogs/dialogs.tsx';

it('About links to the reference pages', async () => {
  await renderPage({ ui: <ActiveDialog /> });
  await selectBySearch('About Redoscope');
  const about = get('dialog', 'About Redoscope');
  expect(get('link', /glossary/i, about)).toHaveAttribute('href', './glossary.html');
  expect(get('link', /guide to the papers/i, about)).toHaveAttribute('href', './papers.html');
  expect(about).not.toHaveTextContent('wrong claim');
});

it('About links to the form “Wrong claim” of a known repository, without the run', async () => {
  const content = 'https://example.org/owner/redoscope/';
  const meta = Object.assign(document.createElement('meta'), { name: 'repository', content });
  document.head.append(meta);
  onTestFinished(() => meta.remove());
  const form = 'wrong-claim.yml';
  expect(readFileSync(`.github/ISSUE_TEMPLATE/${form}`, 'utf8')).toContain('name: Wrong claim');

  await renderPage({ ui: <ActiveDialog /> });
  await selectBySearch('About Redoscope');
  const link = get('link', 'Report a wrong claim', get('dialog', 'About Redoscope'));
  expect(link).toHaveAttribute('href', `${content}issues/new?template=${form}`);
  expect(link).toHaveAttribute('rel', 'noopener noreferrer');
});

it.each([
  ['denies access', { writeText: () => Promise.reject(new Error('not allowed')) }],
  ['is unavailable', undefined],
])('the link can be copied manually when the clipboard %s', async (_, clipboard) => {
  const { tab } = await renderPage({ ui: <ActiveDialog /> });
  vi.spyOn(navigator, 'clipboard', 'get').mockReturnValue(clipboard as unknown as Clipboard);
  tab.copyToClipboard = browserUrl.copyToClipboard;
  await press('c');
  await click('button', 'Copy link');
  expect(get('dialog', 'Share')).toHaveTextContent('Press Ctrl+C to copy the selected text');
  expect(get('textbox', 'Link')).toHaveFocus();
});

it('the exported picture of a protection group without records says which pages will appear there', async () => {
  await renderPage({ run: { id: 'first-write', config: { workload: { on: false } } } });
  await click('tab', 'Log');
  await user.selectOptions(get('combobox', 'Protection group'), '0');
  await click('button', 'Share');
  const share = get('dialog', 'Share');
  await click('button', 'More options', share);
  await click('tab', 'Picture', share);
  // jsdom cannot download a file, or read its own blobs with `text()`.
  vi.stubGlobal('Blob', Blob);
  vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue();
  const createUrl = vi.spyOn(URL, 'createObjectURL').mockReturnValue('blob:picture');
  await click('button', 'SVG', share);
  const svg = await (createUrl.mock.lastCall![0] as Pick<Blob, 'text'>).text();
  expect(svg).toContain('Group 0 has no redo records yet.');
  expect(svg).toMatch(/Writes to pages \d+–\d+ appear here\./);
});
