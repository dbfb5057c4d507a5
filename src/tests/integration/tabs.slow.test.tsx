import { within } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { SETTINGS_STORAGE_KEY } from '../../app/store/raw-settings.ts';
import { MemoryTab } from '../../app/url/memory-tab.testkit.ts';
import { currentExportCaption } from '../../web/share/export/export-caption.ts';
import { expand, pageText } from '../kit/lessons.testkit.ts';
import { currentPage, passTime, renderPage, settle } from '../kit/render.testkit.tsx';
import { runSql } from '../kit/sql.testkit.ts';
import {
  click,
  get,
  getAll,
  intervene,
  openPanel,
  openView,
  press,
  reopenLink,
  seek,
  selectBySearch,
  textsOf,
} from '../kit/workbench.testkit.ts';

const selected = (list: 'Views' | 'Panels') =>
  within(get('tablist', list)).queryByRole('tab', { selected: true })?.textContent;
const hasSteps = () => currentPage().director.hasSteps();

it('opens “What happened” beside each view, but Inspect beside the Lab', async () => {
  await renderPage({ run: 'one-row' });
  const titles = textsOf(getAll('tab', undefined, get('tablist', 'Views')));
  expect(titles).toEqual(['Cluster', 'Log', 'Space-time', 'Metrics', 'Compare', 'Lab']);
  await selectBySearch('The Lab');
  expect([selected('Views'), selected('Panels')]).toEqual(['Lab', 'Inspect']);
  for (const title of titles.slice(0, -1)) {
    await click('tab', title, get('tablist', 'Views'));
    expect(selected('Panels'), title).toBe('What happened');
  }
});

it('opens the Lab from Contents', async () => {
  await renderPage({ hash: '#q=course' });
  await click('button', 'The Lab');
  expect(get('tabpanel', 'Lab')).toBeVisible();
});

it('folds a view’s controls below a list of actions', async () => {
  await renderPage({ run: 'one-row' });
  await intervene({ op: 'crash', target: 'B2' });
  await seek(200_000);
  await click('tab', 'Metrics');
  expect(getAll('heading', /^Whole run/)).toEqual([]);
  await expand('Figures and controls');
  expect(get('region', 'What happened')).toHaveTextContent('B2');
  expect(get('heading', /^Whole run/)).toBeVisible();
});

it('shows Inspect for as long as something is selected', async () => {
  await renderPage({ run: 'one-row' });
  await selectBySearch('A1');
  await reopenLink();
  await click('button', /^Clear the selection/);
  expect(selected('Panels')).toBe('What happened');
  expect(get('complementary')).toHaveFocus();
});

it('prefers a saved panel, but not the default that earlier releases stored', async () => {
  const tab = new MemoryTab();
  tab.localStorage.set(SETTINGS_STORAGE_KEY, '{"panel":{"open":"inspect","size":30}}');
  await renderPage({ tab });
  expect(selected('Panels')).toBe('What happened');
  await openPanel('Inspect');
  const next = new MemoryTab();
  next.localStorage.set(SETTINGS_STORAGE_KEY, tab.localStorage.get(SETTINGS_STORAGE_KEY)!);
  await renderPage({ tab: next });
  expect(selected('Panels')).toBe('Inspect');
  await openPanel('What happened');
  await openView('Lab');
  expect(selected('Panels')).toBe('What happened');
  expect(get('tablist', 'Experiments')).toBeVisible();
});

describe('steps that start in Log', () => {
  async function stepFromLog() {
    const page = await renderPage({ run: 'one-row' });
    await seek(100_000);
    await click('tab', 'Log');
    await click('button', 'Step through a write');
    await passTime(2_000);
    expect([selected('Views'), hasSteps()]).toEqual(['Cluster', true]);
    return page;
  }

  const EXITS: Record<string, (tab: MemoryTab) => unknown> = {
    'pressing Escape': () => press('Escape'),
    'its key': () => press('2'),
    'going back': (tab) => tab.back(),
    'its tab, after another view': async () => {
      await click('tab', 'Metrics');
      await click('tab', 'Log');
    },
    'the bar, after a reload': async (tab) => {
      tab.unload();
      await renderPage({ tab });
      expect(selected('Views')).toBe('Cluster');
      await click('button', 'Back to Log');
    },
  };

  it.each(Object.entries(EXITS))('return to it by %s', async (_, leave) => {
    await leave((await stepFromLog()).tab);
    await settle();
    expect([selected('Views'), hasSteps()]).toEqual(['Log', false]);
  });

  it('are in Cluster for a link, an export and a command', async () => {
    await stepFromLog();
    const { app } = await reopenLink();
    expect(currentExportCaption(app).title).toMatch(/: Cluster$/);
    await press('1');
    await selectBySearch('Kill a node');
    expect(get('button', 'Back to Log')).toBeVisible();
  });

  it('return to it from a typed read', async () => {
    await renderPage({ hash: '#q=own' });
    await click('tab', 'Log');
    await click('button', /^Step through/, await runSql('SELECT * FROM orders WHERE id = 1010'));
    expect(selected('Views')).toBe('Cluster');
    await click('button', 'Back to the SQL');
    expect([selected('Views'), selected('Panels')]).toEqual(['Log', 'SQL']);
  });
});

describe('zooming out on the first screen', () => {
  it('keeps the volume map', async () => {
    const { app } = await renderPage({ hash: '#q=terabyte' });
    await press('-');
    expect(app.questions.zoom.name).toBeNull();
  });

  it('names no part or question at 10 GB', async () => {
    const { app } = await renderPage({ hash: '#q=home' });
    await press('-');
    expect(app.questions.zoom.name).toBe('volume');
    expect(pageText()).not.toMatch(/Part 1|the question/);
    await click('button', 'Back to the cluster');
    expect(app.questions.zoom.name).toBeNull();
  });
});
