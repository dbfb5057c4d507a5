import { deflateRawSync } from 'node:zlib';
import { within } from '@testing-library/react';
import { expect, it } from 'vitest';
import { serializeScenarioFile } from '../../scenario/files/file.ts';
import { LARGE_RUN } from '../../scenario/files/large-run.testkit.ts';
import { encodeLink } from '../../scenario/links/link.ts';
import { DEFAULT_RUN, findPreset } from '../../scenario/presets.ts';
import type { Run } from '../../scenario/run.ts';
import { ENGINE_VERSION } from '../../sim/aurora/settings/engine-version.ts';
import { openFiles } from '../kit/files.testkit.ts';
import { follow } from '../kit/lessons.testkit.ts';
import { currentPage, renderPage } from '../kit/render.testkit.tsx';
import { click, get, getAll, press, seek } from '../kit/workbench.testkit.ts';

function readFingerprint() {
  const { hash, position } = currentPage().api.api;
  return { hash: hash(), position: position() };
}

/** Asserts that the workbench is shown and responds to the step key. */
async function expectResponsive(): Promise<void> {
  expect(get('tab', 'Cluster')).toHaveAttribute('aria-selected', 'true');
  const before = readFingerprint();
  await press('.');
  expect(readFingerprint()).not.toEqual(before);
}

const BUSY: Run = {
  scenario: findPreset('busy')!,
  seed: 7,
  interventions: Array.from({ length: 12 }, (_, i) => ({
    at: { timeUs: 1_000 * i, n: 0 },
    act: { op: 'drop-next', target: `B${1 + (i % 2)}` },
  })),
};
const link = encodeLink({ run: BUSY, at: null, play: false, title: '', ui: {} });

/** Builds a link with an arbitrary payload, bypassing the app's encoder. */
const linkWithPayload = (payload: string): string =>
  `#v1.j.${Buffer.from(payload).toString('base64url')}&t=1ms`;
const payload = (fields: object): string =>
  JSON.stringify({ sc: 'quiet', seed: 1, ev: ENGINE_VERSION, ...fields });
const bomb = deflateRawSync(Buffer.alloc(8 * 1024 * 1024)).toString('base64url');

const BAD_LINKS: readonly (readonly [label: string, fragment: string, message: RegExp])[] = [
  ['damaged', `${link.slice(0, 12)}AAAA${link.slice(16)}`, /damaged|cut off/],
  ['truncated', link.slice(0, Math.floor(link.length / 2)), /cut off/],
  ['oversized', `#v1.j.${'A'.repeat(70_000)}`, /too large/],
  ['a decompression bomb', `#v1.z.${bomb}`, /too large/],
  [
    'from a future version',
    '#v9.d.I0YNAA',
    /newer version of Redoscope \(format v9; this version reads v\d+\)/,
  ],
  ['without a payload', '#&t=5ms', /damaged/],
  ['with an unknown act', linkWithPayload(payload({ iv: [[0, 0, 'format-disk']] })), /format-disk/],
  [
    'with an unknown scenario',
    linkWithPayload(payload({ sc: 'no-such' })),
    /Unknown scenario "no-such"/,
  ],
  ['with an unknown field', linkWithPayload(payload({ script: 'alert(1)' })), /"script"/],
  [
    'with a target that is markup',
    linkWithPayload(payload({ iv: [[0, 0, 'crash', '<b>B2</b>']] })),
    /./,
  ],
];

it('shows an error and a way to continue for a damaged, oversized, too new or hostile link', async () => {
  const { tab } = await renderPage();
  for (const [label, fragment, message] of BAD_LINKS) {
    await follow(tab, fragment);
    const problem = within(get('main', 'Link problem'));
    expect(problem.getByRole('alert'), label).toHaveTextContent(message);
    expect(problem.getByRole('alert'), label).toHaveTextContent(/\.$/);
    // The bad link stays in the URL so that the user can inspect it.
    expect(tab.hash, label).toBe(fragment);
    await click('button', 'Show the raw data');
    expect(get('textbox', 'Link'), label).toHaveValue(fragment);
    await press('Escape');
    expect(problem.getByRole('button', { name: 'Copy details' })).toBeVisible();
    await click('button', 'Open the default scenario');
    await expectResponsive();
  }
});

it('offers a reload for a preset that a later release may have added, but not for a truncated link', async () => {
  const { tab } = await renderPage();
  await follow(tab, linkWithPayload(payload({ sc: 'petabyte' })));
  expect(get('main', 'Link problem')).toHaveTextContent('may need a newer version');
  expect(get('button', 'Reload')).toBeVisible();
  await follow(tab, link.slice(0, 20));
  expect(get('main', 'Link problem')).not.toHaveTextContent('Reload');
});

it('recovers from a bad link with the default scenario, not the previous run', async () => {
  const { api, tab } = await renderPage({ run: 'busy' });
  await seek(5_000);
  await follow(tab, '#v1.z.broken');
  await click('button', 'Open the default scenario');
  expect(get('tab', 'Cluster')).toHaveAttribute('aria-selected', 'true');
  const { scenario, seed } = api.run();
  expect([scenario.id, seed]).toEqual([DEFAULT_RUN.scenario.id, DEFAULT_RUN.seed]);
});

const BAD_FILES: readonly (readonly [name: string, text: string, message: RegExp])[] = [
  ['cut.json', '{"format": "redoscope-scen', /This is not a scenario file/],
  ['picture.json', '\u0000PNG', /The file is not text/],
  ['other.json', '{"format": "excalidraw", "version": 2}', /This is not a scenario file/],
  [
    'new.json',
    '{"format": "redoscope-scenario", "version": 99, "preset": "quiet"}',
    /newer version of Redoscope \(format v99; this version reads v\d+\)/,
  ],
  ['huge.json', `{"format": "${'x'.repeat(4_200_000)}"}`, /too large to be a scenario/],
];

it('shows an error for an invalid scenario file, and leaves the run unchanged', async () => {
  await renderPage({ run: 'busy' });
  await seek(5_000);
  const before = readFingerprint();
  for (const [name, text, message] of BAD_FILES) {
    await openFiles({ [name]: text });
    const notices = () => getAll('alert').filter(({ textContent }) => message.test(textContent));
    expect(notices(), name).toHaveLength(1);
    await click('button', /^Dismiss/, notices()[0]);
    expect(notices(), name).toEqual([]);
    expect(readFingerprint()).toEqual(before);
  }
  await expectResponsive();
});

it('reopens a saved run that is larger than any file to import', async () => {
  await renderPage({ run: 'busy' });
  await openFiles({ 'large.json': serializeScenarioFile(LARGE_RUN) });
  expect(currentPage().api.api.run().interventions).toEqual(LARGE_RUN.interventions);
});
