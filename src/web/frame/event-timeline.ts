import type { ReadonlyPlayer } from '../../app/run/run-player.ts';
import { stepAhead } from '../../app/run/step-ahead.ts';
import { memoize } from '../../base/memoize.ts';
import type { Run } from '../../scenario/run.ts';
import { endOfInstant, START_POSITION, seconds } from '../../sim/engine/time.ts';
import { formatClockTime } from '../../text/time.ts';
import type { Timeline } from './playback-controls.ts';

const MIN_EVENTS = 800;
const GROWTH_FACTOR = 1.25;
/** A script's end is sought this far on a copy of the run, which is simulated while the page is drawn. */
const MAX_COUNTED_EVENTS = 4_000;
/** Even an idle cluster has an event this often. */
const MAX_IDLE_US = seconds(5);

/**
 * Spaces the events evenly, regardless of the simulated time between them. A seek beyond the run's edge
 * simulates the events up to there, so the slider grows only when playback passes its end.
 */
export function eventTimeline(player: ReadonlyPlayer): Timeline {
  const copyOf = memoize((_run: Run) => ({ world: player.forkBeforeAct(-1), isStalled: false }));
  const endUs = (): number => {
    const us = player.scriptEndUs() ?? Infinity;
    return us < Math.max(player.edge().timeUs, player.destination().timeUs) ? Infinity : us;
  };
  const length = (): number => {
    const { to } = player.cachedRange();
    if (player.edge().timeUs === endUs()) return to;
    let max = MIN_EVENTS;
    while (max < to) max = Math.ceil(max * GROWTH_FACTOR);
    if (endUs() === Infinity || max > MAX_COUNTED_EVENTS) return max;
    const copy = copyOf(player.run());
    const { world } = copy;
    while (!copy.isStalled && world.count < max && world.hasEventBy(endOfInstant(endUs())))
      copy.isStalled = !stepAhead(world);
    return Math.min(max, world.count);
  };
  return {
    read: () => ({
      value: player.count(),
      max: Math.max(1, length()),
      text: formatClockTime(player.shownUs()),
    }),
    seek: (count, director) => {
      const known = count === 0 ? START_POSITION : player.eventAt(count);
      if (known) return director.seek({ timeUs: known.timeUs, n: known.n });
      const limitUs = Math.min(endUs(), player.edge().timeUs + count * MAX_IDLE_US);
      director.seekUntil(limitUs, (event) => event.count >= count);
    },
    isAtEnd: () => player.isAtScriptEnd(),
  };
}

export const eventTimelineOf = memoize(eventTimeline);
