/** Finds the stops that the reader's next presses lead to, in a tour or in the story. */

import { memoize } from '../../base/memoize.ts';
import type { Question } from '../../lessons/kit/question.ts';
import type { LessonName } from '../../lessons/names.ts';
import { STORY } from '../../lessons/story/order.ts';
import type { Run } from '../../scenario/run.ts';
import { endOfInstant, type Position, START_POSITION } from '../../sim/engine/time.ts';
import type { AppServices } from '../app.ts';
import { isLargeRun } from '../run/large-run.ts';
import { isLessonScreen, SANDBOX_SCREEN } from '../store/navigation/screen.ts';
import type { TourPlace } from '../tours/tour-player.ts';
import { sharedRouteOf } from '../url/moment-routes.ts';
import type { Route } from '../url/route.ts';

/** The moments to hold, most urgent first. A costly one needs the reading time of several before it. */
const TOUR_OFFSETS = [0, 1, -1, 2, 3, 4, 5, -2];

export interface Place {
  readonly run: Run;
  readonly at: Position;
}

/** The same stop is always the same object. */
export interface Stop {
  /** Null for the sandbox and the tools, which show an account and have no code of their own to load. */
  readonly lesson: LessonName | null;
  /** Null for the start of the lesson. */
  readonly place: Place | null;
}

const stopOfRoute = memoize((route: Route): readonly Stop[] => {
  if (route.kind === 'invalid' || (route.kind === 'run' && isLargeRun(route.run))) return [];
  const { screen } = route;
  const isOwn = isLessonScreen(screen) && screen.lesson !== SANDBOX_SCREEN.lesson;
  const place = route.kind === 'run' ? { run: route.run, at: route.at ?? START_POSITION } : null;
  return [{ lesson: isOwn ? screen.lesson : null, place }];
});

const tourStops = (place: TourPlace): readonly Stop[] =>
  TOUR_OFFSETS.map((offset) => place.index + offset)
    .filter((index) => place.tour.moments[index])
    .flatMap((index) => stopOfRoute(sharedRouteOf({ ...place, index })));

const PART_STARTS: readonly Stop[] = STORY.map(({ name }) => ({ lesson: name, place: null }));

/** One stop at a costly part's last step also serves the steps before it. The open run's comes first. */
function endsOfPart(
  lesson: LessonName,
  question: Question | null,
  open: Run,
  held: readonly Stop[],
): readonly Stop[] {
  const { preparation } = question ?? {};
  if (!preparation) return [];
  const at = endOfInstant(preparation.endUs);
  return [...new Set([open, ...preparation.variantsOf(open)])].map(
    (run) =>
      held.find((stop) => stop.lesson === lesson && stop.place?.run === run) ?? {
        lesson,
        place: { run, at },
      },
  );
}

/** `held` has the last result. The story keeps the previous part's end from it, for the way back. */
export function findStops(app: AppServices, held: readonly Stop[]): readonly Stop[] {
  const tour = app.links.tours.state.getState();
  if (tour) return tourStops(tour);
  const { lesson, hidesTools } = app.store.getState();
  const index = STORY.findIndex(({ name }) => name === lesson);
  if (index < 0 || !hidesTools) return [];
  const ends = endsOfPart(lesson, app.questions.unzoomedQuestion, app.player.run(), held);
  const previous = held.find((stop) => stop.place && stop.lesson === STORY[index - 1]?.name);
  return [...ends, ...PART_STARTS.slice(index + 1, index + 3), previous].filter((stop) => !!stop);
}
