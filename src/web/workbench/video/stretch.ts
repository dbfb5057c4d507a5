import type { WriteLifecycle } from '../../../analysis/history/write-tale.ts';
import { LifecycleTracker } from '../../../app/reading/tales.ts';
import type { LoopRange } from '../../../app/run/course.ts';
import type { RunPlayer } from '../../../app/run/run-player.ts';
import { comparePositions, type Micros } from '../../../sim/engine/time.ts';
import { isOver } from '../../landing/steps.ts';

/** Faster than this a write is over before anybody sees it. */
const FASTEST_US: Micros = 5_000;
/** How far back what was done still belongs to the moment, in seconds of the video. */
const MEMORY_S = 6;
/** So many seconds later a commit is not waited for. */
const COMMIT_TIMEOUT_S = 10;
/** What is shown before the first thing that counts, and after the last. */
const [BEFORE_S, AFTER_S] = [0.4, 1];

/**
 * A stretch around the present moment that is worth watching: the loop, if there is one; else the write under way
 * from beginning to end, or the next one; where time runs too fast for that, the last seconds. What was done
 * shortly before belongs to it. `second` plays the same run, and is sent ahead to see how it goes on.
 */
export async function worthWatching(player: RunPlayer, second: RunPlayer): Promise<LoopRange> {
  const loop = player.loop();
  if (loop) return loop;
  const rateUs = player.rateUs();
  const now = player.position();
  const isFast = rateUs > FASTEST_US;
  const earliestUs = now.timeUs - MEMORY_S * rateUs;
  const act = player.run().interventions.findLast(({ at }) => comparePositions(at, now) <= 0);
  const write = isFast ? null : new LifecycleTracker(player).current().write;
  const isRecent = write !== null && !isPast(write, now.timeUs - rateUs);
  const begunUs = isFast ? earliestUs : isRecent ? write.sinceUs : now.timeUs;
  const actUs = act && act.at.timeUs > earliestUs ? act.at.timeUs : begunUs;
  const endsNow = isFast || (isRecent && isOver(write));
  const endUs = endsNow ? now.timeUs : await nextCommit(second, player, COMMIT_TIMEOUT_S * rateUs);
  return {
    fromUs: Math.max(0, Math.round(Math.min(begunUs, actUs) - BEFORE_S * rateUs)),
    toUs: Math.round(endUs + AFTER_S * rateUs),
  };
}

const isPast = (write: WriteLifecycle, beforeUs: Micros): boolean =>
  isOver(write) && (write.stages.at(-1)?.timeUs ?? 0) < beforeUs;

/** When the next commit is answered; the end of all patience where none is on its way. */
async function nextCommit(second: RunPlayer, player: RunPlayer, timeoutUs: Micros) {
  const now = player.position();
  second.seek(now);
  await second.settled();
  second.step('commit', 1);
  await second.settled();
  second.finishStep();
  const { timeUs } = second.position();
  const isFound = timeUs > now.timeUs;
  return isFound ? Math.min(timeUs, now.timeUs + timeoutUs) : now.timeUs + timeoutUs / 2;
}
