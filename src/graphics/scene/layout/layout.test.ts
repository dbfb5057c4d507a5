import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Rect } from '../drawing/display-list.ts';
import { encloses, overlaps, rect } from '../drawing/geometry.ts';
import { idleClusterView } from '../fixtures.testkit.ts';
import { type ClusterLayout, layoutCluster, layoutTopologyOf } from './layout.ts';

const SIZES = [
  [320, 300],
  [390, 384],
  [390, 508],
  [724, 507],
  [968, 548],
  [1088, 692],
  [1440, 692],
  [1200, 860],
] as const;

function layoutOf(size: readonly [number, number], hostsPerZone: number, replicas: number) {
  const [widthPx, heightPx] = size;
  const view = idleClusterView({ hostsPerZone, replicas, groups: 4 });
  const options = { coarsePointer: widthPx < 560, focusGroup: 0 };
  return layoutCluster(layoutTopologyOf(view), { widthPx, heightPx }, options);
}

/** Generates random layouts. The shortest viewports have space for at most four nodes per AZ. */
const anyLayout = fc
  .tuple(fc.constantFrom(...SIZES), fc.constantFrom(2, 3, 4, 6, 8), fc.integer({ min: 0, max: 15 }))
  .map(([size, hosts, replicas]) =>
    layoutOf(size, size[1] < 500 ? Math.min(4, hosts) : hosts, replicas),
  );

/** Returns the name and bounds of each element that must not overlap another. */
function namedBoxes(layout: ClusterLayout): readonly (readonly [string, Rect])[] {
  const { x, y, r } = layout.hexagon;
  return [
    ['the focused group', rect(x - r * 0.866, y - r, 2 * r * 0.866, 2 * r)],
    ...layout.zones.map(({ az, header }) => [`name of ${az}`, header] as const),
    ...[...layout.instances].map(([id, { rect: box }]) => [id, box] as const),
    ...layout.stacks.map(({ az, rect: box }) => [`more ${az}`, box] as const),
    ...[...layout.hosts].map(([id, { rect: box }]) => [id, box] as const),
  ];
}

const pairs = <T>(list: readonly T[]): readonly (readonly [T, T])[] =>
  list.flatMap((a, k) => list.slice(k + 1).map((b) => [a, b] as const));

/** Asserts that `findViolations` returns no violations for any generated layout. */
const expectNoViolations = (findViolations: (layout: ClusterLayout) => readonly string[]): void =>
  fc.assert(
    fc.property(anyLayout, (layout) => {
      expect(findViolations(layout)).toEqual([]);
    }),
  );

describe('a service', () => {
  const serviceTargetIds = (hasStatus: boolean, selected: string | null, widthPx = 1088) => {
    const services = ['control', 'S3', 'restored'].map((id) => ({ id, hasStatus }));
    const topology = { ...layoutTopologyOf(idleClusterView()), services };
    const options = { coarsePointer: widthPx < 560, focusGroup: 0, selected };
    const layout = layoutCluster(topology, { widthPx, heightPx: 640 }, options);
    return layout.hitTargets.filter(({ entity }) => entity.kind === 'service').map(({ id }) => id);
  };

  it.each([390, 724, 1088])('has a hit target at a width of %i while it has a status', (w) => {
    expect(serviceTargetIds(true, null, w)).toEqual(['control', 'S3', 'restored']);
  });
  it('is hidden while it has no status, unless it is selected', () => {
    expect(serviceTargetIds(false, null)).toEqual([]);
    expect(serviceTargetIds(false, 'S3')).toEqual(['S3']);
  });
});

