import { countRecordsNotBackedUp, repairProgressPercent } from '../../../status/cluster/repair.ts';
import { findLeastHealthyGroup } from '../../../status/components/groups.ts';
import { hasManyNodes } from '../../../status/components/nodes.ts';
import { formatCount } from '../../../text/format.ts';
import type { Caption, CaptionContext } from './caption-parts.ts';

/** Adds how much data is at risk, or how far a repair has come. A newcomer's caption omits both. */
export function withBackupAndRepair(caption: Caption, context: CaptionContext): Caption {
  const { view } = context;
  // Among many nodes, the picture's group changes with every write.
  const group = (hasManyNodes(view) && findLeastHealthyGroup(view)) || context.group;
  const add = (text: string): Caption => ({ ...caption, detail: `${caption.detail} ${text}` });
  const atRisk = group.readsOk || !view.store ? 0 : countRecordsNotBackedUp(view, group);
  if (atRisk > 0)
    return add(`${formatCount(atRisk, 'redo record is', 'redo records are')} not backed up yet.`);
  if (hasManyNodes(view) && caption.id === 'repair.copying') return caption;
  const percent = repairProgressPercent(view, group);
  return percent === null ? caption : add(`The repair has copied ${percent}%.`);
}
