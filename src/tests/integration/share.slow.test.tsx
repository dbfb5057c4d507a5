import { within } from '@testing-library/react';
import { describe, expect, it, vi } from 'vitest';
import { VIEW_TABS } from '../../app/store/views.ts';
import { decodeLink } from '../../scenario/links/link.ts';
import { decodePerfettoTrace } from '../../scenario/tools/trace.testkit.ts';
import { findInternalNames } from '../../text/subject.testkit.ts';
import { captureCurrentPicture } from '../../web/share/export/picture.ts';
import { download, pickFiles } from '../kit/files.testkit.ts';
import { clickButtons, expand, pageText } from '../kit/lessons.testkit.ts';
import { runFramesUntil, settled, user } from '../kit/render.testkit.tsx';
import { runSql } from '../kit/sql.testkit.ts';
import {
  click,
  fill,
  get,
  getAll,
  openView,
  press,
  renderWarmedUpRun,
} from '../kit/workbench.testkit.ts';

const dialog = () => get('dialog', 'Share');

async function openTab(name: string): Promise<void> {
  await clickButtons('Share', 'More options');
  await click('tab', name, dialog());
}

/** The run's light load is a setting of the user's, so its link stays out of files by default. */
const addLink = () => click('checkbox', /^Add the link/);

async function renderTab(name: string) {
  const page = await renderWarmedUpRun();
  await openTab(name);
  if (name === 'Data') await addLink();
  return page;
}

it('describes an exported picture as it is drawn', async () => {
  await renderWarmedUpRun();
  await click('button', 'Kill A2');
  await openTab('Picture');
  await addLink();
  const { text } = await download('SVG');
  expect(/<desc[^>]*>(.*?)<\/desc>/s.exec(text)?.[1]).toMatch(
    /^Five nodes left in groups 0 and 2: writes continue\. Highlighted \(A2\): 1 of 6 unavailable\. Storage nodes: A1 healthy, A2 down/,
  );
});

it('leaves a value of the user’s out of a picture’s caption, unless it has the link', async () => {
  const { app } = await renderWarmedUpRun();
  await runSql("SELECT 'secret'");
  vi.spyOn(app.viewExports, 'headline').mockReturnValue('You read “secret”.');
  const svg = (link: string | null) =>
    captureCurrentPicture(app, { theme: 'light', transparent: false, link })?.svg();
  expect(svg('https://example.test/')).toContain('You read “secret”.');
  expect(svg(null)).toContain('You read “…”.');
  expect(svg(null)).not.toContain('secret');
});

it('uses no internal name in the description of any view, which SVG and PNG share', async () => {
  const { app } = await renderWarmedUpRun();
  await click('button', 'Kill A2');
  for (const { title } of VIEW_TABS) {
    await openView(title);
    const capture = () =>
      captureCurrentPicture(app, { theme: 'light', transparent: false, link: '' });
    await runFramesUntil(capture);
    const [, description = ''] = /<desc>(.*?)<\/desc>/s.exec(capture()!.svg()) ?? [];
    expect(description, title).not.toContain('.,');
    expect(description, title).toMatch(/scenario/i);
    expect(findInternalNames(description), title).toEqual([]);
  }
});

it('includes only the chosen options in a link, and lists them', async () => {
  await renderWarmedUpRun();
  await click('tab', 'Log');
  await click('button', 'Share');
  expect(get('button', 'Copy link')).toHaveFocus();
  const readLink = () => {
    const opened = decodeLink((get('textbox', 'Link') as HTMLInputElement).value);
    return opened.ok ? opened.value.link : null;
  };
  expect(readLink()?.ui).toMatchObject({ view: 'log', rate: 1_000 });
  await click('button', 'More options');
  await expand(/^Include/);
  for (const name of [/view and selection/i, /speed/i, 'theme']) await click('checkbox', name);
  await fill(get('textbox', 'Title'), 'Look at this');
  await user.selectOptions(get('combobox', /^Opens/), 'from the beginning');
  expect(readLink()).toMatchObject({ ui: { theme: 'system' }, title: 'Look at this', at: null });
  await expand('What is in this link?');
  expect(dialog()).toHaveTextContent(/\d+ characters\. Short enough to paste anywhere\./);
  expect(dialog()).toHaveTextContent('the theme, and the title “Look at this”.');
  expect(dialog()).not.toHaveTextContent('Mermaid');
});

