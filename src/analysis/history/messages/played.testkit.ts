import { DEFAULT_RUN } from '../../../scenario/presets.ts';
import { createAuroraModel } from '../../../sim/aurora/aurora.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-happening.ts';
import type { Intervention } from '../../../sim/aurora/intervention.ts';
import { buildClusterView } from '../../../sim/aurora/view/cluster-view.ts';
import { Kernel } from '../../../sim/engine/kernel/kernel.ts';
import { millis } from '../../../sim/engine/time.ts';
import { MessageHistory } from './message-history.ts';

/** A run up to a moment, with its events and what was said in it. */
export function played(untilMs: number, interventions: readonly Intervention[] = [], seed = 1) {
  const world = new Kernel(createAuroraModel(DEFAULT_RUN.scenario.config), seed, interventions);
  const history = new MessageHistory();
  const simEvents: AuroraEvent[] = [];
  while ((world.nextUs() ?? Number.POSITIVE_INFINITY) <= millis(untilMs)) {
    const event = world.step();
    if (event === null) break;
    simEvents.push(event);
    history.read(event);
  }
  const events = {
    cachedRange: () => ({ from: 1, to: simEvents.length }),
    eventAt: (count: number) => simEvents[count - 1] ?? null,
  };
  return { history, happenings: simEvents, events, view: buildClusterView(world) };
}

export const act = (timeMs: number, what: Intervention['act']): Intervention => ({
  at: { timeUs: millis(timeMs), n: 0 },
  act: what,
});
