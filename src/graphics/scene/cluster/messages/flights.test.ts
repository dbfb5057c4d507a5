import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { deriveClusterModel } from '../../../../analysis/cluster/cluster-model.ts';
import { RunSource } from '../../../../analysis/cluster/run-source.testkit.ts';
import { rect } from '../../drawing/geometry.ts';
import { VIEWPORT_SIZES } from '../../texts.testkit.ts';
import { layoutCluster, shapeOf } from '../layout/layout.ts';
import { placeFlights, type RoutedFlight, routeFlights } from './flights.ts';

const anyFraction = fc.double({ min: 0, max: 1, noNaN: true });

function flightsOf(
  run: RunSource,
  { widthPx, heightPx }: (typeof VIEWPORT_SIZES)[number] = VIEWPORT_SIZES[0],
) {
  const model = deriveClusterModel(run.source());
  return routeFlights(model, layoutCluster(shapeOf(model), rect(0, 0, widthPx, heightPx)));
}

const DISPLAY = { theme: 'dark', rateUs: 500, reducedMotion: false } as const;

function placeAt(routed: RoutedFlight, share: number) {
  const { sentUs, dueUs } = routed.flight;
  return placeFlights([routed], { ...DISPLAY, shownUs: sentUs + (dueUs - sentUs) * share })[0]!;
}

const sendWrite = (run: RunSource) => run.act({ op: 'write', count: 1 }).until('batch-sent');

describe('a message in flight', () => {
  const flights = flightsOf(
    sendWrite(RunSource.preset('six-copies').act({ op: 'drop-next', target: '0/e' })),
  );
  const anyFlight = fc.constantFrom(...flights);

  it('moves without a jump along any curve', async () => {
    await fc.assert(
      fc.property(anyFlight, fc.integer({ min: 0, max: 99 }), (routed, k) => {
        const [a, b] = [placeAt(routed, k / 100), placeAt(routed, (k + 1) / 100)];
        const arcPx = (b.fraction - a.fraction) * routed.route.length;
        // A chord is never longer than its arc.
        expect(Math.hypot(b.x - a.x, b.y - a.y)).toBeLessThanOrEqual(arcPx + 0.1);
        expect(b.fraction - a.fraction).toBeGreaterThan(0);
        expect(b.fraction - a.fraction).toBeLessThan(0.1);
      }),
    );
  });

  it('leaves when it is sent, and arrives when it is due', () => {
    for (const routed of flights.filter(({ flight }) => flight.lost === null)) {
      expect(placeAt(routed, 0).fraction).toBe(0);
      expect(placeAt(routed, 1).fraction).toBeCloseTo(1);
    }
  });

  it('never moves backward', async () => {
    await fc.assert(
      fc.property(anyFlight, anyFraction, anyFraction, (routed, a, b) => {
        const [earlier, later] = [placeAt(routed, Math.min(a, b)), placeAt(routed, Math.max(a, b))];
        expect(later.fraction).toBeGreaterThanOrEqual(earlier.fraction);
      }),
    );
  });

  it('stops partway when it is lost, and is marked as lost only near the end', () => {
    const lost = flights.find(({ flight }) => flight.lost !== null)!;
    expect(placeAt(lost, 1).fraction).toBeCloseTo(lost.progress(lost.flight.reach));
    expect((1 - placeAt(lost, 1).fraction) * lost.route.length).toBeGreaterThan(20);
    expect([0.2, 1].map((share) => placeAt(lost, share).isLost)).toEqual([false, true]);
  });

  it('is drawn as one with those of its kind nearby, if there are many', () => {
    const crowd = Array.from({ length: 100 }, () => flights).flat();
    expect(placeFlights(crowd, { ...DISPLAY, shownUs: 0 })).toHaveLength(flights.length);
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

it.each(VIEWPORT_SIZES)('the routes of a write never cross at $widthPx px', (size) => {
  const promoted = RunSource.preset('quiet').act({ op: 'promote', target: 'R1' });
  for (const run of [RunSource.preset('quiet'), promoted.until('volume-opened').after(1e7)]) {
    const routes = flightsOf(sendWrite(run), size).flatMap(({ flight, route }) =>
      flight.kind === 'redo' ? [route.samples] : [],
    );
    expect(routes.length).toBeGreaterThanOrEqual(6);
    expect(routes.filter((a, k) => routes.slice(k + 1).some((b) => polylinesCross(a, b)))).toEqual(
      [],
    );
  }
});
