import { describe, expect, it } from 'vitest';
import { deriveClusterModel } from '../../../../analysis/cluster/cluster-model.ts';
import { RunSource } from '../../../../analysis/cluster/run-source.testkit.ts';
import { openGroup } from '../../../../analysis/cluster/tiles/has-tiles.ts';
import { createTerabyteRun } from '../../../../scenario/terabyte-run.ts';
import { sqlAct } from '../../../../sim/aurora/script-builders.ts';
import { CLUSTER_ENDPOINT } from '../../../../sim/aurora/volume/topology.ts';
import { FIRST_CONSOLE_SESSION } from '../../../../sim/database/statements/connections.ts';
import type { Statement } from '../../../../sim/database/statements/statement.ts';
import { bootstrapVolume } from '../../../../sim/database/volume.ts';
import type { LinesItem } from '../../drawing/display-list.ts';
import { center, contains, rect } from '../../drawing/geometry.ts';
import { estimateTextWidth } from '../../measure.testkit.ts';
import { findIllegibleTexts, sceneTexts } from '../../texts.testkit.ts';
import { createClusterRenderer } from '../cluster-picture.ts';
import { clusterViewportIn } from '../viewport.ts';
import { columnOf, groupAt, layoutMap } from './layout.ts';

const terabyte = () => new RunSource(createTerabyteRun()).until('commit-returned');
const sql = (statement: Statement) => sqlAct(FIRST_CONSOLE_SESSION, CLUSTER_ENDPOINT, statement);

function draw(run: RunSource, options = {}, widthPx = 1_167, heightPx = 561, isPresenting = false) {
  const source = run.source();
  const model = deriveClusterModel(source, options);
  const display = {
    theme: 'light',
    rateUs: 500,
    reducedMotion: true,
    shownUs: source.view.timeUs,
  } as const;
  const picture = createClusterRenderer(estimateTextWidth)(
    model,
    clusterViewportIn({ widthPx, heightPx, isPresenting }),
    display,
  );
  const items = picture.scene.actors.filter(({ of }) => of === 'map');
  const mapScene = { ...picture.scene, ground: [], front: [], actors: items };
  return { ...picture, ...source, model, items, mapScene, words: sceneTexts(mapScene).join('|') };
}

const HEALTHY = terabyte();
const nodesOf = (group: number) =>
  HEALTHY.source().view.groups[group]!.segments.map(({ host }) => host);

it('darkens a cell for each group in which a database has a page', () => {
  const { items, map } = draw(HEALTHY);
  const { config } = createTerabyteRun().scenario;
  const { points } = items.find(({ id }) => id === 'map.pages') as LinesItem;
  const { layout } = map!;
  const drawn = points.flatMap((x, k) =>
    k % 4 ? [] : `${(points[k + 1]! - layout.lanes.y) / 12} ${groupAt(layout, x)}`,
  );
  const bodies = new Map(
    bootstrapVolume(config.volume, config).pages.map(({ no, body }) => [no, body]),
  );
  const pagesBelow = (page: number): number[] => {
    const body = bodies.get(page)!;
    return [
      page,
      ...(body.kind === 'branch' ? body.children.flatMap((child) => pagesBelow(child.page)) : []),
    ];
  };
  const catalog = [...bodies.values()].find((body) => 'databases' in body)!;
  const expected = catalog.databases.flatMap(({ tables }, lane) =>
    pagesBelow(tables[0]!.root).map((page) => `${lane} ${page >> 4}`),
  );
  expect(new Set(drawn)).toEqual(new Set(expected));
});

it('keeps its lanes while the writer is down, and follows the catalog', () => {
  const { lanes } = draw(HEALTHY).model.map!;
  expect(draw(terabyte().kill('W')).model.map!.lanes).toEqual(lanes);
  const run = terabyte();
  expect(draw(run).words).toContain('3 databases');
  run.act(sql({ kind: 'create-database', name: 'mine', ifMissing: false })).after(10_000);
  expect(draw(run).words).toMatch(/stock\|mine.*4 databases/);
});

it('lights every group that one statement writes', () => {
  const update = sql({
    kind: 'update',
    table: { database: 'shop', table: 'orders' },
    set: [{ column: 'item', value: 'many' }],
    where: [{ column: 'id', is: '<', value: 1_400 }],
  });
  const { write, items, map, words, model } = draw(terabyte().act(update).until('commit-returned'));
  const written = new Set(write!.logged.map(({ group }) => group));
  const lit = items.flatMap((item) =>
    item.kind === 'rect' && item.id.includes('cell') ? groupAt(map!.layout, center(item).x) : [],
  );
  expect(written.size).toBeGreaterThanOrEqual(7);
  expect(new Set(lit)).toEqual(written);
  const copies = [...model.volume!.copies.values()].flat().filter(({ state }) => state !== 'idle');
  expect(copies).toHaveLength(6 * written.size);
  expect(words).toContain(`${written.size - 1} other groups`);
});

