/** Says what the record, the page or the hexagon under the pointer is. */
import type { ClusterModel, QuorumCount, RecordMark } from '../../../../analysis/cluster/model.ts';
import type { DisplayItem, Point } from '../../drawing/display-list.ts';
import { contains, insetRect } from '../../drawing/geometry.ts';
import type { Explanation } from '../../drawing/picture.ts';
import { boundsOf } from './bounds.ts';
import { nameOf, ownerOf } from './selectors.ts';

const RECORD_STATES: Partial<Record<RecordMark, string>> = {
  earlier: 'is on disk',
  collected: 'was applied to its page, and cleaned up',
  queued: 'is not yet on disk',
  pending: 'is on disk, but not yet durable',
  durable: 'is durable',
  'beyond gap': 'follows a gap',
  missing: 'is missing here',
  copied: 'is being copied here',
  annulled: 'was annulled by recovery',
  truncated: 'was removed by recovery',
};

const SECTOR_EVENTS: Readonly<Record<QuorumCount['unit'], string>> = {
  acks: 'has acknowledged the write',
  replies: 'has replied to the writer',
  'nodes up': 'is up and has the data',
  complete: 'has every record',
};

function explainPage(name: string, isInRow: boolean): string {
  const isOnDisk = isInRow ? name !== 'built' : /^(stored|version)/.test(name);
  return `A page is a block of rows. This copy is ${isOnDisk ? 'on disk' : 'in memory'}.`;
}

function explainItem({ zones, log, count }: ClusterModel, item: DisplayItem): string | null {
  const [owner, name] = [ownerOf(item), nameOf(item)];
  if (item.role === 'seal' && count)
    return `Each sector is one copy. It is filled if its node ${SECTOR_EVENTS[count.unit]}.`;
  const node = zones.flatMap(({ nodes }) => nodes).find(({ id }) => id === owner);
  if (/^(page|stored|version|built|cached)/.test(name) && item.role === 'chip')
    return explainPage(name, !!node);
  if (!/^(record|logged|queued)-/.test(name)) return null;
  if (name.startsWith('record-older')) return 'These redo records are too old to fit here.';
  if (node && log.lsnsPerColumn > 1) return 'Under load, each mark stands for many redo records.';
  const column = log.columns.findIndex(({ lsn }) => String(lsn) === name.split('-')[1]);
  const state = RECORD_STATES[node?.marks?.[column] ?? 'none'];
  return `A redo record describes one change.${state ? ` This one ${state}.` : ''}`;
}

export function explainAt(
  model: ClusterModel,
  items: readonly DisplayItem[],
  at: Point,
): Explanation | null {
  for (const item of items) {
    const box = boundsOf(item);
    const text = contains(insetRect(box, -3), at) && explainItem(model, item);
    if (text) return { text, box };
  }
  return null;
}
