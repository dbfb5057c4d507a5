import { describe, expect, it } from 'vitest';
import { IDLE_CONFIG } from '../../../scenario/demonstrations/base-config.ts';
import { createAuroraModel } from '../../../sim/aurora/aurora.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { Intervention } from '../../../sim/aurora/intervention.ts';
import type { AuroraNote } from '../../../sim/aurora/notes/notes.ts';
import { buildClusterView } from '../../../sim/aurora/view/cluster-view.ts';
import type { PageNo } from '../../../sim/database/ids.ts';
import { applyDelta } from '../../../sim/database/pages/delta.ts';
import {
  CATALOG_PAGE,
  initialSpaceBitmap,
  spaceMapPageOf,
} from '../../../sim/database/pages/layout.ts';
import { catalogBodyOf, type Page } from '../../../sim/database/pages/page.ts';
import { bootstrapVolume } from '../../../sim/database/volume.ts';
import { Kernel } from '../../../sim/engine/kernel/kernel.ts';
import { millis } from '../../../sim/engine/time.ts';
import { Timeline } from '../../../sim/engine/timeline.ts';
import { parseSql } from '../../../sql/parse-sql.ts';
import { changesPageOwnership } from './page-allocation.ts';
import { PageOwnerIndex } from './page-owners.ts';

/** More groups than a run starts with, because the volume may grow. */
const GROUPS = 8;

const START = bootstrapVolume(IDLE_CONFIG.volume, IDLE_CONFIG);

async function sql(timeMs: number, text: string): Promise<Intervention> {
  const parsed = await parseSql(text);
  if (!parsed.ok) throw new Error(parsed.problem);
  const statements = parsed.value;
  return {
    at: { timeUs: millis(timeMs), n: 0 },
    act: { op: 'sql', session: 101, endpoint: 'cluster', statements, text },
  };
}

const rows = (from: number, count: number): string =>
  Array.from({ length: count }, (_, i) => `(${from + i}, 'n${from + i}')`).join(', ');

/**
 * Creates a second database with tables of 90 and 10 rows, while also inserting into the first
 * database.
 */
const secondDatabase = (): Promise<readonly Intervention[]> =>
  Promise.all([
    sql(5, 'CREATE DATABASE crm'),
    sql(10, 'CREATE TABLE crm.people (id BIGINT PRIMARY KEY, name VARCHAR(20))'),
    sql(20, `INSERT INTO crm.people VALUES ${rows(1, 45)}`),
    sql(300, `INSERT INTO shop.orders VALUES ${rows(1, 40)}`),
    sql(600, `INSERT INTO crm.people VALUES ${rows(46, 45)}`),
    sql(900, 'CREATE TABLE crm.notes (id BIGINT PRIMARY KEY, name VARCHAR(20))'),
    sql(910, `INSERT INTO crm.notes VALUES ${rows(1, 10)}`),
  ]);

function simulateUntil(untilMs: number, interventions: readonly Intervention[]) {
  const world = new Kernel(createAuroraModel(IDLE_CONFIG), 1, interventions);
  const events: AuroraEvent[] = [];
  while ((world.nextUs() ?? Number.POSITIVE_INFINITY) <= millis(untilMs)) {
    const event = world.step();
    if (event === null) break;
    events.push(event);
  }
  return { events, view: buildClusterView(world) };
}

const notesOf = (events: readonly AuroraEvent[]): readonly AuroraNote[] =>
  events.flatMap(({ notes }) => notes);

/** Returns every page after applying all redo records that were not annulled. */
function pagesAfter(events: readonly AuroraEvent[]): ReadonlyMap<PageNo, Page> {
  const notes = notesOf(events);
  const pages = new Map(START.pages.map((page) => [page.no, page]));
  const ranges = notes.filter((note) => note.type === 'range-recorded');
  for (const note of notes)
    if (note.type === 'mtr-closed')
      for (const { page, lsn, delta } of note.records)
        if (!ranges.some(({ above, upTo }) => lsn > above && lsn <= upTo))
          pages.set(page, applyDelta(pages.get(page), page, lsn, delta));
  return pages;
}

/**
 * Computes the expected owners independently: the table of each page by walking every B-tree, and
 * the allocated pages from the space maps.
 */
function walkTrees(events: readonly AuroraEvent[]) {
  const pages = pagesAfter(events);
  const owners = new Map<PageNo, string>();
  const walk = (no: PageNo, owner: string): void => {
    owners.set(no, owner);
    const body = pages.get(no)?.body;
    if (body?.kind === 'branch') for (const { page } of body.children) walk(page, owner);
  };
  for (const { name, tables } of catalogBodyOf(pages.get(CATALOG_PAGE)!).databases)
    for (const { name: table, root } of tables) walk(root, `${name}.${table}`);
  const usedBitmaps = Array.from({ length: GROUPS }, (_, group) => {
    const body = pages.get(spaceMapPageOf(IDLE_CONFIG, group))?.body;
    return body?.kind === 'space' ? body.used : initialSpaceBitmap(group);
  });
  return { owners, taken: usedBitmaps };
}

const ALL_PAGES = Array.from({ length: GROUPS * IDLE_CONFIG.pagesPerGroup }, (_, no) => no);

