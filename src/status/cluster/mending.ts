import type { ClusterView, InstanceView } from '../../sim/aurora/view/view.ts';
import { isStarting, isWriting, writerOf } from '../components/machines.ts';
import { isControlUp } from '../components/services.ts';
import type { ClusterStatus, StatusContext } from './contract.ts';
import { CONTROL_BACK, suggestSegmentRestore } from './help.ts';
import { filledPercent, replace, replaceable, restoreBackup } from './repair.ts';

/** Something comes by itself: machines start, readers find the writer, copies are filled. */
function isChanging(view: ClusterView): boolean {
  const { hosts, instances, groups } = view;
  if (hosts.some(isStarting)) return true;
  if (!isControlUp(view)) return false;
  const writer = writerOf(view);
  const leads = ({ id, cutFrom }: InstanceView): boolean =>
    writer !== undefined &&
    isWriting(writer) &&
    !cutFrom.includes(writer.id) &&
    !writer.cutFrom.includes(id);
  const comes = (each: InstanceView): boolean =>
    !each.isolated && (isStarting(each) || (each.state === 'attaching' && leads(each)));
  return (
    instances.some(comes) ||
    groups.some((group) => group.readsOk && filledPercent(view, group) !== null)
  );
}

type Remedy = Pick<ClusterStatus, 'action' | 'awaits'>;

/** What brings a group the copies that are away, and whether they come by themselves. */
export function findRemedy({ view, group, asker, detection }: StatusContext): Remedy {
  const [action, awaits] = [suggestSegmentRestore(view, asker), isChanging(view)];
  // Too few know what was promised: nobody else can be told.
  if (action || awaits || !group.readsOk) return { action, awaits };
  const [lost] = replaceable(view, group);
  if (!lost && filledPercent(view, group) === null) return { action: null, awaits: false };
  if (!isControlUp(view)) return { action: CONTROL_BACK, awaits: false };
  return { action: lost ? replace(lost) : null, awaits: detection.on };
}

/** The same where nobody is answered before that: what is lost for good is left in the backup. */
export function rescue(context: StatusContext): Remedy {
  const { action, awaits } = findRemedy(context);
  return { action: action ?? (awaits ? null : restoreBackup(context.view)), awaits };
}
