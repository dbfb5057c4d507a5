import { fireEvent } from '@testing-library/react';
import { beforeEach, expect, it, vi } from 'vitest';
import { encodeLink } from '../../scenario/links/link.ts';
import { DEFAULT_RUN } from '../../scenario/presets.ts';
import { follow, headline, pageText, reload } from '../kit/lessons.testkit.ts';
import { passTime, renderPage, runFramesUntil } from '../kit/render.testkit.tsx';
import { click, get, intervene, openView, press } from '../kit/workbench.testkit.ts';

const renderLab = (ui: Record<string, string>) => renderPage({ hash: linkTo(ui) });
const linkTo = (ui: Record<string, string>): string =>
  encodeLink({ run: DEFAULT_RUN, at: null, play: false, title: '', ui: { view: 'lab', ...ui } });

/** Never replies, so that an experiment keeps running. */
class SilentWorker extends EventTarget {
  postMessage(): void {}
  terminate(): void {}
}

beforeEach(() => void vi.stubGlobal('Worker', SilentWorker));

it('defaults to a higher node failure rate from its tab than from a link without settings', async () => {
  await renderPage();
  await openView('Lab');
  expect(get('combobox', 'Each node fails')).toHaveValue('3000');
  await renderLab({});
  expect(get('combobox', 'Each node fails')).toHaveValue('10000');
});

it('opens with random failures after a crash, but replays the crash for a link without settings', async () => {
  await renderPage();
  const act = { op: 'crash', target: 'W' } as const;
  await intervene(act);
  await press('6');
  expect(get('combobox', 'Failures')).toHaveValue('random');
  const run = { ...DEFAULT_RUN, interventions: [{ at: { timeUs: 1_000, n: 0 }, act }] };
  await renderPage({
    hash: encodeLink({ run, at: null, play: false, title: '', ui: { view: 'lab' } }),
  });
  expect(get('combobox', 'Failures')).toHaveValue('by-hand');
});

it('starts a search automatically, stops it, and restarts it for another rule', async () => {
  const searching = 'Searching for a run that fails without this rule.';
  const { tab } = await renderLab({ lab: 'broken?rule=three-writes' });
  await runFramesUntil(() => pageText().includes(searching));
  await click('button', /^Stop/);
  expect(get('button', 'Break the rule')).toBeVisible();
  expect(pageText()).not.toContain(searching);
  await follow(tab, linkTo({ lab: 'broken?rule=no-checksum' }));
  expect(get('combobox', 'Rule')).toHaveValue('no-checksum');
  await runFramesUntil(() => pageText().includes(searching));
});

it('updates the answer and the URL when a slider moves', async () => {
  const answer = () => headline().textContent;
  const { tab } = await renderLab({ lab: 'quorum' });
  expect(answer()).toMatch(/once in 5\.2 years\. With 4 of 6: once in/);
  const zone = get('slider', /^Each AZ fails/);
  expect(zone).toHaveAttribute('aria-valuetext', 'once in 10 years');
  const before = tab.hash;
  fireEvent.change(zone, { target: { value: 0 } });
  await passTime(1_000);
  expect(zone).toHaveAttribute('aria-valuetext', 'once in 30 days');
  const changed = answer();
  expect(changed).toMatch(/\d+ times a year\./);
  expect(tab.hash).not.toBe(before);
  await reload(tab);
  expect(answer()).toBe(changed);
});
