import type { Act } from '../../sim/aurora/intervention.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { Az } from '../../sim/aurora/volume/topology.ts';
import {
  findNodeOrInstance,
  hostIn,
  instanceIn,
  isOff,
  isUp,
} from '../../status/components/machines.ts';
import { zoneIn } from '../../status/components/zones.ts';
import { controlAway } from './act-kind.ts';
import { nameNow } from './name-now.ts';
import { whyNoRestart } from './press.ts';

/** Only one group is added at a time. */
export const growsAlready = ({ control }: ClusterView): string | null =>
  control.growing && 'A protection group is already being added.';

/** Why an instance takes no patch; null for all else. */
export function unpatchable(view: ClusterView, id: string): string | null {
  const instance = instanceIn(view, id);
  if (!instance) return null;
  if (instance.patching || instance.patch?.phase === 'waiting')
    return 'A patch is already in progress.';
  return instance.role === 'writer' && isUp(instance) ? null : `${id} is not a running writer.`;
}

/** Why no instance can be created in a zone; null if one can. */
export function whyNoNewInstance(view: ClusterView, az: Az): string | null {
  if (zoneIn(view, az)?.unavailable) return `Availability Zone ${az} is unavailable.`;
  if (zoneIn(view, az)?.isFull)
    return `Availability Zone ${az} already has the maximum of five replicas.`;
  return controlAway(view);
}

/** Why an act would change nothing, since things stand so already; null for all else, which need no `getView`. */
export function alreadySo(getView: () => ClusterView, act: Act): string | null {
  switch (act.op) {
    case 'crash': {
      const view = getView();
      const node = findNodeOrInstance(view, act.target);
      return node && isOff(node) ? `${nameNow(view, act.target)} is already down.` : null;
    }
    case 'crash-zone': {
      const { hosts, instances } = getView();
      const here = [...hosts, ...instances].filter(({ az }) => az === act.az);
      return here.every(isOff) ? `Availability Zone ${act.az} is already down.` : null;
    }
    case 'restore':
      return whyNoRestart(getView(), act.target);
    case 'add-instance':
      return whyNoNewInstance(getView(), act.az);
    case 'lose':
      return hostIn(getView(), act.target)?.state === 'lost'
        ? `${act.target} is already destroyed.`
        : null;
    case 'isolate': {
      const view = getView();
      return act.on && findNodeOrInstance(view, act.target)?.isolated
        ? `${nameNow(view, act.target)} is already partitioned.`
        : null;
    }
    case 'patch':
      return unpatchable(getView(), act.target);
    case 'grow':
      return growsAlready(getView());
    default:
      return null;
  }
}
