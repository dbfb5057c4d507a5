import { describe, expect, it } from 'vitest';
import { createClusterSceneBuilder, renderClusterScene } from './cluster/cluster-scene.ts';
import type { DisplayItem, Rect, Scene, TextItem } from './drawing/display-list.ts';
import { encloses, insetRect, overlaps, rect } from './drawing/geometry.ts';
import { idleClusterView } from './fixtures.testkit.ts';
import { clusterTopologyOf, layoutCluster } from './layout/layout.ts';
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
    clusterTopologyOf(view),
    { widthPx, heightPx },
    { coarsePointer: widthPx < 560, focusGroup: 0 },
  );

const sceneOf = (frame: ReferenceFrame, size: readonly [number, number]): Scene =>
  renderClusterScene(
    frame.view,
    frame.shownUs,
    layoutOf(frame, size),
    frame.look,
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

  it('sets no text upon another', () => {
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

  it('keeps the words of a node inside it', () => {
    const layout = layoutOf(frame, size);
    for (const text of texts(scene.actors)) {
      const node = layout.hosts.get(text.of ?? '');
      const place = text.id.endsWith('.name') ? layout.instances.get(text.of ?? '') : undefined;
      const box = (node ?? place)?.rect;
      if (!box) continue;
      expect(encloses(insetRect(box, -1), boxOf(text)), `${text.of}: ${text.text}`).toBe(true);
    }
  });

  it('keeps the word in the middle of the group off its copies', () => {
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

  it('names every item once in its layer', () => {
    for (const layer of [scene.ground, scene.actors]) {
      const ids = layer.map(({ id }) => id);
      expect(ids.filter((id, k) => ids.indexOf(id) !== k)).toEqual([]);
    }
  });

  it('is made of finite numbers', () => {
    const numbers = JSON.stringify(allItems(scene));
    expect(numbers).not.toMatch(/null|NaN/);
  });
});

describe('the display list of', () => {
  const snapshotCases = referenceFrames()
    .slice(0, 3)
    .flatMap((frame) => SIZES.slice(1, 4).map((size) => ({ plate: frame, size })));
  it.each(snapshotCases)('$plate.name at $size', ({ plate: frame, size }) => {
    const scene = sceneOf(frame, size);
    expect(serializeScene(scene)).toMatchSnapshot();
  });

  const idle = sceneOf(stillFrame('rest', idleClusterView()), [1088, 692]);
  const states = referenceFrames().filter(({ name }) =>
    /states|recovering|promoting|zombie|membership|troubles/.test(name),
  );
  it.each(states)('$name, as far as it is not at rest', (frame) => {
    expect(diffScenes(idle, sceneOf(frame, [1088, 692]))).toMatchSnapshot();
  });

  it('every plate is the same on a light ground, but for these items', () => {
    const others = referenceFrames().map((frame) => {
      const light = { ...frame, look: { ...frame.look, theme: 'light' } } as const;
      const ids = findThemeMismatches(sceneOf(frame, [1088, 692]), sceneOf(light, [1088, 692]));
      return `${frame.name}: ${ids.join(', ')}`;
    });
    expect(others.join('\n')).toMatchSnapshot();
  });
});

describe('a builder', () => {
  const [frame] = referenceFrames();
  const first = frame!;
  const layout = layoutOf(first, [1088, 692]);

  it('keeps ground and actors between two events', () => {
    const builder = createClusterSceneBuilder(estimateTextWidth);
    const a = builder.frame(first.view, first.shownUs, layout, first.look);
    const b = builder.frame(first.view, first.shownUs + 16, layout, {
      ...first.look,
      dashOffsetPx: 3,
    });
    expect(a.dirty).toEqual({ ground: true, actors: true, front: true, patches: null });
    expect(b.dirty).toEqual({ ground: false, actors: false, front: true, patches: null });
    expect(b.scene.actors).toBe(a.scene.actors);
    expect(b.scene.front).not.toEqual(a.scene.front);
  });

  it('paints again only the node that an event changed, with what reaches into it', () => {
    const builder = createClusterSceneBuilder(estimateTextWidth);
    builder.frame(first.view, first.shownUs, layout, first.look);
    const hosts = first.view.hosts.map((h) => (h.id === 'B4' ? { ...h, slow: true } : h));
    const { scene, dirty } = builder.frame({ ...first.view, hosts }, 12_900, layout, first.look);
    expect(dirty.ground).toBe(false);
    expect(dirty.patches).toHaveLength(1);
    const owners = new Set(dirty.patches?.[0]?.items.map(({ of }) => of));
    expect([owners.has('B4'), owners.has('B3'), owners.has('A1')]).toEqual([true, true, false]);
    const uncached = renderClusterScene(
      { ...first.view, hosts },
      12_900,
      layout,
      first.look,
      estimateTextWidth,
    );
    expect(scene.actors).toEqual(uncached.actors);
  });

  it('paints nothing again when an event changed nothing one sees', () => {
    const builder = createClusterSceneBuilder(estimateTextWidth);
    builder.frame(first.view, first.shownUs, layout, first.look);
    const { dirty } = builder.frame({ ...first.view }, 12_900, layout, first.look);
    expect(dirty).toEqual({ ground: false, actors: false, front: true, patches: [] });
  });

  it('takes nothing over that has changed, whatever follows upon what', () => {
    const builder = createClusterSceneBuilder(estimateTextWidth);
    const views = referenceFrames()
      .slice(0, 4)
      .map((each) => each.view);
    for (const view of [...views, ...views.toReversed()]) {
      const { scene } = builder.frame(view, view.timeUs, layout, first.look);
      expect(scene).toEqual(
        renderClusterScene(view, view.timeUs, layout, first.look, estimateTextWidth),
      );
    }
  });

  it('keeps what a node draws within the area it is painted in', () => {
    const overflowing = first.view.hosts.flatMap(({ id }) => {
      const place = layout.hosts.get(id)!;
      const items = sceneOf(first, [1088, 692]).actors.filter(({ of }) => of === id);
      return items.filter((i) => i.kind === 'rect' && !encloses(insetRect(place.rect, -13), i));
    });
    expect(overflowing).toEqual([]);
  });

  it('gives what the pure function gives', () => {
    const builder = createClusterSceneBuilder(estimateTextWidth);
    builder.frame(first.view, first.shownUs, layout, first.look);
    const { scene } = builder.frame(first.view, first.shownUs + 40, layout, first.look);
    expect(scene).toEqual(
      renderClusterScene(first.view, first.shownUs + 40, layout, first.look, estimateTextWidth),
    );
  });

  it('starts anew when told that fonts have arrived', () => {
    const builder = createClusterSceneBuilder(estimateTextWidth);
    builder.frame(first.view, first.shownUs, layout, first.look);
    builder.clearCache();
    expect(builder.frame(first.view, first.shownUs, layout, first.look).dirty.actors).toBe(true);
  });
});

describe('following', () => {
  const first = referenceFrames()[0]!;
  const options = { ...first.look, followedTxn: 17 };
  const scene = sceneOf({ ...first, look: options }, [1088, 692]);
  const opacityOf = (id: string) => scene.actors.find((item) => item.id === id)?.alpha ?? 1;

  it('a transaction dims everything that has no part in it to 45 %', () => {
    expect(opacityOf('A3.icon-power')).toBeCloseTo(0.45);
    expect(opacityOf('A1.plate')).toBe(1);
  });
  it('leaves the names legible', () => {
    const name = scene.actors.find((item) => item.id === 'A3.name');
    expect(name?.alpha).toBeUndefined();
  });
});
