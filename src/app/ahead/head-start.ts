/**
 * Simulates the run of the page's link while React and the app are still downloading. The player then
 * takes over that timeline, so the run is simulated once. This code must import nothing that draws.
 */
import type { Run } from '../../scenario/run.ts';
import type { Position } from '../../sim/engine/time.ts';
import { nextTask } from '../clock/next-task.ts';
import { EVENTS_PER_CLOCK_CHECK, runSlice, type SlicedTask } from '../clock/sliced-task.ts';
import { openTimeline, type PlayerHandle } from '../player/create-player.ts';
import { isLargeRun } from '../run/large-run.ts';
import type { RunTimeline } from '../run/run-timeline.ts';
import { browserUrl } from '../url/browser-url.ts';
import { fragmentOf } from '../url/fragment.ts';
import { sharedRouteOf } from '../url/moment-routes.ts';
import { parseFirstRoute } from '../url/tour-route.ts';

/** Prepares to record what a screen needs from the events of a new timeline. */
export type LinkRecorder = (
  run: Run,
  timeline: ReturnType<typeof openTimeline>,
) => {
  /** Set if the recorder moves the timeline itself. It then keeps it, and the player gets a copy. */
  readonly task?: SlicedTask | undefined;
  onTake?(handle: PlayerHandle): void;
};

export interface HeadStart {
  /** It never rejects, because the app meets and reports the same failure. */
  readonly finished: Promise<void>;
  /** Ends the simulation, and returns its timeline if `run` is the link's. */
  take(run: Run, handle: PlayerHandle): RunTimeline | undefined;
}

function* advance(timeline: RunTimeline, to: Position): SlicedTask {
  while (!timeline.advanceTo(to, EVENTS_PER_CLOCK_CHECK)) yield;
}

export function startAhead(recorder: Promise<LinkRecorder>, tab = browserUrl): HeadStart {
  let isTaken = false;
  let handOver: HeadStart['take'] | undefined;
  async function simulate(): Promise<void> {
    const page = parseFirstRoute(fragmentOf(tab.href()), tab);
    const route = page?.kind === 'tour' ? (page.own ?? sharedRouteOf(page)) : page;
    const record = await recorder;
    if (isTaken || route?.kind !== 'run' || !route.at || isLargeRun(route.run)) return;
    const [at, timeline] = [route.at, openTimeline(route.run)];
    const { task, onTake } = record(route.run, timeline);
    handOver = (run, handle) => {
      if (run !== route.run) return undefined;
      onTake?.(handle);
      return task ? timeline.copyUntil(at) : timeline;
    };
    const work = task ?? advance(timeline, at);
    while (!isTaken && !runSlice(performance, work).done) await nextTask();
    performance.mark('redoscope:head-start');
  }
  return {
    finished: simulate().catch(() => {
      handOver = undefined;
    }),
    take: (run, handle) => {
      const timeline = handOver?.(run, handle);
      isTaken = true;
      handOver = undefined;
      return timeline;
    },
  };
}
