import { describe, expect, it } from 'vitest';
import { createClusterSceneBuilder, renderClusterScene } from './columns/cluster-scene.ts';
import type { DisplayItem, Rect, Scene, TextItem } from './drawing/display-list.ts';
import { encloses, insetRect, overlaps, rect } from './drawing/geometry.ts';
import { isSameItem } from './drawing/same-items.ts';
import { idleClusterView } from './fixtures.testkit.ts';
import { layoutCluster, layoutTopologyOf } from './layout/layout.ts';
import { hexagonShapeFor } from './lesson-diagrams/segments.ts';
import { estimateTextWidth } from './measure.testkit.ts';
import { type ReferenceFrame, referenceFrames, stillFrame } from './reference-frames.testkit.ts';
import { diffScenes, findThemeMismatches, serializeScene } from './scene-snapshot.testkit.ts';

const SIZES = [
  [320, 300],
  [390, 508],
  [968, 548],
  [1088, 692],
  [1440, 692],
] as const;

const layoutOf = ({ view }: ReferenceFrame, [widthPx, heightPx]: readonly [number, number]) =>
  layoutCluster(
    layoutTopologyOf(view),
    { widthPx, heightPx },
    { coarsePointer: widthPx < 560, focusGroup: 0 },
  );

const sceneOf = (frame: ReferenceFrame, size: readonly [number, number]): Scene =>
  renderClusterScene(
    frame.view,
    frame.shownUs,
    layoutOf(frame, size),
    frame.options,
    estimateTextWidth,
  );

const allItems = ({ ground, actors, front }: Scene): readonly DisplayItem[] => [
  ...ground,
  ...actors,
  ...front,
];
const texts = (items: readonly DisplayItem[]): readonly TextItem[] =>
  items.filter((item) => item.kind === 'text');

/** Returns the bounding box of capital letters and digits, without line spacing. */
function boxOf({ x, y, w, size, align }: TextItem): Rect {
  const left = align === 'left' ? x : align === 'right' ? x - w : x - w / 2;
  return rect(left, y - size * 0.72, w, size * 0.72);
}

const frameCases = referenceFrames().flatMap((frame) =>
  SIZES.map((size) => ({ frame, size, name: `${frame.name} at ${size.join('×')}` })),
);

describe.each(frameCases)('$name', ({ frame, size }) => {
  const scene = sceneOf(frame, size);

  it('clips no text', () => {
    const stage = rect(0, 0, size[0], size[1]);
    const clipped = texts(allItems(scene)).filter((text) => !encloses(stage, boxOf(text)));
    expect(clipped.map(({ text }) => text)).toEqual([]);
  });

  it('has no overlapping text', () => {
    // Ignore text that is covered by an overlay panel (role `drama`).
    const covers = scene.front.filter(
      (item) => item.kind === 'rect' && item.role === 'drama' && item.id.endsWith('.ground'),
    );
    const hidden = (text: TextItem): boolean =>
      covers.some((cover) => cover.kind === 'rect' && overlaps(cover, boxOf(text)));
    const beneath = texts([...scene.ground, ...scene.actors]).filter((text) => !hidden(text));
    const shown = [...beneath, ...texts(scene.front)];
    const boxes = shown.map((text) => [text, boxOf(text)] as const);
    const collisions = boxes.flatMap(([a, box], k) =>
      boxes
        .slice(k + 1)
        .filter(([, near]) => overlaps(box, near))
        .map(([b]) => `"${a.text}" and "${b.text}"`),
    );
    expect(collisions).toEqual([]);
  });

  it('keeps the labels of each node inside the node', () => {
    const layout = layoutOf(frame, size);
    for (const text of texts(scene.actors)) {
      const node = layout.hosts.get(text.of ?? '');
      const place = text.id.endsWith('.name') ? layout.instances.get(text.of ?? '') : undefined;
      const box = (node ?? place)?.rect;
      if (!box) continue;
      expect(encloses(insetRect(box, -1), boxOf(text)), `${text.of}: ${text.text}`).toBe(true);
    }
  });

  it('keeps the label in the center of the hexagon clear of its sectors', () => {
    const { x, y, r } = layoutOf(frame, size).hexagon;
    for (const text of texts(scene.actors).filter(({ id }) => id.endsWith('.counted'))) {
      const availablePx =
        (hexagonShapeFor(r).r * hexagonShapeFor(r).hole - (text.y - y)) * Math.sqrt(3);
      expect(Math.abs(text.x - x) + text.w / 2, text.text).toBeLessThan(availablePx - 2);
    }
  });

  it('has no text under 13 px', () => {
    for (const { size: px } of texts(allItems(scene))) expect(px).toBeGreaterThanOrEqual(13);
  });

  it('has unique item IDs within each layer', () => {
    for (const layer of [scene.ground, scene.actors]) {
      const ids = layer.map(({ id }) => id);
      expect(ids.filter((id, k) => ids.indexOf(id) !== k)).toEqual([]);
    }
  });

  it('contains only finite numbers', () => {
    const numbers = JSON.stringify(allItems(scene));
    expect(numbers).not.toMatch(/null|NaN/);
  });
});

