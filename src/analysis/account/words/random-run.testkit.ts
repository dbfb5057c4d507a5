import { ACTION_PROVIDERS } from '../../../scenario/acts/acts.ts';
import { createWorld } from '../../../scenario/open.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Act, Intervention } from '../../../sim/aurora/intervention.ts';
import { buildClusterView } from '../../../sim/aurora/view/cluster-view.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { SeededRng } from '../../../verify/fuzz/seeded-rng.ts';

/** Returns the acts that the menus offer. Kills and their opposites are listed several times. */
function offeredActs(view: ClusterView): readonly Act[] {
  const targets = [
    ...(view.groups[0]?.segments ?? []).map(({ host }) => ['node', host] as const),
    ...view.instances.flatMap(({ id, role }) => [['instance', id] as const, [role, id] as const]),
    ...view.zones.map(({ az }) => ['zone', az] as const),
    ['control', 'control'] as const,
  ];
  return ACTION_PROVIDERS.flatMap((provider) =>
    targets.flatMap(([kind, id]) => {
      const action = provider.targets.includes(kind) ? provider.action(view, id) : null;
      const weight = (provider.id.startsWith('crash') ? 5 : 1) * (action?.on ? 5 : 1);
      return action?.act ? Array<Act>(weight).fill(action.act) : [];
    }),
  );
}

/** Adds actions as a user might click them, each after one of the gaps. */
export function withRandomActions(
  base: Run,
  seed: number,
  count: number,
  gapsUs: readonly Micros[],
): Run {
  const [rng, world] = [new SeededRng(seed), createWorld(base)];
  const interventions: Intervention[] = [];
  for (let timeUs = 250_000; interventions.length < count; timeUs += rng.pick(gapsUs) ?? 0) {
    while (world.hasEventBy({ timeUs, n: Number.POSITIVE_INFINITY })) world.step();
    world.advanceClock(timeUs);
    const act = rng.pick(offeredActs(buildClusterView(world))) ?? { op: 'grow' };
    interventions.push({ at: world.position, act });
    world.reschedule([...interventions]);
  }
  return { ...base, interventions };
}
