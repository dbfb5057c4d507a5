import { act, fireEvent } from '@testing-library/react';
import { beforeEach, expect, it, vi } from 'vitest';
import type { BatchRequest } from '../../analysis/lab/experiment.ts';
import { QUORUM_RULES_EXPERIMENT } from '../../analysis/lab/rules/rules-experiment.ts';
import { encodeLink } from '../../scenario/links/link.ts';
import { DEFAULT_RUN } from '../../scenario/presets.ts';
import { expand, follow, headline, pageText, reload } from '../kit/lessons.testkit.ts';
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
  const crash = { op: 'crash', target: 'W' } as const;
  await intervene(crash);
  await press('6');
  expect(get('combobox', 'Failures')).toHaveValue('random');
  const run = { ...DEFAULT_RUN, interventions: [{ at: { timeUs: 1_000, n: 0 }, act: crash }] };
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

it('keeps the number of runs in its settings and its link equal to those simulated', async () => {
  const pending: (() => void)[] = [];
  class SteppedWorker extends SilentWorker {
    onmessage: ((event: { data: unknown }) => void) | null = null;
    override postMessage(request?: BatchRequest): void {
      const { experiment, setup, from, to } = request!;
      if (experiment !== 'rules') return;
      const data = () => QUORUM_RULES_EXPERIMENT.runBatch(setup as never, from, to);
      pending.push(() => this.onmessage?.({ data: data() }));
    }
  }
  vi.stubGlobal('Worker', SteppedWorker);
  vi.spyOn(navigator, 'hardwareConcurrency', 'get').mockReturnValue(1);
  const finishBatch = async () => {
    await passTime(200);
    await act(async () => pending.shift()?.());
  };
  const simulated = async () => {
    while (pending.length > 0) await finishBatch();
    return Number(/Simulated: (\d+) runs/.exec(pageText())?.[1]);
  };
  const runsField = async () => {
    await expand('More');
    return get('combobox', 'Runs');
  };
  const { tab } = await renderLab({ lab: 'rules?of=4/6&ms=10' });
  expect(await simulated()).toBe(20);
  expect(await runsField()).toHaveValue('20');
  const first = tab.hash;
  await click('button', 'Simulate 1,000 runs');
  await finishBatch();
  await click('button', /^Stop/);
  const count = await simulated();
  expect([count > 20, count < 1_000]).toEqual([true, true]);
  expect(get('combobox', 'Runs')).toHaveValue(`${count}`);
  expect(get('button', 'Simulate 1,000 runs')).toBeVisible();
  await passTime(1_000);
  await reload(tab);
  expect(await simulated()).toBe(count);
  await follow(tab, first);
  expect(await simulated()).toBe(20);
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