it('marks a pointed group’s copies, and a pointed node’s groups', () => {
  const { explainAt, map, layout, view } = draw(HEALTHY);
  const copies = explainAt!(center(columnOf(map!.layout, 41)))!.related!;
  const marked = [...layout.nodes.values()].filter(({ box }) =>
    copies.some((each) => contains(box, center(each))),
  );
  expect(marked.map(({ id }) => id).sort()).toEqual(nodesOf(41).sort());
  const columns = explainAt!(center(layout.nodes.get('B6')!.name))!.related!;
  expect(columns.map((each) => groupAt(map!.layout, center(each).x))).toEqual(
    view.groups.flatMap(({ id, segments }) =>
      segments.some(({ host }) => host === 'B6') ? id : [],
    ),
  );
});

it('says which kill would stop writes, and that kill does', () => {
  const [first, , second, , third] = nodesOf(41);
  const run = terabyte().kill(first!, second!);
  const { words, explainAt, layout } = draw(run);
  expect(words).toMatch(/41.* 2 copies down\. .* stop writes/);
  const warning = explainAt!(center(layout.nodes.get(third!)!.name))!.text.split('Killing it')[1]!;
  const after = draw(run.kill(third!));
  expect(warning.match(/\d+/g)!.map(Number)).toEqual(
    after.view.groups.flatMap(({ id, writesOk }) => (writesOk ? [] : id)),
  );
  expect(after.words).toMatch(/41.* 3 copies down, and no write quorum/);
});

it('shows a new column before its copies, and leaves the others in place', () => {
  const run = terabyte().act({ op: 'grow' });
  const newCopies = () =>
    [...draw(run).model.volume!.copies.values()].flat().filter(({ group }) => group === 100);
  expect(draw(run).words).toContain('group 100 is new');
  expect(newCopies()).toEqual([]);
  run.after(20_000);
  expect(newCopies()).toHaveLength(6);
  expect(columnOf(draw(run).map!.layout, 99)).toEqual(columnOf(draw(HEALTHY).map!.layout, 99));
});

it('yields its lanes, and then its place', () => {
  const lanesAt = (heightPx: number) => draw(HEALTHY, {}, 393, heightPx).map?.layout.namedLaneCount;
  expect([400, 320, 240].map(lanesAt)).toEqual([3, 0, undefined]);
  expect(draw(HEALTHY, { opened: { id: 'B6' } }).map).toBeUndefined();
  expect(draw(HEALTHY, { opened: openGroup(7) }).map!.layout).toEqual(draw(HEALTHY).map!.layout);
});

it.each([
  [1_920, 712],
  [1_536, 541],
  [1_280, 561],
  [393, 495],
])('keeps the databases’ lanes on a wall of %i by %i', (widthPx, heightPx) => {
  const { map, scene } = draw(HEALTHY, {}, widthPx, heightPx, true);
  expect(map?.layout.namedLaneCount).toBe(3);
  expect(findIllegibleTexts(scene)).toEqual([]);
});

it.each([2, 100, 1_000, 13_108])('fits %i groups into a phone’s width', (count) => {
  const layout = layoutMap(rect(0, 0, 385, 400), count, 3)!;
  const { x, w } = columnOf(layout, count - 1);
  expect(x + w).toBeLessThanOrEqual(385);
  expect(w).toBeGreaterThan(1.5);
});

describe.each([
  ['healthy', HEALTHY],
  ['damaged', terabyte().act({ op: 'crash-zone', az: 'C' }).kill('A7')],
])('a %s volume', (_, run) => {
  it.each([
    [1_500, 770],
    [1_167, 561],
    [780, 500],
    [780, 330],
    [393, 400],
    [320, 300],
  ])('has a legible map in %i × %i', (...size) => {
    for (const pickedGroup of [null, 99]) {
      const { mapScene, items } = draw(run, { pickedGroup }, ...size);
      expect(findIllegibleTexts(mapScene)).toEqual([]);
      expect(items.some(({ id }) => id === 'map.title' || id === 'map.losses')).toBe(true);
    }
  });
});
