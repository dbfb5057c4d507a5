import type { DetectionConfig } from '../../sim/aurora/settings/config.ts';
import type { ClusterView, GroupView } from '../../sim/aurora/view/view.ts';
import { worstGroup } from '../components/groups.ts';
import { classifyWriter } from './classify.ts';
import type { Situation } from './contract.ts';
import { lackIn } from './reach.ts';
import { tellClients } from './tell-clients.ts';
import { tellCopies } from './tell-copies.ts';
import { tellPatch } from './tell-patch.ts';
import { tellSimulated } from './tell-simulated.ts';
import { tellSpares } from './tell-spares.ts';
import { tellUndo } from './tell-undo.ts';
import { tellWriter } from './tell-writer.ts';

/** Of all that is true of a cluster, what everybody waits for; null while nothing is amiss. */
export function situationOf(
  view: ClusterView,
  detection: DetectionConfig,
  looked: GroupView | null = null,
): Situation | null {
  const asker = classifyWriter(view).instance;
  const lacks = view.groups.map((each) => lackIn(view, each, asker));
  const maxShortfall = Math.max(...lacks);
  const group =
    maxShortfall > 0 ? view.groups[lacks.indexOf(maxShortfall)] : (looked ?? worstGroup(view));
  if (!group) return null;
  const standing = { view, detection, asker, group, lack: maxShortfall };
  const simulated = tellSimulated(standing);
  if (simulated?.isHalted) return simulated;
  const told =
    tellWriter(standing) ??
    tellUndo(standing) ??
    simulated ??
    tellCopies(standing) ??
    tellSpares(view);
  if (told?.isHalted) return told;
  // What is amiss goes before a patch that is over and done.
  const patch = told && asker?.patch?.phase === 'done' ? null : tellPatch(asker);
  return tellClients(view) ?? patch ?? told;
}
