import { engineHasRule } from '../../sim/aurora/settings/engine-version.ts';
import type { InstanceView } from '../../sim/aurora/view/view.ts';
import {
  isNodeReachable,
  isReplicaCutOff,
  runningReplicas,
} from '../../status/components/nodes.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { diagnosePlayer } from '../selectors/diagnosis.ts';

/** Returns the instances that the user has added. An older run keeps reading from its first replica. */
function addedIds(player: RunPlayer): readonly string[] {
  const { scenario, interventions } = player.run();
  const hasAdded =
    engineHasRule(scenario.config.engine, 'reads follow the open replicas') &&
    interventions.some(({ act }) => act.op === 'add-instance');
  return hasAdded
    ? player.landmarks().flatMap(({ envelope }) => (envelope.type === 'LAUNCH' ? envelope.to : []))
    : [];
}

/**
 * Chooses a replica that can fetch pages, and if possible one that gets the writer's redo. Of those,
 * the one that the user added last comes first. Returns undefined if the writer should read instead.
 * If no instance can, a replica still has its cache.
 */
export function chooseReplica(player: RunPlayer, preferred?: string): InstanceView | undefined {
  const [view, { readers }] = [player.view(), diagnosePlayer(player)];
  const open = runningReplicas(view).filter(isNodeReachable);
  const able = readers.length > 0 ? open.filter(({ id }) => readers.includes(id)) : open;
  const current = able.filter((each) => !isReplicaCutOff(view, each));
  const added = addedIds(player);
  return (
    able.find(({ id }) => id === preferred) ??
    current.findLast(({ id }) => added.includes(id)) ??
    current[0] ??
    able[0]
  );
}