function expectAgreement(events: readonly AuroraEvent[]): PageOwnerIndex {
  const index = new PageOwnerIndex(START, IDLE_CONFIG, events.filter(changesPageOwnership));
  const { owners, taken: usedBitmaps } = walkTrees(events);
  const tables = ALL_PAGES.flatMap((no) => {
    const owner = index.ownerOf(no);
    return owner?.kind === 'table' ? [[no, `${owner.database}.${owner.table}`] as const] : [];
  });
  expect(new Map(tables)).toEqual(owners);
  for (const no of ALL_PAGES) {
    const bit =
      (usedBitmaps[Math.floor(no / IDLE_CONFIG.pagesPerGroup)]! >>
        (no % IDLE_CONFIG.pagesPerGroup)) &
      1;
    expect([no, index.ownerOf(no) !== null]).toEqual([no, bit === 1]);
  }
  return index;
}

describe('PageOwnerIndex', () => {
  it('accounts for every page of the initial volume', () => {
    const owners = expectAgreement([]);
    expect(owners.ownerOf(CATALOG_PAGE)).toEqual({ kind: 'catalogue' });
    for (let group = 0; group < IDLE_CONFIG.groups; group++) {
      const {
        first,
        size,
        databases,
        undo,
        catalogue: catalog,
        map,
        free,
      } = owners.groupPages(group);
      const data = databases.flatMap(({ tables }) => tables.flatMap(({ pages }) => pages));
      const all = [...data, ...undo, ...catalog, ...map, ...free].toSorted((a, b) => a - b);
      expect(all).toEqual(Array.from({ length: size }, (_, i) => first + i));
      expect(databases.map(({ database }) => database)).toEqual(['shop']);
    }
  });

  it('matches a walk of all B-trees after table creation and page splits', async () => {
    const { events } = simulateUntil(2_000, await secondDatabase());
    const owners = expectAgreement(events);
    const groups = Array.from({ length: GROUPS }, (_, group) => owners.groupPages(group));
    const pagesOf = (name: string): number =>
      groups
        .flatMap(({ databases }) => databases.filter(({ database }) => database === name))
        .reduce((sum, { count }) => sum + count, 0);
    expect(pagesOf('crm')).toBeGreaterThan(12);
    expect(pagesOf('shop')).toBeGreaterThan(17);
    // Databases share the groups; none has a group to itself.
    for (const { databases } of groups.slice(0, IDLE_CONFIG.groups))
      expect(databases.map(({ database, index }) => [database, index])).toEqual([
        ['shop', 0],
        ['crm', 1],
      ]);
  });

  it('matches after every event that changes ownership', async () => {
    const { events } = simulateUntil(2_000, await secondDatabase());
    const ownershipEvents = events.filter(changesPageOwnership);
    expect(ownershipEvents.length).toBeGreaterThan(15);
    for (const { count } of ownershipEvents) expectAgreement(events.slice(0, count));
  });

  it('matches after most events have been evicted from the event cache', async () => {
    const acts = await secondDatabase();
    const memory = { spacing: 384, denseWindow: 1_000, density: 8, pageSize: 64, pages: 2 };
    const model = createAuroraModel(IDLE_CONFIG);
    const timeline = new Timeline(model, 1, acts, undefined, memory, changesPageOwnership);
    timeline.seek({ timeUs: millis(2_000), n: 0 });
    expect(timeline.oldestCachedCount).toBeGreaterThan(1_000);
    const { events } = simulateUntil(2_000, acts);
    const fromLandmarks = new PageOwnerIndex(START, IDLE_CONFIG, timeline.landmarks);
    const all = expectAgreement(events);
    for (let group = 0; group < GROUPS; group++)
      expect(fromLandmarks.groupPages(group)).toEqual(all.groupPages(group));
  });

  it('undoes a crashed writer’s allocations that recovery annulled', async () => {
    const acts = await secondDatabase();
    const split = simulateUntil(200, acts).events.filter(changesPageOwnership).at(3)!;
    const crash: Intervention = {
      at: { timeUs: split.timeUs, n: split.n },
      act: { op: 'crash', target: 'W' },
    };
    const before = acts.filter(({ at }) => at.timeUs <= split.timeUs);
    const { events, view } = simulateUntil(20_000, [...before, crash]);
    const allocations = notesOf([split]).flatMap((note) =>
      note.type === 'mtr-closed'
        ? note.records.filter(({ delta }) => delta.kind === 'add-child')
        : [],
    );
    const lsns = allocations.map(({ lsn }) => lsn);
    const [range] = view.volume.ranges;
    expect(lsns.length).toBeGreaterThan(0);
    for (const lsn of lsns) expect(range!.above < lsn && lsn <= range!.upTo).toBe(true);
    const issued = events.slice(0, split.count).filter(changesPageOwnership);
    const asIssued = new PageOwnerIndex(START, IDLE_CONFIG, issued);
    const owners = expectAgreement(events);
    for (const { delta } of allocations)
      if (delta.kind === 'add-child') {
        expect(asIssued.ownerOf(delta.child.page)).not.toBeNull();
        expect(owners.ownerOf(delta.child.page)).toBeNull();
      }
  });
});
