import type { NetworkState } from '../../../sim/aurora/cluster/network.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { diagnose } from '../../../status/cluster/diagnose.ts';
import { conditionCaption } from './condition-caption.ts';

/** Returns the caption that the fuzzer compares with the run, or null for a healthy cluster. */
export function describeClusterStatus(view: ClusterView, network: NetworkState) {
  const diagnosis = diagnose(view, network);
  const caption = conditionCaption({ view, diagnosis });
  return caption && { ...caption, blocksWrites: diagnosis.writes === 'wait' };
}
