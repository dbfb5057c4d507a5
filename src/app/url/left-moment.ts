import { deepEqual } from '../../base/json-values.ts';
import { memoize } from '../../base/memoize.ts';
import { questionAfterMoment } from '../../lessons/released/restore.ts';
import type { Run } from '../../scenario/run.ts';
import type { Tour } from '../../scenario/tours/tour.ts';
import type { RunPlayer } from '../run/run-player.ts';
import {
  isLessonScreen,
  isSandboxScreen,
  type Screen,
  screenNamed,
} from '../store/navigation/screen.ts';
import type { TourPlace } from '../tours/tour-player.ts';
import { isPictureOnly, parseMomentLink } from './tour-route.ts';

/** Cached, because playback calls `hasLeftMoment` in every frame. */
const readMoment = memoize(({ link }: Tour['moments'][number]) => {
  const route = parseMomentLink(link);
  const hasRun = memoize((run: Run) =>
    route.kind === 'run' ? deepEqual(run, route.run) : run.interventions.length === 0,
  );
  return { route, hasRun };
});

/** The steps of a chapter count as one lesson, and so do the views of the tools. */
const nameOf = (screen: Screen): string =>
  isLessonScreen(screen) ? screen.lesson.replace(/\..*/, '') : screen.kind;

/**
 * True if the reader has gone to another screen, or has changed a moment's run or its time. A moment
 * that is a lesson lasts through that lesson's steps. An embed without lessons omits `screen`.
 */
export function hasLeftMoment(place: TourPlace, player: RunPlayer, screen?: Screen): boolean {
  const moment = place.tour.moments[place.index];
  if (!moment) return false;
  const { route, hasRun } = readMoment(moment);
  if (route.kind === 'invalid') return screen?.kind !== 'linkProblem';
  const own = route.kind === 'run' ? route.screen : screenNamed(route.screen.lesson);
  if (screen && nameOf(screen) !== nameOf(own))
    return nameOf(screen) !== questionAfterMoment(moment.link);
  if (screen && !isSandboxScreen(screen)) return isPictureOnly(place);
  if (route.kind === 'lesson') return screen?.kind === 'first' && !hasRun(player.run());
  const hasMoved = !route.play && player.destination().timeUs !== (route.at?.timeUs ?? 0);
  return hasMoved || !hasRun(player.run());
}
