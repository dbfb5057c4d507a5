import { DEFAULT_RUN } from '../../../scenario/presets.ts';
import { createAuroraModel } from '../../../sim/aurora/aurora.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { Intervention } from '../../../sim/aurora/intervention.ts';
import { buildClusterView } from '../../../sim/aurora/view/cluster-view.ts';
import { Kernel } from '../../../sim/engine/kernel/kernel.ts';
import { millis } from '../../../sim/engine/time.ts';
import { MessageHistory } from './message-history.ts';

/**
 * Simulates the default run until `untilMs`, and returns its message history, its events and the
 * final cluster view.
 */
export function recordRun(untilMs: number, interventions: readonly Intervention[] = [], seed = 1) {
  const world = new Kernel(createAuroraModel(DEFAULT_RUN.scenario.config), seed, interventions);
  const history = new MessageHistory();
  const events: AuroraEvent[] = [];
  while ((world.nextUs() ?? Number.POSITIVE_INFINITY) <= millis(untilMs)) {
    const event = world.step();
    if (event === null) break;
    events.push(event);
    history.read(event);
  }
  const eventSource = {
    cachedRange: () => ({ from: 1, to: events.length }),
    eventAt: (count: number) => events[count - 1] ?? null,
  };
  return { history, events, eventSource, view: buildClusterView(world) };
}

export const interventionAt = (timeMs: number, act: Intervention['act']): Intervention => ({
  at: { timeUs: millis(timeMs), n: 0 },
  act,
});
