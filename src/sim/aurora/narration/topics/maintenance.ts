import { formatCount } from '../../../../text/format.ts';
import { formatDuration } from '../../../../text/time.ts';
import type { NoteOf } from '../../notes/notes.ts';
import type { MaintenanceNote } from '../../notes/notes-maintenance.ts';
import { formatLsnRange, groupLabel, groupOfSegment } from '../format.ts';
import {
  type NarrationContext,
  type NoteDescription,
  type NoteNarrators,
  singleLsnRange,
} from '../narration-line.ts';
import { PUBLISHED_RULES } from '../rules.ts';

const DETECTION_TEXT: Readonly<Record<NoteOf<'block-bad'>['found'], string>> = {
  read: 'while reading the page',
  scrub: 'while scrubbing its disk',
  coalesce: 'while coalescing the page',
  collect: 'during garbage collection',
  'back-up': 'while backing up the page',
};

const describeResponders = (segments: readonly string[]): string =>
  segments.length === 0
    ? 'no copy responded'
    : `only ${formatCount(segments.length, 'copy', 'copies')} responded`;

/**
 * Narrators for backup, restore, scrubbing, page repair, deferred background work and quorum loss.
 */
export const MAINTENANCE_NARRATORS: NoteNarrators<MaintenanceNote['type']> = {
  staged: ({ segment, first, last, count: records, blocks }, { hostOf }) => ({
    glyph: 'store',
    sentence: `${hostOf(segment)} backs up ${formatLsnRange(first, last)} of ${groupLabel(groupOfSegment(segment))} to S3`,
    why: `Storage step 6 of 8: it uploads ${formatCount(records, 'durable redo record')} and ${formatCount(blocks, 'page version')}.`,
    rule: PUBLISHED_RULES.backup,
    refs: { segments: [segment], lsns: [{ first, last }] },
  }),
  'backed-up': ({ group, from, to }) => ({
    glyph: 'store',
    sentence: `S3 has the redo log of ${groupLabel(group)} up to LSN ${to}`,
    why: `The backup previously ended at LSN ${from}. Backed-up records can be garbage-collected once no read needs them.`,
    rule: PUBLISHED_RULES.backup,
    refs: { groups: [group], lsns: [singleLsnRange(to)] },
  }),
  'block-damaged': ({ segment, page, lsn }, { hostOf }) => ({
    glyph: 'fail',
    sentence: `A bit flips in page ${page} (LSN ${lsn}) on the disk of ${hostOf(segment)}`,
    why: 'The corruption is silent: only the page’s checksum reveals it.',
    rule: PUBLISHED_RULES.injectedFault,
  }),
  'block-bad': describeCorruptBlock,
  'block-repaired': ({ segment, peer, page, lsn, tookUs }, { hostOf }) => ({
    glyph: 'heal',
    sentence: `${hostOf(peer)} sends page ${page} (LSN ${lsn}) to ${hostOf(segment)} to replace the corrupted copy`,
    why: `The repair took ${formatDuration(tookUs)}. Meanwhile, other copies served reads of the page.`,
    rule: PUBLISHED_RULES.scrub,
    refs: { segments: [segment, peer], pages: [page], lsns: [singleLsnRange(lsn)] },
  }),
  scrubbed: ({ segment, blocks, bad }, { hostOf }) => ({
    glyph: bad === 0 ? 'durable' : 'fail',
    sentence: `${hostOf(segment)} scrubs ${formatCount(blocks, 'page version')} of ${groupLabel(groupOfSegment(segment))}: ${bad === 0 ? 'none' : bad} corrupted`,
    why: 'Storage step 8 of 8: it reads every stored page version and verifies its checksum.',
    rule: PUBLISHED_RULES.scrub,
  }),
  'background-deferred': ({ host, waiting, queue }, { nameOf }) => ({
    glyph: 'wait',
    sentence: `${nameOf(host)} defers ${formatCount(waiting, 'background job')}: its disk is busy`,
    why: `Reads and writes have priority, and the disk queue holds ${formatCount(queue, 'request')}.`,
    rule: PUBLISHED_RULES.backgroundYields,
  }),
  throttled: ({ host, on, waiting }, { nameOf }) => ({
    glyph: on ? 'wait' : 'heal',
    sentence: on
      ? `${nameOf(host)} throttles reads and writes: its background work is too far behind`
      : `${nameOf(host)} serves reads and writes at full speed again`,
    why: on
      ? `${formatCount(waiting, 'background job')} waited too long. To the writer, this just looks like one slow storage node.`
      : 'Its background work has caught up.',
    rule: PUBLISHED_RULES.throttle,
  }),
  'write-quorum-lost': ({ group, heard }, { reporter }) => ({
    glyph: 'fail',
    sentence: `Group ${group} loses its write quorum: writes are blocked`,
    why: `The writer resent its redo records to every copy, and ${describeResponders(heard)}.`,
    rule: PUBLISHED_RULES.noWriteQuorum,
    refs: { groups: [group], segments: heard, instances: [reporter] },
  }),
  'write-quorum-regained': ({ group, waitedUs }, { reporter }) => ({
    glyph: 'heal',
    sentence: `Group ${group} regains its write quorum after ${formatDuration(waitedUs)}`,
    why: 'The pending redo records are now durable, and writes resume.',
    rule: PUBLISHED_RULES.noWriteQuorum,
    refs: { groups: [group], instances: [reporter] },
  }),
  'read-quorum-lost': ({ group, heard }) => ({
    glyph: 'fail',
    sentence: `Group ${group} also loses its read quorum`,
    why: `Crash recovery and repair would have to wait: ${describeResponders(heard)}.`,
    rule: PUBLISHED_RULES.noReadQuorum,
    refs: { groups: [group], segments: heard },
  }),
  'read-quorum-regained': ({ group, heard }) => ({
    glyph: 'heal',
    sentence: `Group ${group} regains its read quorum`,
    why: `${formatCount(heard.length, 'copy', 'copies')} responded. Between them, they have every durable record.`,
    rule: PUBLISHED_RULES.noReadQuorum,
    refs: { groups: [group], segments: heard },
  }),
  'restore-begun': describeRestoreStart,
  'group-restored': ({ volume, group, pages, records }) => ({
    glyph: 'page',
    sentence: `Restore rebuilds ${groupLabel(group)} from ${formatCount(pages, 'page')} and ${formatCount(records, 'redo record')}`,
    why: 'It applies redo records to each backed-up page, as a storage node would.',
    rule: PUBLISHED_RULES.restore,
    refs: { groups: [group], instances: [volume] },
  }),
  'volume-restored': ({ volume, lsn, atUs, wantedUs }) => ({
    glyph: 'heal',
    sentence: `Restored volume is ready at LSN ${lsn}, ${formatDuration(wantedUs - atUs)} before the requested time`,
    why: 'Undo records hide the changes of transactions that were still open at that point. The original volume is not affected.',
    rule: PUBLISHED_RULES.restore,
    refs: { instances: [volume], lsns: [singleLsnRange(lsn)] },
  }),
};

