import { expect, it, vi } from 'vitest';
import { encodeLink } from '../../../scenario/links/link.ts';
import { DEFAULT_RUN, findPreset } from '../../../scenario/presets.ts';
import {
  pageErrors,
  passTime,
  renderPage,
  runFramesUntil,
  settled,
} from '../../../tests/kit/render.testkit.tsx';
import { alertWith, click, get, renderWarmedUpRun } from '../../../tests/kit/workbench.testkit.ts';
import { scheduleForSeed } from '../../../verify/fuzz/batch.ts';

/** Accepts the logged errors that a test has injected. */
function expectOnlyErrors(message: string): void {
  expect(pageErrors.splice(0).filter((error) => !error.includes(message))).toEqual([]);
}

it('a damaged link shows an error and offers the default scenario', async () => {
  await renderPage({ hash: '#v1.z.broken' });
  expect(get('heading', 'This link could not be opened')).toBeVisible();
  await click('button', 'Open the default scenario');
  expect(get('toolbar', 'Cluster')).toBeVisible();
});

it('an internal engine error shows a card with Copy report and Step back', async () => {
  const { api } = await renderWarmedUpRun();
  // The random number generator multiplies whenever a message is sent.
  const multiply = vi.spyOn(Math, 'imul').mockImplementation(() => {
    throw new Error('VDL above VCL');
  });
  await settled(api.step('commit', 1));
  multiply.mockRestore();
  const card = alertWith('internal error')!;
  expect(card).toHaveTextContent('VDL above VCL. This is a bug in Redoscope.');
  const copy = vi.spyOn(navigator.clipboard, 'writeText');
  await click('button', 'Copy report', card);
  expect(get('button', 'Copied', card)).toBeVisible();
  // The run's light load is a setting of the user's.
  expect(copy.mock.lastCall?.[0]).toContain('The link is left out');
  expect(copy.mock.lastCall?.[0]).not.toContain('#v1.');
  expect(copy.mock.lastCall?.[0]).toMatch(/VDL above VCL.*State hash \w+.*first-write/s);
  await click('button', 'Step back', card);
  expect(card).toBeEmptyDOMElement();
  expect(api.position().timeUs).toBeLessThanOrEqual(600_000);
  expectOnlyErrors('VDL above VCL');
});

it('a stalled run pauses with a message, and the page stays usable', async () => {
  const task = { faults: 'reading', mutations: ['2017-eviction-as-printed'], engine: 6 } as const;
  const { config, seed, interventions } = scheduleForSeed(task, 207);
  const run = { scenario: { ...DEFAULT_RUN.scenario, config }, seed, interventions };
  const at = { timeUs: 50_000, n: 0 };
  const { api } = await renderPage({
    hash: encodeLink({ run, at, play: false, title: '', ui: {} }),
  });
  const card = alertWith('stopped making progress')!;
  expect(card).toHaveTextContent('The run with seed 207 stopped making progress at 45.052 ms');
  expect(api.position().timeUs).toBe(45_042);
  expect(get('region', 'Live run')).toHaveTextContent('45.042 ms');
  await click('button', 'Step back', card);
  expect(card).toBeEmptyDOMElement();
  expect(api.position().timeUs).toBeLessThan(45_042);
});

it.each([
  ['the workbench', ''],
  ['the first screen', '&simple=1'],
])(
  '%s warns about an older engine and offers to replay with the current one',
  async (_, parameters) => {
    const preset = findPreset('quiet')!;
    const scenario = { ...preset, config: { ...preset.config, replicas: 0, engine: 6 as const } };
    const crash = { at: { timeUs: 1_000, n: 0 }, act: { op: 'crash-zone', az: 'A' } } as const;
    const run = { scenario, seed: 1, interventions: [crash] };
    const link = encodeLink({
      run,
      at: { timeUs: 10_000_000, n: 0 },
      play: false,
      title: '',
      ui: {},
    });
    await renderPage({ hash: link + parameters });
    const notice = () => alertWith('made with an older version');
    await runFramesUntil(notice, 100);
    expect(notice()).toHaveTextContent('keeps its bugs');
    await click('button', 'Replay with the current engine', notice()!);
    await passTime(1_000);
    expect(notice()).toBeNull();
  },
);
