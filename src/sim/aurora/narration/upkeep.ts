import { formatCount } from '../../../text/format.ts';
import type { NoteOf } from '../notes/notes.ts';
import type { UpkeepNote } from '../notes/notes-upkeep.ts';
import { RULES } from './rules.ts';
import { type NoteDescription, only, type Setting, type Tellers } from './told.ts';
import { groupOf, lsnRange, pg, span } from './words.ts';

const FOUND_BY: Readonly<Record<NoteOf<'block-bad'>['found'], string>> = {
  read: 'while reading the page',
  scrub: 'while scrubbing its disk',
  coalesce: 'while coalescing the page',
  collect: 'during garbage collection',
  'back-up': 'while backing up the page',
};

const responded = (segments: readonly string[]): string =>
  segments.length === 0
    ? 'no segment responded'
    : `only ${formatCount(segments.length, 'segment')} responded`;

/** What storage does for its own good: backup, checks, repair of blocks, and work put off. */
export const UPKEEP: Tellers<UpkeepNote['type']> = {
  staged: ({ segment, first, last, count: records, blocks }, { hostOf }) => ({
    glyph: 'store',
    sentence: `${hostOf(segment)} backs up ${lsnRange(first, last)} of ${pg(groupOf(segment))} to S3`,
    why: `Storage step 6 of 8: it uploads ${formatCount(records, 'durable redo record')} and ${formatCount(blocks, 'page version')}.`,
    rule: RULES.backup,
    refs: { segments: [segment], lsns: [{ first, last }] },
  }),
  'backed-up': ({ group, from, to }) => ({
    glyph: 'store',
    sentence: `S3 has the redo log of ${pg(group)} up to LSN ${to}`,
    why: `The backup previously ended at LSN ${from}. Backed-up records can be garbage-collected once no read needs them.`,
    rule: RULES.backup,
    refs: { groups: [group], lsns: [only(to)] },
  }),
  'block-damaged': ({ segment, page, lsn }, { hostOf }) => ({
    glyph: 'fail',
    sentence: `A bit flips in page ${page} (LSN ${lsn}) on the disk of ${hostOf(segment)}`,
    why: 'The corruption is silent: only the page’s checksum reveals it.',
    rule: RULES.ownFault,
    refs: { segments: [segment], pages: [page], lsns: [only(lsn)] },
  }),
  'block-bad': describeCorruptBlock,
  'block-repaired': ({ segment, peer, page, lsn, tookUs }, { hostOf }) => ({
    glyph: 'heal',
    sentence: `${hostOf(peer)} sends page ${page} (LSN ${lsn}) to ${hostOf(segment)} to replace the corrupted copy`,
    why: `The repair took ${span(tookUs)}. Meanwhile, other segments served reads of the page.`,
    rule: RULES.scrub,
    refs: { segments: [segment, peer], pages: [page], lsns: [only(lsn)] },
  }),
  scrubbed: ({ segment, blocks, bad }, { hostOf }) => ({
    glyph: bad === 0 ? 'durable' : 'fail',
    sentence: `${hostOf(segment)} scrubs ${formatCount(blocks, 'page version')} of ${pg(groupOf(segment))}: ${bad === 0 ? 'none' : bad} corrupted`,
    why: 'Storage step 8 of 8: it reads every stored page version and verifies its checksum.',
    rule: RULES.scrub,
    refs: { segments: [segment] },
  }),
  'background-deferred': ({ host, waiting, queue }, { nameOf }) => ({
    glyph: 'wait',
    sentence: `${nameOf(host)} defers ${formatCount(waiting, 'background job')}: its disk is busy`,
    why: `Reads and writes have priority, and the disk queue holds ${formatCount(queue, 'request')}.`,
    rule: RULES.yields,
    refs: { hosts: [host] },
  }),
  throttled: ({ host, on, waiting }, { nameOf }) => ({
    glyph: on ? 'wait' : 'heal',
    sentence: on
      ? `${nameOf(host)} throttles reads and writes: its background work is too far behind`
      : `${nameOf(host)} serves reads and writes at full speed again`,
    why: on
      ? `${formatCount(waiting, 'background job')} waited too long. To the writer, this just looks like one slow storage node.`
      : 'Its background work has caught up.',
    rule: RULES.throttle,
    refs: { hosts: [host] },
  }),
  'write-quorum-lost': ({ group, heard }, { at }) => ({
    glyph: 'fail',
    sentence: `${pg(group)} loses its write quorum: writes are blocked`,
    why: `The writer resent its redo records to every segment, and ${responded(heard)}.`,
    rule: RULES.noWriteQuorum,
    refs: { groups: [group], segments: heard, instances: [at] },
  }),
  'write-quorum-regained': ({ group, waitedUs }, { at }) => ({
    glyph: 'heal',
    sentence: `${pg(group)} regains its write quorum after ${span(waitedUs)}`,
    why: 'The pending redo records are now durable, and writes resume.',
    rule: RULES.noWriteQuorum,
    refs: { groups: [group], instances: [at] },
  }),
  'read-quorum-lost': ({ group, heard }) => ({
    glyph: 'fail',
    sentence: `${pg(group)} also loses its read quorum`,
    why: `Crash recovery and repair would have to wait: ${responded(heard)}.`,
    rule: RULES.noReadQuorum,
    refs: { groups: [group], segments: heard },
  }),
  'read-quorum-regained': ({ group, heard }) => ({
    glyph: 'heal',
    sentence: `${pg(group)} regains its read quorum`,
    why: `${formatCount(heard.length, 'segment')} responded. Between them, they have every durable record.`,
    rule: RULES.noReadQuorum,
    refs: { groups: [group], segments: heard },
  }),
  'restore-begun': restoreBegun,
  'group-restored': ({ volume, group, pages, records }) => ({
    glyph: 'page',
    sentence: `Restore rebuilds ${pg(group)} from ${formatCount(pages, 'page')} and ${formatCount(records, 'redo record')}`,
    why: 'It applies redo records to each backed-up page, as a storage node would.',
    rule: RULES.restore,
    refs: { groups: [group], instances: [volume] },
  }),
  'volume-restored': ({ volume, lsn, atUs, wantedUs }) => ({
    glyph: 'heal',
    sentence: `Restored volume is ready at LSN ${lsn}, ${span(wantedUs - atUs)} before the requested time`,
    why: 'Undo records hide the changes of transactions that were still open at that point. The original volume is not affected.',
    rule: RULES.restore,
    refs: { instances: [volume], lsns: [only(lsn)] },
  }),
};

