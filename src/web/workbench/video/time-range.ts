import type { WriteLifecycle } from '../../../analysis/history/write-lifecycle.ts';
import type { LoopRange } from '../../../app/run/playback-bounds.ts';
import type { RunPlayer } from '../../../app/run/run-player.ts';
import { LifecycleTracker } from '../../../app/selectors/lifecycle-tracker.ts';
import { comparePositions, type Micros } from '../../../sim/engine/time.ts';
import { isLifecycleComplete } from '../../landing/lifecycle-stages.ts';

/** Faster than this a write is over before anybody sees it. */
const MAX_WATCHABLE_RATE_US: Micros = 5_000;
/** How far back what was done still belongs to the moment, in seconds of the video. */
const LOOKBACK_S = 6;
/** So many seconds later a commit is not waited for. */
const COMMIT_TIMEOUT_S = 10;
/** What is shown before the first thing that counts, and after the last. */
const [LEAD_IN_S, LEAD_OUT_S] = [0.4, 1];

/**
 * A stretch around the present moment that is worth watching: the loop, if there is one; else the write under way
 * from beginning to end, or the next one; where time runs too fast for that, the last seconds. What was done
 * shortly before belongs to it. `offscreen` plays the same run, and is sent ahead to see how it goes on.
 */
export async function suggestVideoTimeRange(
  player: RunPlayer,
  offscreen: RunPlayer,
): Promise<LoopRange> {
  const loop = player.loop();
  if (loop) return loop;
  const rateUs = player.rateUs();
  const now = player.position();
  const isFast = rateUs > MAX_WATCHABLE_RATE_US;
  const earliestUs = now.timeUs - LOOKBACK_S * rateUs;
  const lastIntervention = player
    .run()
    .interventions.findLast(({ at }) => comparePositions(at, now) <= 0);
  const write = isFast ? null : new LifecycleTracker(player).current().write;
  const isRecent = write !== null && !finishedBefore(write, now.timeUs - rateUs);
  const startUs = isFast ? earliestUs : isRecent ? write.sinceUs : now.timeUs;
  const actUs =
    lastIntervention && lastIntervention.at.timeUs > earliestUs
      ? lastIntervention.at.timeUs
      : startUs;
  const endsNow = isFast || (isRecent && isLifecycleComplete(write));
  const endUs = endsNow
    ? now.timeUs
    : await findNextCommitUs(offscreen, player, COMMIT_TIMEOUT_S * rateUs);
  return {
    fromUs: Math.max(0, Math.round(Math.min(startUs, actUs) - LEAD_IN_S * rateUs)),
    toUs: Math.round(endUs + LEAD_OUT_S * rateUs),
  };
}

const finishedBefore = (write: WriteLifecycle, beforeUs: Micros): boolean =>
  isLifecycleComplete(write) && (write.stages.at(-1)?.timeUs ?? 0) < beforeUs;

/** When the next commit is answered; the end of all patience where none is on its way. */
async function findNextCommitUs(offscreen: RunPlayer, player: RunPlayer, timeoutUs: Micros) {
  const now = player.position();
  offscreen.seek(now);
  await offscreen.settled();
  offscreen.step('commit', 1);
  await offscreen.settled();
  offscreen.finishStep();
  const { timeUs } = offscreen.position();
  const isFound = timeUs > now.timeUs;
  return isFound ? Math.min(timeUs, now.timeUs + timeoutUs) : now.timeUs + timeoutUs / 2;
}
