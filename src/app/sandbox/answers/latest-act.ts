import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { buildClusterView } from '../../../sim/aurora/view/cluster-view.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { RunPlayer } from '../../run/run-player.ts';
import type { AnswerFacts } from './answer.ts';

export interface LatestAct extends AnswerFacts {
  readonly act: Act;
}

const viewsBefore = new WeakMap<AuroraEvent, ClusterView>();

function viewBefore(player: RunPlayer, event: AuroraEvent, actIndex: number): ClusterView {
  const cached = viewsBefore.get(event);
  if (cached) return cached;
  const world = player.forkBeforeAct(actIndex);
  while (world.count < event.count - 1 && world.step());
  const view = buildClusterView(world);
  viewsBefore.set(event, view);
  return view;
}

/** Returns the latest act that passes the test, or null if there is none or it has yet to take effect. */
export function findLatestAct(player: RunPlayer, test: (act: Act) => boolean): LatestAct | null {
  const [applied, network, nextUs] = player.inspect(
    (world) => [world.applied, world.network, world.nextUs()] as const,
  );
  const { interventions } = player.run();
  const index = interventions.findLastIndex(({ act }, k) => k < applied && test(act));
  const act = interventions[index]?.act;
  if (!act) return null;
  const event = player
    .landmarks()
    .filter(({ envelope }) => envelope.type === 'INTERVENTION')
    .at(index - applied);
  if (!event || event.timeUs === nextUs) return null;
  return { act, view: player.view(), network, before: () => viewBefore(player, event, index) };
}
