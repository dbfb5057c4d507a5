import type { Note } from '../../../analysis/cluster-model/model.ts';
import { findRowInLeaf } from '../../../sim/database/reads/tree.ts';
import type { ClusterChoice } from '../cluster-renderer.ts';
import type { QuestionMoment } from '../question.ts';
import { locateLastInsertedRow } from './row-location.ts';

/** A longer word could make the label wider than a phone. */
const MAX_QUOTED_LENGTH = 12;
const HAS_ROW: Note = { wordings: ['has your row', 'your row', 'row'], tone: 'ack' };

/** Shows every segment of the volume, and highlights those of the row's protection group. */
export function chooseRowPicture(moment: QuestionMoment): ClusterChoice {
  const { view, write } = moment;
  const show = ['all segments'] as const;
  const row = locateLastInsertedRow(moment);
  // A highlight or a count would show that one group stores the row.
  if (!row)
    return {
      show,
      hide: ['followed group', 'count', 'durable line'],
      highlight: [...view.hosts, ...view.instances].map(({ id }) => id),
    };
  const { key, leaf, group, holders } = row;
  const place = `page ${leaf.no}, PG ${group.id}`;
  const word = String(findRowInLeaf(leaf, key)?.values[1] ?? '');
  const name = word.trim() && word.length <= MAX_QUOTED_LENGTH ? `“${word}”` : 'your row';
  const wordings = [`${name}: ${place}`, place];
  // Until the redo record leaves, the row is only on the page in the writer's memory.
  const isUnsent = write?.stages.length === 1 && !write.isInterrupted;
  return {
    show,
    hide: ['durable line', 'services'],
    follows: 'write',
    group,
    notes: Object.fromEntries(holders.map(({ host }) => [host, HAS_ROW])),
    markers: [{ id: 'row', lsn: leaf.lsn, wordings, tone: 'redo', isDashed: true }],
    opened: isUnsent ? { id: write.instance, page: leaf.no } : null,
  };
}
