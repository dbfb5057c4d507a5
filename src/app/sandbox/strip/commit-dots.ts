/** Each commit is a dot, at the time when its client received the reply. */
import { least } from 'd3-array';
import type { Account } from '../../../analysis/account/account.ts';
import type { Commit, Success } from '../../../analysis/account/clients/experience.ts';
import type { AppendLog } from '../../../sim/engine/containers/append-log.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { type Box, type StripSpace, textBoxOf, xOf } from './layout.ts';

type Commits = Account['commits'];
type Track = Pick<StripSpace, 'axis' | 'widthPx'>;

const RADIUS_PX = 3.5;
/** Dots that are closer than this are drawn as one bar. */
const MIN_DISTANCE_PX = 8;
/** Widening would turn an ordinary gap of up to this size into a hole. */
const MAGNIFIED_DISTANCE_PX = 24;
/** A mouse, or the handle, is at a dot within this distance. */
export const DOT_REACH_PX = 6;

/** Dots that only the widening parts stay joined, as long as the lane shows no trouble between them. */
function lastInPace(
  space: StripSpace,
  commits: AppendLog<Success>,
  lane: readonly Box[],
  index: number,
): number {
  const { unwidened = space.axis, widthPx, spans = [] } = space;
  const [us, next] = [commits.at(index)?.timeUs ?? 0, commits.at(index + 1)];
  const x = xOf(space, us);
  const box = lane.find(({ left, right }) => left <= x && x < right);
  if (!next || (box?.kind !== 'normal' && box?.kind !== 'slower')) return index;
  const isStretched =
    xOf(space, next.timeUs) - x > 2 * (unwidened(next.timeUs) - unwidened(us)) * widthPx;
  // A widened write fills the gap before its dot with its own bar.
  const isMagnified =
    isStretched &&
    spans.some(
      ({ fromUs, toUs }) =>
        us < toUs && fromUs < next.timeUs && fromUs !== next.sentUs && toUs < Infinity,
    );
  const end = unwidened(us) + (isMagnified ? MAGNIFIED_DISTANCE_PX : MIN_DISTANCE_PX) / widthPx;
  const isApart = ({ timeUs }: Success): boolean =>
    unwidened(timeUs) > end || xOf(space, timeUs) > box.right;
  if (isApart(next)) return index;
  return isMagnified ? index + 1 : commits.firstIndex(isApart) - 1;
}

/** The work depends on the strip's width, and hardly on the number of commits. */
export function layOutDots(
  space: StripSpace,
  commits: AppendLog<Success>,
  lane: readonly Box[],
  isTall: boolean,
): readonly Box[] {
  const xAt = (index: number): number => xOf(space, commits.at(index)?.timeUs ?? 0);
  const lastUpTo = (x: number) => commits.firstIndex(({ timeUs }) => xOf(space, timeUs) > x) - 1;
  // A slowdown's dots go below its figure. Without room there, the figure takes the place of some.
  const hasRoomBelow = ({ text }: Box): boolean => isTall && !text.includes('\n');
  const slowdowns = lane
    .filter(({ kind, text }) => kind === 'slower' && text)
    .map((box) => (hasRoomBelow(box) ? box : textBoxOf(space, box, RADIUS_PX)));
  const borders = slowdowns.flatMap(({ left, right }) => [Math.ceil(left) - 1, right]);
  const dots: Box[] = [];
  for (let first = 0, last = 0; first < commits.length; first = ++last) {
    const x = xAt(first);
    const border = borders.find((each) => each >= x) ?? Infinity;
    const reach = () =>
      Math.min(
        lastUpTo(border),
        Math.max(lastUpTo(xAt(last) + MIN_DISTANCE_PX), lastInPace(space, commits, lane, last)),
      );
    for (let next = reach(); next > last; next = reach()) last = next;
    const slowdown = slowdowns.find(({ left, right }) => left <= x && x <= right);
    if (slowdown && !hasRoomBelow(slowdown)) continue;
    const kind = slowdown ? 'slow-commit' : 'commit';
    dots.push({ kind, left: x - RADIUS_PX, right: xAt(last) + RADIUS_PX, text: '' });
  }
  return dots;
}

export function commitNear(
  { axis, widthPx }: Track,
  commits: Commits,
  us: Micros,
  reachPx = DOT_REACH_PX,
): Commit | undefined {
  const next = commits.firstIndex(({ timeUs }) => timeUs >= us);
  const distancePx = ({ timeUs }: Commit): number => Math.abs(axis(timeUs) - axis(us)) * widthPx;
  const nearest = least(commits.slice(next - 1, next + 1), distancePx);
  return nearest && distancePx(nearest) <= reachPx ? nearest : undefined;
}

/** Returns the commit of the write that is under way at a time, or else one whose dot is there. */
export function commitAt(track: Track, commits: Commits, us: Micros): Commit | undefined {
  const next = commits.at(commits.firstIndex(({ timeUs }) => timeUs >= us));
  return next && next.sentUs <= us ? next : commitNear(track, commits, us);
}
