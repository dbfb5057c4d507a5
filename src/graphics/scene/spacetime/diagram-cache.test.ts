import { expect, it } from 'vitest';
import {
  interventionAt,
  recordRun,
} from '../../../analysis/spacetime/messages/recorded-run.testkit.ts';
import type { DisplayItem } from '../drawing/display-list.ts';
import type { Viewport } from '../drawing/picture.ts';
import { sceneItems, testViewport, VIEWPORT_SIZES } from '../texts.testkit.ts';
import { renderSpacetimeDiagram } from './diagram.ts';
import { createDiagramCache, type DiagramCache } from './diagram-cache.ts';
import { spacetimeOptions } from './options.testkit.ts';
import type { SpacetimeDisplayOptions } from './spacetime-types.ts';

const VIEWPORT = testViewport();

function itemsOf(
  { view, history }: ReturnType<typeof recordRun>,
  options: Partial<SpacetimeDisplayOptions>,
  viewport: Viewport,
  cache?: DiagramCache,
): readonly DisplayItem[] {
  const display = spacetimeOptions({ group: 'all', ...options });
  return sceneItems(renderSpacetimeDiagram(view, history, display, viewport, cache).scene);
}

/** Replaces each sprite with its items, whose x coordinates are matched to within 0.05 px. */
const withoutSprites = (items: readonly DisplayItem[]): readonly unknown[] =>
  items.flatMap<unknown>((item) => {
    if (item.kind !== 'sprite') return [item];
    const moved = (x: number): unknown => expect.closeTo(item.x + x, 1);
    return item.items.map((each) =>
      'points' in each
        ? { ...each, points: each.points.map((value, k) => (k % 2 ? value : moved(value))) }
        : { ...each, x: moved(each.x) },
    );
  });

it('draws the same items with a cache as without, whatever was drawn before', () => {
  const cache = createDiagramCache();
  const crash = [interventionAt(0.5, { op: 'crash', target: 'B1' })];
  const runs = [recordRun(0.8), recordRun(2), recordRun(2, crash), recordRun(61), recordRun(1.3)];
  const changes: readonly (readonly [Partial<SpacetimeDisplayOptions>, Viewport])[] = [
    [{ pxPerMs: 150 }, VIEWPORT],
    [{ collapseIdle: false }, VIEWPORT],
    [{ group: 2 }, VIEWPORT],
    [{ selected: { kind: 'instance', id: 'W' } }, VIEWPORT],
    [{}, { ...VIEWPORT, theme: 'light' }],
    [{}, testViewport(VIEWPORT_SIZES[2])],
  ];
  let spriteCount = 0;
  for (const run of runs)
    for (const [options, viewport] of changes.flatMap((each) => [[{}, VIEWPORT] as const, each]))
      for (const elapsedUs of [0, 17]) {
        const now = { ...options, nowUs: run.view.timeUs + elapsedUs };
        const cached = itemsOf(run, now, viewport, cache);
        spriteCount += cached.filter(({ kind }) => kind === 'sprite').length;
        expect(itemsOf(run, now, viewport)).toEqual(withoutSprites(cached));
      }
  expect(spriteCount).toBeGreaterThan(0);
});

it('builds a settled write once while the diagram scrolls', () => {
  const [run, cache] = [recordRun(3), createDiagramCache()];
  const [before, after] = [3_000, 3_100].map((nowUs) =>
    itemsOf(run, { nowUs, collapseIdle: false }, VIEWPORT, cache).find(
      (item) => item.kind === 'sprite',
    ),
  );
  expect(after!.x).toBeLessThan(before!.x);
  expect(after!.items).toBe(before!.items);
});
