/**
 * A timeline and an account recognize a run by the identity of its scenario and its acts. The moments
 * of a tour therefore share these objects, so that what is simulated for one moment serves the others.
 */
import { deepEqual } from '../../base/json-values.ts';
import { memoize } from '../../base/memoize.ts';
import type { Run } from '../../scenario/run.ts';
import type { Tour } from '../../scenario/tours/tour.ts';
import type { TourPlace } from '../tours/tour-player.ts';
import type { Route } from './route.ts';
import { momentRouteOf } from './tour-route.ts';

const parsedRoutes = memoize((_: Tour) => new Map<number, Route>());

function sharingWith(others: readonly Run[], run: Run): Run {
  const related = others.filter(({ scenario }) => deepEqual(scenario, run.scenario));
  const interventions = run.interventions.map(
    (act, i) =>
      related.map((other) => other.interventions[i]).find((it) => deepEqual(it, act)) ?? act,
  );
  return { ...run, scenario: related[0]?.scenario ?? run.scenario, interventions };
}

/** Like `momentRouteOf`, but it returns the same route each time. */
export function sharedRouteOf(place: TourPlace): Route {
  const routes = parsedRoutes(place.tour);
  const known = routes.get(place.index);
  if (known) return known;
  const parsed = momentRouteOf(place);
  const others = [...routes.values()].flatMap((each) => (each.kind === 'run' ? [each.run] : []));
  const route =
    parsed.kind === 'run' ? { ...parsed, run: sharingWith(others, parsed.run) } : parsed;
  routes.set(place.index, route);
  return route;
}