describe('the display list of', () => {
  const snapshotCases = referenceFrames()
    .slice(0, 3)
    .flatMap((frame) => SIZES.slice(1, 4).map((size) => ({ frame, size })));
  it.each(snapshotCases)('$frame.name at $size', ({ frame, size }) => {
    const scene = sceneOf(frame, size);
    expect(serializeScene(scene)).toMatchSnapshot();
  });

  const idle = sceneOf(stillFrame('rest', idleClusterView()), [1088, 692]);
  const states = referenceFrames().filter(({ name }) =>
    /states|recovering|promoting|zombie|membership|troubles/.test(name),
  );
  it.each(states)('$name, as a diff from the idle cluster', (frame) => {
    expect(diffScenes(idle, sceneOf(frame, [1088, 692]))).toMatchSnapshot();
  });

  it('every reference frame differs in the light theme only by color, except for the items in the snapshot', () => {
    const others = referenceFrames().map((frame) => {
      const light = { ...frame, options: { ...frame.options, theme: 'light' } } as const;
      const ids = findThemeMismatches(sceneOf(frame, [1088, 692]), sceneOf(light, [1088, 692]));
      return `${frame.name}: ${ids.join(', ')}`;
    });
    expect(others.join('\n')).toMatchSnapshot();
  });
});

describe('the cluster scene builder', () => {
  const [frame] = referenceFrames();
  const first = frame!;
  const layout = layoutOf(first, [1088, 692]);

  it('reuses the ground and actors layers between events', () => {
    const builder = createClusterSceneBuilder(estimateTextWidth);
    const a = builder.frame(first.view, first.shownUs, layout, first.options);
    const b = builder.frame(first.view, first.shownUs + 16, layout, {
      ...first.options,
      dashOffsetPx: 3,
    });
    expect(a.dirty).toEqual({ ground: true, actors: true, front: true });
    expect(b.dirty).toEqual({ ground: false, actors: false, front: true });
    expect(b.scene.actors).toBe(a.scene.actors);
    expect(b.scene.front).not.toEqual(a.scene.front);
  });

  it('changes only the items of the changed node', () => {
    const builder = createClusterSceneBuilder(estimateTextWidth);
    const before = builder.frame(first.view, first.shownUs, layout, first.options).scene;
    const hosts = first.view.hosts.map((h) => (h.id === 'B4' ? { ...h, slow: true } : h));
    const { scene, dirty } = builder.frame({ ...first.view, hosts }, 12_900, layout, first.options);
    expect(dirty.ground).toBe(false);
    const changed = scene.actors.filter(
      (item) => !before.actors.some((old) => isSameItem(old, item)),
    );
    expect(new Set(changed.map(({ of }) => of))).toEqual(new Set(['B4']));
    const uncached = renderClusterScene(
      { ...first.view, hosts },
      12_900,
      layout,
      first.options,
      estimateTextWidth,
    );
    expect(scene.actors).toEqual(uncached.actors);
  });

  it('repaints no static layer if an event changed nothing visible', () => {
    const builder = createClusterSceneBuilder(estimateTextWidth);
    builder.frame(first.view, first.shownUs, layout, first.options);
    const { dirty } = builder.frame({ ...first.view }, 12_900, layout, first.options);
    expect(dirty).toEqual({ ground: false, actors: false, front: true });
  });

  it('never reuses stale items, in any order of views', () => {
    const builder = createClusterSceneBuilder(estimateTextWidth);
    const views = referenceFrames()
      .slice(0, 4)
      .map((each) => each.view);
    for (const view of [...views, ...views.toReversed()]) {
      const { scene } = builder.frame(view, view.timeUs, layout, first.options);
      expect(scene).toEqual(
        renderClusterScene(view, view.timeUs, layout, first.options, estimateTextWidth),
      );
    }
  });

  it('keeps the items of a node within its repaint area', () => {
    const overflowing = first.view.hosts.flatMap(({ id }) => {
      const place = layout.hosts.get(id)!;
      const items = sceneOf(first, [1088, 692]).actors.filter(({ of }) => of === id);
      return items.filter((i) => i.kind === 'rect' && !encloses(insetRect(place.rect, -13), i));
    });
    expect(overflowing).toEqual([]);
  });

  it('returns the same scene as renderClusterScene', () => {
    const builder = createClusterSceneBuilder(estimateTextWidth);
    builder.frame(first.view, first.shownUs, layout, first.options);
    const { scene } = builder.frame(first.view, first.shownUs + 40, layout, first.options);
    expect(scene).toEqual(
      renderClusterScene(first.view, first.shownUs + 40, layout, first.options, estimateTextWidth),
    );
  });

  it('rebuilds the actors after its cache is cleared', () => {
    const builder = createClusterSceneBuilder(estimateTextWidth);
    builder.frame(first.view, first.shownUs, layout, first.options);
    builder.clearCache();
    expect(builder.frame(first.view, first.shownUs, layout, first.options).dirty.actors).toBe(true);
  });
});

describe('following a transaction', () => {
  const first = referenceFrames()[0]!;
  const options = { ...first.options, followedTxn: 17 };
  const scene = sceneOf({ ...first, options: options }, [1088, 692]);
  const opacityOf = (id: string) => scene.actors.find((item) => item.id === id)?.alpha ?? 1;

  it('dims unrelated items to 0.45 opacity', () => {
    expect(opacityOf('A3.icon-power')).toBeCloseTo(0.45);
    expect(opacityOf('A1.plate')).toBe(1);
  });
  it('does not dim node names', () => {
    const name = scene.actors.find((item) => item.id === 'A3.name');
    expect(name?.alpha).toBeUndefined();
  });
});
