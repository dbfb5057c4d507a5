import { range } from 'd3-array';
import { expect, it } from 'vitest';
import { deriveClusterModel } from '../../../../analysis/cluster/cluster-model.ts';
import { RunSource } from '../../../../analysis/cluster/run-source.testkit.ts';
import { openGroup } from '../../../../analysis/cluster/tiles/has-tiles.ts';
import { createTerabyteRun } from '../../../../scenario/terabyte-run.ts';
import { center, encloses, overlaps } from '../../drawing/geometry.ts';
import { canTakeFoot } from '../../lesson-diagrams/step-track.ts';
import { estimateTextWidth } from '../../measure.testkit.ts';
import { sceneItems, textBounds } from '../../texts.testkit.ts';
import { createClusterRenderer } from '../cluster-picture.ts';
import { boundsOf } from '../subject/bounds.ts';
import { clusterViewportIn } from '../viewport.ts';

const run = new RunSource(createTerabyteRun()).until('commit-returned');
const tiles = deriveClusterModel(run.source());
const rows = deriveClusterModel(run.source(), { opened: openGroup(41) });
const DISPLAY = {
  theme: 'light',
  shownUs: 0,
  rateUs: 500,
  reducedMotion: true,
  hasMenus: true,
} as const;

function draw(widthPx: number, heightPx: number, model = tiles) {
  const viewport = clusterViewportIn({ widthPx, heightPx });
  const picture = createClusterRenderer(estimateTextWidth)(model, viewport, DISPLAY);
  const items = sceneItems(picture.scene);
  return {
    ...picture,
    items,
    named: (pattern: RegExp) => items.filter(({ id }) => pattern.test(id)),
  };
}

const SQUARE = /\.copy-\d+\/\w+$/;
const written = tiles.zones.flatMap(({ nodes }) =>
  nodes.flatMap(({ id, wire }) => (wire ? id : [])),
);

it.each([
  [360, 5],
  [375, 5],
  [393, 1],
  [512, 5],
])(
  'at %i px, a tile of any height has its name, and its squares or their number',
  (widthPx, step) => {
    for (const heightPx of range(230, 431, step)) {
      const { named, layout } = draw(widthPx, heightPx);
      const counts = [/^[ABC]\d+\.name$/, SQUARE, /^[ABC]\d+\.copies$/].map(
        (each) => named(each).length,
      );
      const hasSquares = counts[1]! > 0 || layout.area.h >= 280;
      expect(counts, `${heightPx} px`).toEqual(hasSquares ? [48, 600, 0] : [48, 0, 48]);
    }
  },
);

it.each([320, 393, 512])('at %i px, the write’s six copies show in the lowest tiles', (widthPx) => {
  expect(written).toHaveLength(6);
  for (const heightPx of range(150, 260, 10)) {
    const { named, boxes } = draw(widthPx, heightPx);
    for (const id of written) {
      const [square] = named(new RegExp(`^${id}\\.copy($|-${tiles.volume!.writtenGroup}/)`));
      expect(encloses(boxes[id]!, boundsOf(square!)), `${heightPx} px`).toBe(true);
    }
  }
});

it.each([1_020, 1_038, 1_167])(
  'a low laptop picture of %i px keeps squares and icons',
  (widthPx) => {
    for (const heightPx of range(380, 570, 20)) {
      const { named, hitTargets } = draw(widthPx, heightPx);
      expect(named(SQUARE)).toHaveLength(600);
      expect(
        hitTargets.filter((each) => each.gridKeys && (each.iconAt || each.menuOf)),
      ).toHaveLength(96);
      expect(named(/^[ABC]\d+\.icon-/)).toEqual([]);
    }
  },
);

it('draws a fault’s icon in place of the power icon', () => {
  const { named, hitTargets } = draw(1_167, 561, deriveClusterModel(run.kill('B6').source()));
  expect(named(/^[ABC]\d+\.icon-/).map(({ of }) => of)).toEqual(['B6']);
  expect(hitTargets.find(({ id }) => id === 'B6')).not.toHaveProperty('iconAt');
});

it.each([
  ['A2', 'ArrowRight', false, 'A3'],
  ['A2', 'ArrowLeft', false, 'A1'],
  ['A2', 'ArrowDown', false, 'A10'],
  ['B2', 'ArrowUp', false, 'A10'],
  ['A8', 'ArrowRight', false, 'A8'],
  ['B11', 'Home', false, 'B9'],
  ['B11', 'End', false, 'B16'],
  ['B11', 'Home', true, 'A1'],
  ['B11', 'End', true, 'C16'],
  ['menu:A2', 'ArrowRight', false, 'menu:A3'],
  ['A2', 'Enter', false, undefined],
])('from %s, %s (Ctrl: %s) leads to %s', (id, key, hasCtrl, expected) => {
  const { hitTargets } = draw(1_167, 561);
  const from = hitTargets.find((each) => each.id === id)!;
  expect(from.gridKeys!(hitTargets, from, key, hasCtrl)?.id).toBe(expected);
});

it.each([
  [1_167, 561],
  [1_038, 510],
  [393, 400],
])('at %i × %i, an opened group’s rows keep their squares, clear of any text', (w, h) => {
  const { named, items, layout, explainAt } = draw(w, h, rows);
  const ofTiles = draw(w, h)
    .named(SQUARE)
    .filter(({ of }) => layout.nodes.has(of!));
  expect(
    named(SQUARE)
      .map(({ id }) => id)
      .sort(),
  ).toEqual(ofTiles.map(({ id }) => id).sort());
  expect(named(/\.picked-41\//)).toHaveLength(6);
  const texts = items.flatMap((item) => (item.kind === 'text' ? textBounds(item) : []));
  expect(
    named(SQUARE).filter((each) => texts.some((box) => overlaps(box, boundsOf(each)))),
  ).toEqual([]);
  expect(explainAt!(center(boundsOf(named(/\.copy-41\//)[0]!)))!.text).toMatch(/^Group 41 /);
});

it('keeps the stepper’s track off the way back to the tiles', () => {
  const viewport = clusterViewportIn({ widthPx: 393, heightPx: 404 });
  const stepped = { ...rows, log: { ...rows.log, markers: [] } };
  expect([tiles, stepped].map((model) => canTakeFoot(model, viewport))).toEqual([true, false]);
});

it('outlines a tile whose kill is awaited', () => {
  const viewport = clusterViewportIn({ widthPx: 1_167, heightPx: 561 });
  const display = { ...DISPLAY, rings: [{ part: 'power:B6', kind: 'awaited' }] } as const;
  const { scene, boxes } = createClusterRenderer(estimateTextWidth)(tiles, viewport, display);
  const ring = sceneItems(scene).find(({ of }) => of === 'frames')!;
  expect(encloses(boundsOf(ring), boxes['B6']!)).toBe(true);
});
