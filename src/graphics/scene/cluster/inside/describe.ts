/** Describes the inside of an opened machine for screen readers. */

import type {
  InstanceInterior,
  NodeInterior,
  OpenedPage,
  PageImage,
  PageLane,
  RowInNode,
} from '../../../../analysis/cluster/interior-model.ts';
import type { NodeModel } from '../../../../analysis/cluster/model.ts';
import type { RowValue } from '../../../../analysis/requests/row/row-value.ts';
import { formatCount } from '../../../../text/format.ts';
import { quoteWord } from '../../../../text/word.ts';

const sentences = (...parts: readonly (string | false | null)[]): string =>
  parts.filter(Boolean).join(' ');

const describeLines = ({ lines }: PageImage): string =>
  lines.map(({ key, text }) => `${key} ${text}`).join('; ') || 'empty';

const describeLane = ({ page, versions, waitingCount, isCorrupt }: PageLane): string =>
  `Page ${page} has ${formatCount(versions.length, 'version')} and ${formatCount(waitingCount, 'record')} to apply${isCorrupt ? ', and is corrupted' : ''}.`;

const describeValue = (value: RowValue): string => (value === null ? 'absent' : quoteWord(value));

function describeRow(row: RowInNode): string {
  const { key, page, queued, logged, stored, cached, discardedLsn } = row;
  const places = [
    [queued?.value, 'in the queue'],
    [logged?.value, 'in the log'],
    [stored.at(-1), `in page ${page} on disk`],
    [cached, 'in the page cache'],
  ] as const;
  const list = places.flatMap(([value, place]) =>
    value === undefined ? [] : `${describeValue(value)} ${place}`,
  );
  return sentences(
    list.length > 0 && `Row ${key} is ${list.join(', ')}.`,
    discardedLsn !== null && 'Its redo record has been cleaned up.',
  );
}

export function describeNode({ id, segments }: NodeModel, node: NodeInterior): string {
  const { state, segment, lastRun } = node;
  if (state === 'destroyed') return `Inside ${id}: its memory and its disk are destroyed.`;
  return sentences(
    state === 'down'
      ? `Inside ${id}: its memory is lost.`
      : `Inside ${id}, in memory: ${formatCount(node.queuedCount, 'queued record')} and ${formatCount(node.cache.length, 'cached page')}.`,
    `On disk: ${formatCount(segments.length, 'copy', 'copies')}.`,
    segment &&
      `The copy of protection group ${segment.group} has a log of ${formatCount(segment.recordCount, 'redo record')}${segment.isTail ? ', and no pages' : ''}.`,
    node.row && describeRow(node.row),
    ...node.lanes.map(describeLane),
    lastRun &&
      `${lastRun.steps.length > 0 ? `Step ${lastRun.steps.join(' and ')} of 8` : 'Just now'}: ${lastRun.wordings[0]}.`,
  );
}

const RECORD_STATES = {
  applied: 'applied',
  waiting: 'not applied',
  later: 'after the read point',
  merged: 'already in the stored version',
};

export function describeOpenedPage(id: string, page: OpenedPage, hasLsns: boolean): string {
  const version = (image: PageImage) =>
    `${hasLsns ? `, at LSN ${image.lsn}` : ''}: ${describeLines(image)}.`;
  return sentences(
    `Inside ${id}, page ${page.stored.no}. On disk${version(page.stored)}`,
    `The log has ${formatCount(page.recordCount, 'newer redo record')} for it.`,
    ...page.records.map(
      ({ lsn, oldText, text, state }) =>
        `${hasLsns ? `LSN ${lsn}` : 'A record'}${oldText === undefined ? text && `, ${text}` : `, ${oldText} to ${text}`}: ${RECORD_STATES[state]}.`,
    ),
    hasLsns && page.readPoint !== null && `The read point is ${page.readPoint}.`,
    page.cacheHitLsn !== null && 'The read found the page in the page cache.',
    page.built ? `In memory${version(page.built)}` : 'The page is not in memory.',
    page.sentTo && `It is on its way to ${page.sentTo}.`,
  );
}

export function describeInstance(id: string, instance: InstanceInterior): string {
  const { cache, capacity, page, absentPage, records, evicted } = instance;
  if (!instance.hasCache) return `Inside ${id}: its buffer cache is lost.`;
  const list = records.map(({ lsn, name, state }) => `${lsn}, ${name}, ${state}`).join('; ');
  return sentences(
    `Inside ${id}: its buffer cache, in memory only, holds ${cache.length} of ${capacity} pages.`,
    !instance.isRunning && 'It is a separate process, and survives the engine’s restart.',
    page && `Page ${page.no}: ${describeLines(page)}.`,
    absentPage !== null && `Page ${absentPage} is not cached.`,
    list && `Redo records that it ${instance.isWriter ? 'produced' : 'received'}: ${list}.`,
    ...records.map(
      ({ lsn, value }) =>
        value !== undefined && `In record ${lsn}, the row is ${describeValue(value)}.`,
    ),
    evicted && `It evicted page ${evicted.page}, and wrote nothing.`,
  );
}
