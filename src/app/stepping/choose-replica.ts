import type { InstanceView } from '../../sim/aurora/view/view.ts';
import {
  isNodeReachable,
  isReplicaCutOff,
  runningReplicas,
} from '../../status/components/nodes.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { diagnosePlayer } from '../selectors/diagnosis.ts';

/**
 * Chooses a replica that can fetch pages, and if possible one that gets the writer's redo. Returns
 * undefined if the writer should read instead. If no instance can, a replica still has its cache.
 */
export function chooseReplica(player: RunPlayer, preferred?: string): InstanceView | undefined {
  const [view, { readers }] = [player.view(), diagnosePlayer(player)];
  const open = runningReplicas(view).filter(isNodeReachable);
  const able = readers.length > 0 ? open.filter(({ id }) => readers.includes(id)) : open;
  return (
    able.find(({ id }) => id === preferred) ??
    able.find((each) => !isReplicaCutOff(view, each)) ??
    able[0]
  );
}