describe('a layout', () => {
  it('keeps everything inside the viewport', () => {
    expectNoViolations((layout) => {
      const bounds = rect(0, 0, layout.viewport.widthPx, layout.viewport.heightPx);
      return namedBoxes(layout).flatMap(([name, box]) => (encloses(bounds, box) ? [] : [name]));
    });
  });

  it('has no overlapping elements', () => {
    expectNoViolations((layout) =>
      pairs(namedBoxes(layout)).flatMap(([[a, box], [b, near]]) =>
        overlaps(box, near) ? [`${a} and ${b}`] : [],
      ),
    );
  });

  it("keeps each node's log tracks inside the node and apart from each other", () => {
    expectNoViolations((layout) =>
      [...layout.hosts.values()].flatMap(({ rect: box, visibleSegments }) => [
        ...visibleSegments
          .filter((segment) => !encloses(box, segment.rect))
          .map(({ id }) => `${id} is outside`),
        ...pairs(visibleSegments)
          .filter(([one, other]) => overlaps(one.rect, other.rect))
          .map(([one, other]) => `${one.id} and ${other.id}`),
      ]),
    );
  });

  it('makes every hit target large enough for its pointer type', () => {
    const min = ({ w, h }: Rect): number => Math.min(w, h);
    expectNoViolations(({ hitTargets, narrow }) =>
      hitTargets.filter((box) => min(box) < (narrow ? 44 : 24)).map(({ id }) => id),
    );
    expectNoViolations(({ hitTargets }) =>
      hitTargets
        .filter(
          ({ powerButton, ...box }) =>
            powerButton && !(min(powerButton) >= 24 && encloses(box, powerButton)),
        )
        .map(({ id }) => `power of ${id}`),
    );
  });

  it('leaves space for messages between the hexagon and the nodes', () => {
    expectNoViolations(({ hexagon: { y, r }, nodesY }) =>
      nodesY - y - r < 12 ? [`${nodesY - y - r} px are left`] : [],
    );
  });

  it('is deterministic and uses whole pixels', () => {
    fc.assert(
      fc.property(fc.constantFrom(...SIZES), fc.integer({ min: 0, max: 15 }), (size, replicas) => {
        const layout = layoutOf(size, 4, replicas);
        expect(layout).toEqual(layoutOf(size, 4, replicas));
        const numbers = layout.hitTargets.flatMap(({ x, y, w, h }) => [x, y, w, h]);
        expect(numbers.every(Number.isInteger)).toBe(true);
      }),
      { numRuns: 20 },
    );
  });
});

describe('hit targets', () => {
  it('are in grid order: client, AZs, instances, groups, then nodes row by row', () => {
    const ids = layoutOf([1088, 692], 4, 2).hitTargets.filter(
      ({ entity }) => entity.kind !== 'segment',
    );
    expect(ids.map(({ id }) => id).join(' ')).toBe(
      'clients A B C W R1 R2 0 1 2 3 A1 A2 B1 B2 C1 C2 A3 A4 B3 B4 C3 C4',
    );
  });
  it('need at most 25 buttons for a cluster with one group', () => {
    const view = idleClusterView({ hostsPerZone: 2, replicas: 2, groups: 1 });
    const size = { widthPx: 1088, heightPx: 692 };
    const { hitTargets } = layoutCluster(layoutTopologyOf(view), size, {
      coarsePointer: false,
      focusGroup: 0,
    });
    expect(
      hitTargets.length + hitTargets.filter(({ powerButton }) => powerButton).length,
    ).toBeLessThanOrEqual(25);
  });
  it('on touch screens include the large hexagon, which selects the next group', () => {
    const { hitTargets } = layoutOf([390, 508], 2, 2);
    expect(hitTargets.filter(({ entity }) => entity.kind === 'group').map(({ id }) => id)).toEqual([
      '1',
    ]);
  });
});

describe('a crowded layout', () => {
  it('stacks the instances that do not fit, without duplicating any or hiding the writer', () => {
    fc.assert(
      fc.property(anyLayout, (layout) => {
        const hidden = layout.stacks.flatMap((stack) => stack.hidden);
        const shown = [...layout.instances.keys()];
        expect(new Set([...hidden, ...shown]).size).toBe(hidden.length + shown.length);
        expect(shown).toContain('W');
      }),
    );
  });
  it('shows the focused group where a host holds more segments than fit', () => {
    const view = idleClusterView({ hostsPerZone: 2, replicas: 0, groups: 40 });
    const options = { coarsePointer: false, focusGroup: 33 };
    const layout = layoutCluster(layoutTopologyOf(view), { widthPx: 724, heightPx: 507 }, options);
    expect(layout.segments.has('33/a')).toBe(true);
    expect(layout.groups.map(({ id }) => id)).toContain(33);
    expect(
      [...layout.hosts.values()].every(
        ({ segments, visibleSegments }) => visibleSegments.length < segments.length,
      ),
    ).toBe(true);
  });
});