function describeCorruptBlock(note: NoteOf<'block-bad'>, { hostOf }: Setting): NoteDescription {
  const { segment, page, lsn, sum, expected, found } = note;
  const hex = (word: number): string => word.toString(16).padStart(8, '0');
  return {
    glyph: 'fail',
    sentence: `${hostOf(segment)} finds page ${page} (LSN ${lsn}) corrupted and requests it from a peer`,
    why: `It detected this ${FOUND_BY[found]}: the checksum is ${hex(sum)} instead of ${hex(expected)}.`,
    rule: RULES.scrub,
    refs: { segments: [segment], pages: [page], lsns: [only(lsn)] },
  };
}

function restoreBegun(note: NoteOf<'restore-begun'>): NoteDescription {
  const { volume, lsn, atUs, wantedUs, isLatest, groups } = note;
  return {
    glyph: 'page',
    sentence: `Restore starts: a new volume is created from the backup, as of LSN ${lsn}`,
    why: isLatest
      ? `The requested time is ${span(wantedUs)}. The latest restorable time is ${span(atUs)}, so the restore uses that.`
      : `This was the VDL at ${span(atUs)}, the last point at or before ${span(wantedUs)} that is consistent across ${formatCount(groups, 'protection group')}.`,
    rule: RULES.restore,
    refs: { instances: [volume], lsns: [only(lsn)] },
  };
}
