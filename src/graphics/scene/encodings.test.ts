/** Checks that color is never the only difference between two states or two kinds of message. */
import { describe, expect, it } from 'vitest';
import type { FlightKind, HostView, QuorumMeterView } from '../../sim/aurora/view/view.ts';
import { renderClusterScene } from './columns/cluster-scene.ts';
import type { DisplayItem } from './drawing/display-list.ts';
import { DEFAULT_DISPLAY_OPTIONS } from './drawing/display-options.ts';
import { MESSAGE_GLYPHS } from './drawing/glyphs.ts';
import { hexagonLogoPaths } from './drawing/hexagon.ts';
import { idleClusterView, makeFlightView } from './fixtures.testkit.ts';
import { layoutCluster, layoutTopologyOf } from './layout/layout.ts';
import { estimateTextWidth } from './measure.testkit.ts';
import { flightPositionAt } from './messages/flight-path.ts';

const base = idleClusterView();
const layout = layoutCluster(
  layoutTopologyOf(base),
  { widthPx: 792, heightPx: 640 },
  { coarsePointer: false, focusGroup: 0 },
);

/**
 * Serializes an item without its colors. It records only whether the item has a fill and a stroke.
 */
function shapeKey(item: DisplayItem): string {
  return JSON.stringify(item, (key, value) => {
    if (key === 'fill' || key === 'stroke') return value ? 'painted' : undefined;
    return key === 'alpha' || key === 'id' ? undefined : value;
  });
}

const shapeKeys = (items: readonly DisplayItem[]): string => items.map(shapeKey).sort().join('\n');

function expectDistinct(shown: ReadonlyMap<string, string>): void {
  const seen = new Map<string, string>();
  for (const [name, shape] of shown) {
    expect(seen.get(shape), `${name} looks like`).toBeUndefined();
    seen.set(shape, name);
  }
}

describe('without color, the diagram distinguishes', () => {
  it('the states of a storage node', () => {
    const states: Readonly<Record<string, Partial<HostView>>> = {
      healthy: {},
      down: { state: 'down' },
      restarting: { state: 'restarting' },
      slow: { slow: true },
      isolated: { isolated: true },
      'dropping one': { dropNext: true },
    };
    const shown = Object.entries(states).map(([name, patch]) => {
      const hosts = base.hosts.map((host) => (host.id === 'A1' ? { ...host, ...patch } : host));
      const { actors } = renderClusterScene(
        { ...base, hosts },
        base.timeUs,
        layout,
        DEFAULT_DISPLAY_OPTIONS,
        estimateTextWidth,
      );
      return [name, shapeKeys(actors.filter(({ of }) => of === 'A1'))] as const;
    });
    expectDistinct(new Map(shown));
  });

  it('the states of a segment in the quorum meter', () => {
    const states: readonly QuorumMeterView['slots'][number]['state'][] = [
      'acked',
      'stored',
      'sent',
      'missing',
      'down',
    ];
    const shown = states.map((state) => {
      const groups = base.groups.map((group) => ({
        ...group,
        meter: group.meter && {
          ...group.meter,
          slots: group.meter.slots.map((copy) => (copy.slot === 'c' ? { ...copy, state } : copy)),
        },
      }));
      const { actors } = renderClusterScene(
        { ...base, groups },
        base.timeUs,
        layout,
        DEFAULT_DISPLAY_OPTIONS,
        estimateTextWidth,
      );
      return [
        state,
        shapeKeys(
          actors.filter(({ id }) => id.startsWith('0/c.sector') || id.startsWith('0/c.hatch')),
        ),
      ] as const;
    });
    expectDistinct(new Map(shown));
  });

  it('a failed zone and a failed instance', () => {
    const shown = (patch: Partial<typeof base>) => {
      const scene = renderClusterScene(
        { ...base, ...patch },
        base.timeUs,
        layout,
        DEFAULT_DISPLAY_OPTIONS,
        estimateTextWidth,
      );
      return shapeKeys([...scene.ground, ...scene.actors]);
    };
    const zones = base.zones.map((zone) => ({
      ...zone,
      state: zone.az === 'C' ? 'down' : zone.state,
    }));
    const instances = base.instances.map((one) => ({
      ...one,
      state: one.id === 'R1' ? 'down' : one.state,
    }));
    expectDistinct(
      new Map([
        ['at rest', shown({})],
        ['zone down', shown({ zones })],
        ['replica down', shown({ instances })],
      ]),
    );
  });

  it('the kinds of message, by shape or line style', () => {
    const kinds = Object.keys(MESSAGE_GLYPHS) as FlightKind[];
    const shown = kinds.map((kind) => {
      const { shape, filled, line } = MESSAGE_GLYPHS[kind];
      return [kind, `${shape} ${filled ? 'filled' : 'hollow'} ${line}`] as const;
    });
    expectDistinct(new Map(shown));
  });

  it('a lost message, which ends in a cross', () => {
    const lost = makeFlightView({
      id: 9,
      kind: 'redo',
      from: 'W',
      to: '0/e',
      toHost: 'C1',
      lost: 'C1 is down',
      reach: 0.5,
    });
    const scene = renderClusterScene(
      { ...base, flights: [lost] },
      lost.dueUs,
      layout,
      DEFAULT_DISPLAY_OPTIONS,
      estimateTextWidth,
    );
    const cross = scene.front.find(({ id }) => id === '9.cross');
    const { at } = flightPositionAt(lost, layout, lost.dueUs);
    expect(cross?.kind === 'lines' && cross.points[0]).toBeCloseTo(at.x - 5.5);
  });
});

describe('the logo', () => {
  it('has six sectors in three pairs: AZ A on the left, B at the bottom and C on the right', () => {
    const { lit, unlit } = hexagonLogoPaths(['a', 'b', 'c', 'd']);
    expect([lit.length, unlit.length]).toEqual([4, 2]);
    const centroid = (d: string | undefined): readonly number[] => {
      const numbers = (d?.match(/-?[\d.]+/g) ?? []).map(Number);
      const mean = (from: number) => {
        const coordinates = numbers.filter((_, k) => k % 2 === from);
        return coordinates.reduce((sum, n) => sum + n, 0) / coordinates.length;
      };
      return [mean(0), mean(1)];
    };
    expect(centroid(lit[1])[0]).toBeLessThan(-10);
    expect(centroid(lit[2])[1]).toBeGreaterThan(10);
    expect(centroid(lit[3])[1]).toBeGreaterThan(10);
    expect(centroid(unlit[0])[0]).toBeGreaterThan(10);
  });
});
