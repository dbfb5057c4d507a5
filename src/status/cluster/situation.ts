import type { FailureDetectionConfig } from '../../sim/aurora/settings/config.ts';
import type { ClusterView, GroupView } from '../../sim/aurora/view/view.ts';
import { worstGroup } from '../components/groups.ts';
import { classifyWriter } from './classify.ts';
import type { ClusterStatus } from './contract.ts';
import { lackIn } from './reach.ts';
import { describeClientReconnect } from './tell-clients.ts';
import { describeStorageStatus } from './tell-copies.ts';
import { describePatchStatus } from './tell-patch.ts';
import { describeInjectedFault } from './tell-simulated.ts';
import { describeFailoverReadiness } from './tell-spares.ts';
import { describeUndoStall } from './tell-undo.ts';
import { describeWriterStatus } from './tell-writer.ts';

/** Of all that is true of a cluster, what everybody waits for; null while nothing is amiss. */
export function describeClusterStatus(
  view: ClusterView,
  detection: FailureDetectionConfig,
  looked: GroupView | null = null,
): ClusterStatus | null {
  const asker = classifyWriter(view).instance;
  const lacks = view.groups.map((each) => lackIn(view, each, asker));
  const maxShortfall = Math.max(...lacks);
  const group =
    maxShortfall > 0 ? view.groups[lacks.indexOf(maxShortfall)] : (looked ?? worstGroup(view));
  if (!group) return null;
  const context = { view, detection, asker, group, lack: maxShortfall };
  const simulated = describeInjectedFault(context);
  if (simulated?.isHalted) return simulated;
  const status =
    describeWriterStatus(context) ??
    describeUndoStall(context) ??
    simulated ??
    describeStorageStatus(context) ??
    describeFailoverReadiness(view);
  if (status?.isHalted) return status;
  // What is amiss goes before a patch that is over and done.
  const patch = status && asker?.patch?.phase === 'done' ? null : describePatchStatus(asker);
  return describeClientReconnect(view) ?? patch ?? status;
}
