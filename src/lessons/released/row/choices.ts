import type { Note } from '../../../analysis/cluster-model/model.ts';
import { findPageOwners } from '../../../analysis/fleet/page-owners.ts';
import { partsOf } from '../../../text/subject.ts';
import { quoteWord } from '../../../text/word.ts';
import type { ClusterChoice } from '../../kit/cluster-renderer.ts';
import type { QuestionMoment } from '../../kit/question.ts';
import { downMembers, nodesSentNothing } from '../../story/row/recipients.ts';
import { readPages, type WrittenRow } from '../../story/row/row-location.ts';
import { DATABASES } from '../../story/row/run.ts';

/** A longer word could make the label wider than a phone. */
const MAX_QUOTED_LENGTH = 12;
const HAS_ROW: Note = { wordings: ['has the row', 'has it', 'row'], tone: 'ack' };
const SENT_NOTHING: Note = {
  wordings: ['got nothing', 'nothing'],
  tone: 'plain',
};

export const show = ['all segments'] as const;

/** Follows no group, because a highlight or a count would single one out. */
export const wholeVolume = (): ClusterChoice => ({
  show: [...show, 'all nodes'],
  hide: ['followed group', 'count', 'durable line', 'services', 'messages', 'wires'],
});

export function followRow(moment: QuestionMoment, row: WrittenRow): ClusterChoice {
  const { write, view } = moment;
  const { word, leaf, group, holders } = row;
  const place = `page ${leaf.no}, protection group ${group.id}`;
  const name = word.trim() && word.length <= MAX_QUOTED_LENGTH ? quoteWord(word) : 'your row';
  const wordings = [`${name}: ${place}`, place];
  // Until the redo record leaves, the row is only on the page in the writer's memory.
  const isUnsent = write?.stages.length === 1 && !write.isInterrupted;
  const idle = nodesSentNothing(moment);
  const involved = [...view.hosts, ...view.instances]
    .map(({ id }) => id)
    .filter((id) => !idle.includes(id) || downMembers(view).includes(id));
  return {
    show,
    hide: ['durable line', 'services'],
    follows: 'write',
    group,
    notes: Object.fromEntries([
      ...(isUnsent ? [] : idle).map((id) => [id, SENT_NOTHING]),
      ...holders.map(({ host }) => [host, HAS_ROW]),
    ]),
    subject: {
      parts: ['count', 'wires', 'marker:row', 'messages:redo', ...partsOf('machine', involved)],
      label: '',
    },
    markers: [{ id: 'row', lsn: leaf.lsn, wordings, tone: 'plain', isDashed: true }],
    opened:
      isUnsent && view.hosts.length === group.segments.length
        ? { id: write.instance, page: leaf.no }
        : null,
  };
}

/** Lists the tables' pages, and marks those of the `changed` rows. */
export function showDatabases(
  moment: QuestionMoment,
  changed: readonly WrittenRow[],
): ClusterChoice {
  const pages = [...readPages(moment, findPageOwners)]
    .map(([page, { database }]) => ({
      page,
      database: DATABASES.indexOf(database),
      isChanged: changed.some(({ leaf }) => leaf.no === page),
    }))
    .filter(({ database }) => database >= 0)
    .sort((a, b) => a.page - b.page);
  return { databases: { names: DATABASES, pages } };
}