function describeCorruptBlock(
  note: NoteOf<'block-bad'>,
  { hostOf }: NarrationContext,
): NoteDescription {
  const { segment, page, lsn, sum, expected, found } = note;
  const hex = (word: number): string => word.toString(16).padStart(8, '0');
  return {
    glyph: 'fail',
    sentence: `${hostOf(segment)} finds page ${page} (LSN ${lsn}) corrupted and requests it from a peer`,
    why: `It detected this ${DETECTION_TEXT[found]}: the checksum is ${hex(sum)} instead of ${hex(expected)}.`,
    rule: PUBLISHED_RULES.scrub,
  };
}

function describeRestoreStart(note: NoteOf<'restore-begun'>): NoteDescription {
  const { volume, lsn, atUs, wantedUs, isLatest, groups } = note;
  return {
    glyph: 'page',
    sentence: `Restore starts: a new volume is created from the backup, as of LSN ${lsn}`,
    why: isLatest
      ? `The requested time is ${formatDuration(wantedUs)}. The latest restorable time is ${formatDuration(atUs)}, so the restore uses that.`
      : `This was the VDL at ${formatDuration(atUs)}, the last point at or before ${formatDuration(wantedUs)} that is consistent across ${formatCount(groups, 'protection group')}.`,
    rule: PUBLISHED_RULES.restore,
    refs: { instances: [volume], lsns: [singleLsnRange(lsn)] },
  };
}
