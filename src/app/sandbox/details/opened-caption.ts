/** The caption of an opened machine. It states values only while paused, because they change too fast to read. */

import type {
  InstanceInterior,
  NodeInterior,
  OpenedPage,
  RowInNode,
} from '../../../analysis/cluster/interior-model.ts';
import type { ClusterModel } from '../../../analysis/cluster/model.ts';
import type { Claim } from '../../../text/caption.ts';
import { excerptOf } from '../../../text/changed-part.ts';
import { spellCount } from '../../../text/format.ts';
import { quoteWord } from '../../../text/word.ts';
import type { Caption } from '../sandbox-caption.ts';

function rowDetail({ page, queued, logged, stored, discardedLsn }: RowInNode): string | null {
  const onDisk = stored.at(-1);
  if (queued?.value)
    return `${quoteWord(queued.value)} is still in memory, so the node has not acknowledged it.`;
  if (onDisk && discardedLsn !== null)
    return `Page ${page} on disk has ${quoteWord(onDisk)}, so its redo record has been cleaned up.`;
  if (!logged?.value) return null;
  const change = { before: onDisk ?? null, after: logged.value };
  const quote = (value: string) => quoteWord(excerptOf(value, change));
  const inLog = `The log has ${quote(logged.value)}`;
  if (logged.isMerged) return `${inLog}, and so does page ${page} on disk.`;
  const lag =
    onDisk && onDisk !== logged.value ? `still has ${quote(onDisk)}` : 'lacks that record';
  return `${inLog}, but page ${page} on disk ${lag}.`;
}

function pageDetail({ recordCount }: OpenedPage): string {
  return recordCount === 0
    ? 'The log has no newer record for it, so a read has nothing to apply.'
    : `The version on disk is ${spellCount(recordCount, 'record')} behind the log.`;
}

const claimOpened = (id: string): Claim => ({ notDown: [id], showsInside: true });

function nodeCaption(id: string, { segment, page, row }: NodeInterior, isPaused: boolean): Caption {
  const claim = claimOpened(id);
  if (!segment)
    return {
      id: 'opened.spare',
      headline: `${id} stores no segment of this volume.`,
      detail: 'It can get one when the volume grows, or when another node fails.',
      claim,
    };
  if (segment.isTail)
    return {
      id: 'opened.tail',
      headline: `${id} stores the redo log, but no pages.`,
      detail: 'Its acks count toward the write quorum. Other nodes serve the reads.',
      claim,
    };
  const values = isPaused && row && (!page || page.stored.no === row.page) ? rowDetail(row) : null;
  if (!page)
    return {
      id: 'opened.node',
      headline: `${id} logs each change now, and updates pages later.`,
      detail:
        values ?? 'It sends an ack once the redo record is on disk. Open a page to see its rows.',
      claim,
    };
  return {
    id: 'opened.page',
    headline: `Page ${page.stored.no} is a stored version plus its redo records.`,
    detail:
      values ??
      (isPaused
        ? pageDetail(page)
        : `For a read, ${id} copies it to memory and applies the newer records.`),
    claim,
  };
}

function cacheDetail({ page, row, absentPage }: InstanceInterior): string | null {
  if (absentPage !== null)
    return `Page ${absentPage} is not cached, so a query must fetch it from a storage node.`;
  return page && row?.value
    ? `In its copy of page ${page.no}, row ${row.key} is ${quoteWord(row.value)}.`
    : null;
}

function instanceCaption(id: string, instance: InstanceInterior, isPaused: boolean): Caption {
  const values = isPaused ? cacheDetail(instance) : null;
  return instance.isWriter
    ? {
        id: 'opened.writer',
        headline: 'The writer changes pages only in memory.',
        detail:
          values ?? 'It sends each change to storage as a redo record, and never sends a page.',
        claim: { ...claimOpened(id), writer: id },
      }
    : {
        id: 'opened.replica',
        headline: `${id} applies redo only to the pages it has cached.`,
        detail: values ?? 'It skips the other records, because storage can reconstruct any page.',
        claim: { ...claimOpened(id), replica: id },
      };
}

/** Returns null unless a running machine is opened. */
export function openedCaption({ opened }: ClusterModel, isPaused: boolean): Caption | null {
  if (!opened) return null;
  const { id, interior } = opened;
  if (interior.kind === 'node' && interior.state === 'running')
    return nodeCaption(id, interior, isPaused);
  return interior.kind === 'instance' && interior.isRunning
    ? instanceCaption(id, interior, isPaused)
    : null;
}
