/** During playback, the welcome gives way to a headline about the page that a node reconstructs. */

import type { ClusterModel } from '../../../analysis/cluster/model.ts';
import { spellCount } from '../../../text/format.ts';
import type { Caption } from './caption-parts.ts';

/** Returns null unless the picture shows a read to which redo is applied. */
export function reconstructionCaption({ zones, writerId }: ClusterModel): Caption | null {
  const node = zones.flatMap(({ nodes }) => nodes).find(({ rebuild }) => rebuild);
  if (!node?.rebuild) return null;
  const { instance, applied, left, isCached } = node.rebuild;
  const records = applied.length + left.length;
  if (records === 0) return null;
  const reader = instance === writerId ? 'the writer' : 'the replica';
  return {
    id: isCached ? 'cluster.reconstructing-from-memory' : 'cluster.reconstructing',
    facts: ['welcome', 'reconstruction'],
    headline: 'Old page + redo = current page.',
    detail: isCached
      ? `For ${reader}, ${node.id} starts from the copy in its memory, and applies only ${spellCount(records, 'newer record')}.`
      : `For ${reader}, ${node.id} applies ${spellCount(records, 'record')} to a copy. The page on disk stays as it is.`,
    claim:
      applied.length > 0
        ? { served: { node: node.id, records, fromCache: isCached } }
        : { up: [node.id] },
  };
}
