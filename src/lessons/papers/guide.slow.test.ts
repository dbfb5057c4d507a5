import { readFileSync } from 'node:fs';
import { describe, expect, it, vi } from 'vitest';
import { validateExperimentQuery } from '../../analysis/lab/validate-query.ts';
import { createPausedTestApp, createTestApp } from '../../app/app.testkit.ts';
import { decodeLink } from '../../scenario/links/link.ts';
import { findPresetRun, type PositionedRun } from '../../scenario/preset-run.ts';
import type { LogRecord } from '../../sim/aurora/volume/record.ts';
import { endOfInstant, millis } from '../../sim/engine/time.ts';
import { RELATED_SYSTEM_COMPARISONS } from './comparisons.ts';
import { PAPER_GUIDE } from './guide.ts';
import { sectionAnchor } from './papers.ts';
import { ONLINE_DDL_RUN, ZERO_DOWNTIME_PATCH_RUN } from './scripts.ts';

/** For each paper, maps every figure and table to the section that introduces it. */
const EXHIBIT_SECTIONS: Readonly<Record<number, Readonly<Record<string, string>>>> = {
  2017: {
    ...{ 'Figure 1': '1', 'Figure 2': '3.1', 'Figure 3': '3.2', 'Figure 4': '3.3' },
    ...{ 'Figure 5': '5', 'Figure 6': '6.1.1', 'Figure 7': '6.1.1', 'Figure 12': '7.4' },
    ...{ 'Table 1': '3.2', 'Table 3': '6.1.3', 'Table 4': '6.1.4' },
  },
  2018: {
    ...{ 'Figure 1': '1', 'Figure 2': '2.1', 'Figure 3': '2.3', 'Figure 4': '2.4' },
    'Figure 5': '4.1',
  },
};

const SOURCES = readFileSync('docs/sources.md', 'utf8');
const ids = [...PAPER_GUIDE, ...RELATED_SYSTEM_COMPARISONS].map(({ id }) => id);

describe('the paper guide', () => {
  it('has unique anchors, including one for each section', () => {
    expect(ids).toEqual([...new Set(ids)]);
    for (const { paper, section } of PAPER_GUIDE)
      expect(ids).toContain(sectionAnchor(paper, section));
  });

  it.each([2017, 2018])('lists each figure and table of the %i paper under its section', (year) => {
    const listed = PAPER_GUIDE.filter(({ paper }) => paper === year).flatMap(
      ({ section, exhibits = [] }) => exhibits.map((exhibit) => `${exhibit} §${section}`),
    );
    const expected = Object.entries(EXHIBIT_SECTIONS[year] ?? {}).map((pair) => pair.join(' §'));
    expect(new Set(listed)).toEqual(new Set(expected));
  });

  it('covers exactly the sections that docs/sources.md lists, in order', () => {
    const cited = [...SOURCES.matchAll(/^### SIGMOD'(\d\d) §([\d.]+)$/gm)].map(
      ([, year, section]) => `20${year} §${section}`,
    );
    const covered = new Set(PAPER_GUIDE.map(({ paper, section }) => `${paper} §${section}`));
    expect([...covered]).toEqual(cited);
  });

  it('cites only URLs from docs/sources.md for other systems', () => {
    const urls = RELATED_SYSTEM_COMPARISONS.flatMap(({ sources }) => sources.map(({ url }) => url));
    expect(urls.filter((url) => !SOURCES.includes(url))).toEqual([]);
  });

  it.each(PAPER_GUIDE)('opens the target of row $id', async ({ fragment, target }) => {
    // Simulating up to each start time would take seconds, so the time is checked in the link instead.
    const hash = fragment.replace(/&t=[^&]*/, '');
    const { store, player, questions } = (await createTestApp({ hash })).app;
    if ('question' in target) {
      await vi.waitUntil(() => questions.question, 30_000);
      expect(store.getState()).toMatchObject({ hidesTools: true, lesson: target.question });
    } else if ('step' in target) {
      await vi.waitUntil(() => questions.question, 30_000);
      expect(store.getState().lesson).toBe(target.step);
    } else if ('lab' in target) {
      expect(store.getState()).toMatchObject({
        hidesTools: false,
        tab: 'lab',
        labQuery: target.lab,
      });
      expect(validateExperimentQuery(target.lab)).toEqual([]);
    } else {
      const { scenario, view = 'cluster', speedMs = 1 } = target;
      const opening = typeof scenario === 'string' ? findPresetRun(scenario) : scenario;
      expect(player.run()).toEqual(opening?.run);
      expect(player.rateUs()).toBe(millis(speedMs));
      expect(decodeLink(fragment)).toMatchObject({ value: { link: { at: opening?.at } } });
      expect(store.getState()).toMatchObject({ hidesTools: false, tab: view });
    }
    expect(store.getState().linkProblem).toBeNull();
    expect(store.getState().toasts.filter(({ tone }) => tone === 'problem')).toEqual([]);
  });
});

it('shows the description of a scenario that a row opens', async () => {
  const row = PAPER_GUIDE.find(({ id }) => id === 'sigmod18-2-3');
  const { store } = (await createTestApp({ hash: row?.fragment ?? '' })).app;
  expect(store.getState().describedScenario?.id).toBe('figure-3-counted');
});

describe('the guide-only runs', () => {
  async function notesUntil({ run }: PositionedRun, untilMs: number) {
    const { app, api } = await createPausedTestApp();
    app.player.open(run, endOfInstant(millis(untilMs)));
    await app.player.settled();
    return api.events().flatMap(({ notes }) => notes);
  }

  it('add a column, and upgrade only the page that is written', async () => {
    const notes = await notesUntil(ONLINE_DDL_RUN, 30);
    const deltaKinds = notes.flatMap((note) =>
      note.type === 'mtr-closed'
        ? (note['records'] as readonly LogRecord[]).map(({ delta }) => delta.kind)
        : [],
    );
    expect(deltaKinds.filter((kind) => kind === 'add-columns')).toHaveLength(1);
    expect(deltaKinds.filter((kind) => kind === 'upgrade-leaf')).toHaveLength(1);
    expect(notes).toContainEqual(expect.objectContaining({ type: 'replied', rows: 120 }));
  });

  it('patch the writer and keep its sessions', async () => {
    const notes = await notesUntil(ZERO_DOWNTIME_PATCH_RUN, 250);
    const done = { type: 'writer-patch', state: 'done', sessions: 4 };
    expect(notes).toContainEqual(expect.objectContaining(done));
  });
});
