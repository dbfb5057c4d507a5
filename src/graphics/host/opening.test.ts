import { describe, expect, it } from 'vitest';
import { deriveClusterModel } from '../../analysis/cluster/cluster-model.ts';
import type { Opened } from '../../analysis/cluster/options.ts';
import { RunSource } from '../../analysis/cluster/run-source.testkit.ts';
import { openGroup } from '../../analysis/cluster/tiles/has-tiles.ts';
import { createSixCopiesRun } from '../../scenario/six-copies-run.ts';
import { createTerabyteRun } from '../../scenario/terabyte-run.ts';
import { createClusterRenderer } from '../scene/cluster/cluster-picture.ts';
import type { PolyItem, Rect, Scene } from '../scene/drawing/display-list.ts';
import { center, contains, insetRect, rect } from '../scene/drawing/geometry.ts';
import { estimateTextWidth } from '../scene/measure.testkit.ts';
import { findZoomOutTarget } from './opening-targets.ts';
import { tweenScene } from './scene-tween.ts';
import { findZoomInTarget } from './zoom-in-target.ts';

const VIEWPORT = { widthPx: 1_200, heightPx: 560, area: rect(0, 0, 1_200, 560) };
const startRun = () => new RunSource(createSixCopiesRun()).until('commit-returned');

function draw(opened: Opened | null, run = startRun()) {
  const source = run.source();
  const time = { shownUs: source.view.timeUs, rateUs: 500, reducedMotion: false };
  const model = deriveClusterModel(source, { opened });
  return createClusterRenderer(estimateTextWidth)(model, VIEWPORT, { ...time, theme: 'light' });
}

const [CLOSED, B1] = [draw(null), draw({ id: 'B1' })];
const A_PAGE = { id: 'B1', page: expect.any(Number) };

describe('zooming', () => {
  it.each(['A1', 'C2', 'W', 'R1'])('opens %s under the pointer, or with the focus', (id) => {
    for (const { hitTargets } of [CLOSED, B1])
      for (const target of hitTargets.filter((each) => [id, `open:${id}`].includes(each.id))) {
        expect(findZoomInTarget(hitTargets, center(target))?.opens).toEqual({ id });
        expect(findZoomInTarget(hitTargets, null, target)?.opens).toEqual({ id });
      }
    expect.assertions(8);
  });

  it('opens something from every point, and never finds a target that kills', () => {
    for (const { hitTargets } of [CLOSED, B1])
      for (let x = 0; x < VIEWPORT.widthPx; x += 40)
        for (let y = 0; y < VIEWPORT.heightPx; y += 20) {
          const target = findZoomInTarget(hitTargets, { x, y });
          expect([Boolean(target?.opens), target?.action]).toEqual([true, undefined]);
        }
  });

  it('opens a running storage node by default', () => {
    const { hitTargets } = draw(null, startRun().kill('A1').after(10));
    expect(findZoomInTarget(hitTargets, null)?.opens).toEqual({ id: 'A2' });
  });

  it('goes from a machine to one of its pages, and back out one step at a time', () => {
    const page = findZoomInTarget(B1.hitTargets, null)?.opens ?? null;
    expect(page).toEqual(A_PAGE);
    expect(findZoomOutTarget(draw(page).hitTargets)?.opens).toEqual({ id: 'B1' });
    expect(findZoomOutTarget(B1.hitTargets)?.opens).toBeNull();
    expect(findZoomOutTarget(CLOSED.hitTargets)).toBeUndefined();
  });
});

describe('the transition that opens a machine', () => {
  const at = (progress: number) => tweenScene(CLOSED.scene, B1.scene, progress);
  const cardHeights = ({ actors }: Scene, id: string) =>
    actors.flatMap((item) =>
      item.of === id && item.kind === 'rect' && item.role === 'frame' ? item.h : [],
    );
  const visibleTexts = ({ actors }: Scene) =>
    actors.flatMap((item) => (item.kind === 'text' ? item.text : [])).sort();

  it.each(['B1', 'C2'])('resizes the one card of %s', (id) => {
    const [[from = 0], [to = 0]] = [cardHeights(CLOSED.scene, id), cardHeights(B1.scene, id)];
    expect(Math.abs(to - from)).toBeGreaterThan(20);
    expect(cardHeights(at(0.5), id)).toEqual([expect.closeTo((from + to) / 2)]);
  });

  it('starts with the old picture and ends with the new one', () => {
    expect(visibleTexts(at(0))).toEqual(visibleTexts(CLOSED.scene));
    expect(visibleTexts(at(1))).toEqual(visibleTexts(B1.scene));
  });

  it('shows the inside only once the card has mostly grown', () => {
    const insideCount = ({ actors }: Scene) => actors.filter(({ of }) => of === 'inside').length;
    expect(insideCount(at(0.5))).toBe(0);
    expect(insideCount(at(0.9))).toBeGreaterThan(0);
  });
});

it('keeps a wire on each tile that grows into a row, and on the way back', () => {
  const run = new RunSource(createTerabyteRun()).until('commit-returned');
  const tiles = draw(null, run).scene;
  // Only the written group has wires among the tiles.
  for (const group of [deriveClusterModel(run.source()).volume!.writtenGroup!, 41]) {
    const { scene: rows, layout } = draw(openGroup(group), run);
    const scenes = [0.1, 0.5, 0.9].flatMap((progress) => [
      tweenScene(tiles, rows, progress),
      tweenScene(rows, tiles, progress),
    ]);
    expect(layout.nodes.size).toBe(6);
    for (const { actors } of scenes)
      for (const node of layout.nodes.keys()) {
        const wires = actors.filter(({ id }) => id === `wire:W-${node}.wire`) as PolyItem[];
        const card = insetRect(actors.find(({ id }) => id === `${node}.plate`) as Rect, -1);
        const ends = wires.map(({ points }) => ({ x: points.at(-2)!, y: points.at(-1)! }));
        expect(ends.map((end) => contains(card, end))).toEqual([true]);
      }
  }
});
