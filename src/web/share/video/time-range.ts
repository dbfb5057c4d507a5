import { positionOf } from '../../../analysis/events/step.ts';
import {
  startWrite,
  WRITE_STAGES,
  type WriteLifecycle,
} from '../../../analysis/requests/write/write-lifecycle.ts';
import { MAX_LOOKAHEAD_EVENTS } from '../../../app/player/step-target.ts';
import type { LoopRange } from '../../../app/run/playback-bounds.ts';
import type { RunPlayer } from '../../../app/run/run-player.ts';
import { eventsAhead } from '../../../app/stepper/find-request.ts';
import { isCommitEvent } from '../../../sim/aurora/narration/key-events.ts';
import { comparePositions, type Micros, type Position } from '../../../sim/engine/time.ts';

/**
 * The fastest playback rate (simulated microseconds per second) at which a single write can still
 * be followed.
 */
const MAX_WATCHABLE_RATE_US: Micros = 5_000;
/** How far back to look for an intervention to include, in seconds of video. */
const LOOKBACK_S = 6;
/** The longest time to wait for the next commit, in seconds of video. */
const COMMIT_TIMEOUT_S = 10;
/** The longest wait for a write to start, in seconds of video. */
const MAX_IDLE_S = 6;
const WRITE_SEARCH_US: Micros = 1_000_000;
/** The padding before the first and after the last event of interest, in seconds of video. */
const [LEAD_IN_S, LEAD_OUT_S] = [0.4, 1];

/**
 * Suggests a time range to export around the current position. This is the loop range if one is
 * set, and otherwise the current or next write from start to commit. If playback is too fast to
 * follow a write, it is the last few seconds instead. The range is extended to include a recent
 * intervention.
 */
export function suggestVideoTimeRange(player: RunPlayer): LoopRange {
  const loop = player.loop();
  if (loop) return loop;
  const rateUs = player.rateUs();
  const now = player.position();
  const earliestUs = now.timeUs - LOOKBACK_S * rateUs;
  if (rateUs > MAX_WATCHABLE_RATE_US) return withPadding(earliestUs, now.timeUs, rateUs);
  const recentAct = player
    .run()
    .interventions.findLast(({ at }) => at.timeUs > earliestUs && comparePositions(at, now) <= 0);
  const write = player.lifecycles().write;
  const isRecent = write !== null && !finishedBefore(write, now.timeUs - rateUs);
  const distant = isRecent ? null : findDistantWrite(player);
  if (distant) {
    const commitUs = findNextCommitUs(player, distant, COMMIT_TIMEOUT_S * rateUs);
    return withPadding(distant.timeUs, commitUs, rateUs);
  }
  const startUs = isRecent ? write.sinceUs : now.timeUs;
  const actUs = recentAct?.at.timeUs ?? startUs;
  const endsNow = isRecent && isCommitted(write);
  const endUs = endsNow ? now.timeUs : findNextCommitUs(player, now, COMMIT_TIMEOUT_S * rateUs);
  return withPadding(Math.min(startUs, actUs), endUs, rateUs);
}

const withPadding = (startUs: Micros, endUs: Micros, rateUs: Micros): LoopRange => ({
  fromUs: Math.max(0, Math.round(startUs - LEAD_IN_S * rateUs)),
  toUs: Math.round(endUs + LEAD_OUT_S * rateUs),
});

/** Returns the start of the next write if a video, which skips no idle time, would wait long for it. */
function findDistantWrite(player: RunPlayer): Position | null {
  const soonUs = player.position().timeUs + MAX_IDLE_S * player.rateUs();
  for (const event of eventsAhead(player, WRITE_SEARCH_US))
    if (startWrite(event)) return event.timeUs > soonUs ? positionOf(event) : null;
  return null;
}

const isCommitted = ({ stages }: WriteLifecycle): boolean => stages.length === WRITE_STAGES.length;

const finishedBefore = (write: WriteLifecycle, beforeUs: Micros): boolean =>
  isCommitted(write) && (write.stages.at(-1)?.timeUs ?? 0) < beforeUs;

/**
 * Returns the time of the next commit after `from`, capped at `timeoutUs` later. If no commit
 * follows, returns half of that.
 */
function findNextCommitUs(player: RunPlayer, from: Position, timeoutUs: Micros): Micros {
  const { interventions } = player.run();
  const fork = player.inspect((world) => world.fork(interventions.slice(world.applied)));
  while (fork.hasEventBy(from)) fork.step();
  for (let left = MAX_LOOKAHEAD_EVENTS; left > 0; left--) {
    const event = fork.step();
    if (!event || (isCommitEvent(event) && event.timeUs === from.timeUs)) break;
    if (isCommitEvent(event)) return Math.min(event.timeUs, from.timeUs + timeoutUs);
  }
  return from.timeUs + timeoutUs / 2;
}