it('reports that a view in table mode has no picture to export', async () => {
  await renderWarmedUpRun();
  await press('Shift+T');
  await openTab('Picture');
  expect(dialog()).toHaveTextContent('There is no picture to export');
  expect(getAll('button', /SVG/)).toEqual([]);
});

describe('the Data tab', () => {
  it('exports events and metrics as CSV and JSON with units, range and link', async () => {
    const { api } = await renderTab('Data');
    const link = api.url();
    for (const [what, rowsKey, headers] of [
      ['Events', 'events', ['Time (µs, simulated)', 'What happened']],
      [
        'Metrics',
        'commits',
        ['Waited (µs, simulated)', '"Redo sent so far, each copy counted (bytes)"'],
      ],
    ] as const) {
      const [columns = '', ...rows] = (await download(`${what} as CSV`)).text.trimEnd().split('\n');
      for (const header of headers) expect(columns).toContain(header);
      expect(rows[0]?.endsWith(`,${link}`)).toBe(true);
      expect(rows.length).toBeGreaterThan(5);
      const data = JSON.parse((await download(`${what} as JSON`)).text);
      expect(Object.keys(data)[0]).toBe('link');
      expect(data).toMatchObject({ link, simulated: true });
      expect(data.range).toMatch(/(Events 1 to [\d,]+, up to this moment|from the beginning to)/);
      expect(data[rowsKey]).toHaveLength(rows.length);
      expect(Object.keys(data.columns)).toEqual(Object.keys(data[rowsKey][0]));
    }
    const opened = decodeLink(link);
    expect(opened.ok && opened.value.link.at).toEqual(api.position());
  });

  it('saves and copies a sequence diagram that includes its link', async () => {
    const { api } = await renderTab('Data');
    const { text } = await download('Sequence diagram for Mermaid');
    expect(text).toContain(`%% ${api.url()}\n`);
    expect(text).toMatch(/^sequenceDiagram\nautonumber\n/m);
    const copy = vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue();
    await click('button', /^Copy sequence diagram/);
    expect(pageText()).toContain('Sequence diagram copied');
    expect(copy).toHaveBeenCalledWith(text);
  });

  it('exports to Perfetto and ShiViz', async () => {
    const { api } = await renderTab('Data');
    const { tracks } = decodePerfettoTrace((await download('Trace for Perfetto')).bytes);
    expect(tracks.map(({ name }) => name)).toContain('Availability Zone B');
    expect(pageText()).toContain('Saved for Perfetto: all events from 0.000 ms to ');
    const [pattern = '', , , link, first = ''] = (await download('Log for ShiViz')).text.split(
      '\n',
    );
    expect(link).toBe(`# ${api.url()}`);
    expect(new RegExp(`^${pattern}$`).exec(first)?.groups).toMatchObject({ clock: '{"W":1}' });
  });

  it('saves a scenario file that opens the same run', async () => {
    const { api } = await renderWarmedUpRun();
    await settled(api.intervene({ op: 'crash', target: 'B2' }));
    await openTab('Data');
    const { text } = await download('Save this run as a file');
    const run = api.run();
    await press('Escape');
    await settled(api.open('busy'));
    await openTab('Web page');
    await pickFiles(() => click('button', /^Open a file/), { 'run.json': text });
    expect(api.run()).toEqual(run);
  });
});

describe('the Video tab', () => {
  async function setTimeRange(from: string, to: string): Promise<void> {
    await fill(get('textbox', /^From/i), from);
    await fill(get('textbox', /^To/i), to);
  }

  it('explains an unsupported browser and an invalid time range', async () => {
    await renderTab('Video');
    expect(dialog()).toHaveTextContent('This browser cannot create videos');
    expect(getAll('button', /^Create video/)).toEqual([]);
    await setTimeRange('soon', '3 ms');
    expect(within(dialog()).getByRole('alert')).toHaveTextContent('“soon” is not a valid time');
    await setTimeRange('3 ms', '9 s');
    expect(within(dialog()).getByRole('alert')).toHaveTextContent('the limit is 120');
  });
});
