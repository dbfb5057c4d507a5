import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { flightPathFraction, flightTimeFraction } from '../drawing/flight-progress.ts';
import { idleClusterView, makeFlightView } from '../fixtures.testkit.ts';
import { layoutCluster, layoutTopologyOf } from '../layout/layout.ts';
import { allStatesView } from '../states.testkit.ts';
import { flightPositionAt, trailPoints } from './flight-path.ts';
import { segmentWireRoute } from './routes.ts';

const layout = layoutCluster(
  layoutTopologyOf(idleClusterView()),
  { widthPx: 792, heightPx: 640 },
  { coarsePointer: false, focusGroup: 0 },
);
const flights = allStatesView().flights;
const anyFlight = fc.constantFrom(...flights);
const anyFraction = fc.double({ min: 0, max: 1, noNaN: true });

describe('a message in flight', () => {
  it('has a time fraction that grows linearly from its send time to its due time', () => {
    fc.assert(
      fc.property(fc.integer({ min: 1, max: 9_999 }), anyFraction, (durationUs, fraction) => {
        const one = makeFlightView({
          id: 1,
          kind: 'redo',
          from: 'W',
          to: '0/a',
          sentUs: 100,
          dueUs: 100 + durationUs,
        });
        expect(flightTimeFraction(one, 100 + durationUs * fraction)).toBeCloseTo(fraction, 9);
      }),
    );
  });

  it('moves at a constant speed along any curve', () => {
    fc.assert(
      fc.property(anyFlight, fc.integer({ min: 0, max: 9 }), (one, k) => {
        const at = (fraction: number) =>
          flightPositionAt(one, layout, one.sentUs + (one.dueUs - one.sentUs) * fraction);
        const { route } = at(0);
        const a = at(k / 10).at;
        const b = at((k + 1) / 10).at;
        // A chord is never longer than its arc, so it is bounded by a tenth of the route.
        const chord = Math.hypot(b.x - a.x, b.y - a.y);
        expect(chord).toBeLessThanOrEqual(route.length / 10 + 1);
      }),
    );
  });

  it('never moves backward', () => {
    fc.assert(
      fc.property(anyFlight, anyFraction, anyFraction, (one, a, b) => {
        const at = (fraction: number) =>
          flightPathFraction(one, one.sentUs + (one.dueUs - one.sentUs) * fraction);
        expect(at(Math.max(a, b))).toBeGreaterThanOrEqual(at(Math.min(a, b)));
      }),
    );
  });

  it('has a tail that passes through its earlier positions', () => {
    const one = makeFlightView({ id: 1, kind: 'redo', from: 'W', to: '0/e', toHost: 'C1' });
    const head = flightPositionAt(one, layout, 12_800);
    const points = trailPoints(head, 12_800);
    expect([points[0], points[1]]).toEqual([head.at.x, head.at.y]);
    const before = flightPositionAt(one, layout, 12_670).at;
    expect(points.slice(-2)).toEqual([before.x, before.y]);
  });

  it('has no tail at the time it is sent', () => {
    const one = makeFlightView({ id: 1, kind: 'redo', from: 'W', to: '0/e', toHost: 'C1' });
    const points = trailPoints(flightPositionAt(one, layout, one.sentUs), one.sentUs);
    expect(points).toHaveLength(2);
  });

  it('stops partway when it is lost, and is marked as lost only near the end', () => {
    const lost = makeFlightView({
      id: 1,
      kind: 'redo',
      from: 'W',
      to: '0/e',
      toHost: 'C1',
      lost: 'down',
      reach: 0.6,
    });
    expect(flightPathFraction(lost, lost.dueUs)).toBeCloseTo(0.6);
    expect(flightPositionAt(lost, layout, lost.sentUs + 200).lossProgress).toBe(0);
    expect(flightPositionAt(lost, layout, lost.dueUs).lossProgress).toBe(1);
  });
});

/** True if two polylines intersect. */
function polylinesCross(a: readonly number[], b: readonly number[]): boolean {
  const side = (k: number, x: number, y: number, polyline: readonly number[]): number =>
    (polyline[k + 2]! - polyline[k]!) * (y - polyline[k + 1]!) -
    (polyline[k + 3]! - polyline[k + 1]!) * (x - polyline[k]!);
  for (let i = 0; i < a.length - 2; i += 2)
    for (let j = 0; j < b.length - 2; j += 2) {
      const sidesOfB = side(i, b[j]!, b[j + 1]!, a) * side(i, b[j + 2]!, b[j + 3]!, a);
      const sidesOfA = side(j, a[i]!, a[i + 1]!, b) * side(j, a[i + 2]!, a[i + 3]!, b);
      if (sidesOfB < 0 && sidesOfA < 0) return true;
    }
  return false;
}

describe('message routes', () => {
  const sizes = [
    [1440, 692],
    [1088, 692],
    [968, 548],
    [390, 508],
    [390, 384],
    [320, 300],
  ] as const;
  const cases = sizes.flatMap((size) =>
    ['W', 'R1', 'R2'].flatMap((writerId) =>
      [2, 4].map((nodes) => [writerId, nodes, size] as const),
    ),
  );
  it.each(cases)(
    'never cross with writer %s and %i nodes per zone at size %j',
    (writerId, nodes, size) => {
      const view = idleClusterView({
        hostsPerZone: nodes,
        replicas: 2,
        groups: nodes === 2 ? 1 : 4,
      });
      for (const { id, segments } of view.groups.slice(0, 2)) {
        const [widthPx, heightPx] = size;
        const options = { coarsePointer: widthPx < 560, focusGroup: id };
        const placed = layoutCluster(
          { ...layoutTopologyOf(view), writerId },
          { widthPx, heightPx },
          options,
        );
        const routes = segments.map(
          (one) => segmentWireRoute(placed, writerId, one.id, one.host).samples,
        );
        const crossing = routes.flatMap((polyline, k) =>
          routes
            .slice(k + 1)
            .flatMap((other, j) =>
              polylinesCross(polyline, other) ? [`${k} and ${k + 1 + j}`] : [],
            ),
        );
        expect(crossing).toEqual([]);
      }
    },
  );
  it('are the same for a redo record and its ack', () => {
    const out = makeFlightView({ id: 1, kind: 'redo', from: 'W', to: '0/d', toHost: 'B2' });
    const back = makeFlightView({ id: 2, kind: 'ack', from: '0/d', to: 'W', fromHost: 'B2' });
    const start = flightPositionAt(out, layout, out.sentUs).at;
    const end = flightPositionAt(back, layout, back.dueUs).at;
    expect([end.x, end.y]).toEqual([start.x, start.y]);
  });
});
