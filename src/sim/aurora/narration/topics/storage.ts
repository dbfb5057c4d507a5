import { formatCount } from '../../../../text/format.ts';
import { formatDuration } from '../../../../text/time.ts';
import type { NoteOf } from '../../notes/notes.ts';
import type { StorageNote } from '../../notes/notes-storage.ts';
import { formatLsnRange, groupLabel, groupOfSegment } from '../format.ts';
import {
  type NarrationContext,
  type NoteDescription,
  type NoteNarrators,
  singleLsnRange,
} from '../narration-line.ts';
import { PUBLISHED_RULES } from '../rules.ts';

export const SEGMENT_STATE_LABELS: Readonly<Record<NoteOf<'segment-state'>['state'], string>> = {
  complete: 'up to date',
  'catching up': 'catching up',
  down: 'down',
  hydrating: 'being repaired',
  retired: 'replaced',
  absent: 'gone',
};

/**
 * Narrators for a storage node's processing of redo: persisting, gossip, coalescing and garbage
 * collection.
 */
export const STORAGE_NARRATORS: NoteNarrators<StorageNote['type']> = {
  received: ({ segment, first, last, count: records }, { hostOf }) => ({
    glyph: 'redo',
    sentence: `${hostOf(segment)} queues ${formatLsnRange(first, last)} in memory`,
    why: `Storage step 1 of 8: it has received ${formatCount(records, 'redo record')} for ${groupLabel(groupOfSegment(segment))}, but sends no ack yet.`,
    rule: PUBLISHED_RULES.foreground,
    refs: { segments: [segment], lsns: [{ first, last }] },
  }),
  persisted: describePersisted,
  'gap-found': ({ segment, after, before }, { hostOf }) => ({
    glyph: 'fail',
    sentence: `${hostOf(segment)} finds a gap in ${groupLabel(groupOfSegment(segment))} between LSNs ${after} and ${before}`,
    why: `LSN ${before} links back to a record that this copy is missing, so its SCL stays at ${after}.`,
    rule: PUBLISHED_RULES.gap,
    refs: { segments: [segment], lsns: [{ first: after, last: before }] },
  }),
  'gossip-asked': ({ segment, peer, scl }, { hostOf }) => ({
    glyph: 'gossip',
    sentence: `${hostOf(segment)} asks ${hostOf(peer)} for redo records of ${groupLabel(groupOfSegment(segment))} after LSN ${scl}`,
    why: `Its SCL is ${scl}. That one number tells the peer which records it may be missing.`,
    rule: PUBLISHED_RULES.gossipPeriod,
    refs: { segments: [segment, peer], lsns: [singleLsnRange(scl)] },
  }),
  'gossip-filled': describeGossipFill,
  coalesced: ({ segment, page, to, from, records }, { hostOf }) => ({
    glyph: 'page',
    sentence: `${hostOf(segment)} coalesces ${formatCount(records, 'redo record')} into page ${page}, at LSN ${to}`,
    why: `It stores a newer version of the page than the one at LSN ${from}, so later reads apply fewer records.`,
    rule: PUBLISHED_RULES.materialize,
    refs: { segments: [segment], pages: [page], lsns: [singleLsnRange(to)] },
  }),
  collected: ({ segment, floor, records }, { hostOf }) => ({
    glyph: 'collect',
    sentence: `${hostOf(segment)} garbage-collects ${formatCount(records, 'record')} of ${groupLabel(groupOfSegment(segment))}, up to LSN ${floor}`,
    why: `These records are already applied to pages, and no instance can still read below LSN ${floor}.`,
    rule: PUBLISHED_RULES.collect,
    refs: { segments: [segment], lsns: [singleLsnRange(floor)] },
  }),
  'segment-state': ({ segment, state }, { hostOf }) => ({
    glyph: state === 'complete' ? 'heal' : state === 'down' ? 'fail' : 'gossip',
    sentence: `${hostOf(segment)}’s copy of ${groupLabel(groupOfSegment(segment))} is ${SEGMENT_STATE_LABELS[state]}`,
    why: {
      complete: 'It has no known gaps in its redo log.',
      'catching up': 'It is missing some redo records, and requests them from its peers.',
      down: 'Its storage node is down. The data stays on disk.',
      hydrating:
        'It is a new copy. It fetches pages from a peer while it receives new redo from the writer.',
      retired:
        'Another copy has replaced it. Its data is kept until the membership change is recorded.',
      absent: 'That storage node no longer has any of its data.',
    }[state],
    rule: state === 'down' ? PUBLISHED_RULES.nodeFails : PUBLISHED_RULES.segmentComplete,
  }),
};

function describePersisted(note: NoteOf<'persisted'>): NoteDescription {
  const { segment, host, first, last, sclFrom, sclTo, diskUs } = note;
  return {
    glyph: 'store',
    sentence: `${host} writes ${formatLsnRange(first, last)} to disk (${formatDuration(diskUs)})`,
    why:
      sclTo > sclFrom
        ? `Storage step 2 of 8: the SCL of its copy of ${groupLabel(groupOfSegment(segment))} advances to ${sclTo}, and it sends the writer an ack.`
        : `Storage step 2 of 8: it sends the writer an ack, but its SCL stays at ${sclTo}.`,
    rule: PUBLISHED_RULES.foreground,
    refs: { segments: [segment], hosts: [host], lsns: [{ first, last }] },
  };
}

function describeGossipFill(
  note: NoteOf<'gossip-filled'>,
  { hostOf }: NarrationContext,
): NoteDescription {
  const { segment, peer, first, last, count: records, sclFrom, sclTo, byBlocks } = note;
  const payload = byBlocks ? `pages as of LSN ${last}` : formatLsnRange(first, last);
  return {
    glyph: 'gossip',
    sentence: `${hostOf(peer)} sends ${payload} to ${hostOf(segment)} by gossip`,
    why: byBlocks
      ? `${hostOf(peer)} has already garbage-collected those redo records, so it sends whole pages.`
      : `With ${formatCount(records, 'redo record')} of ${groupLabel(groupOfSegment(segment))}, the SCL of ${hostOf(segment)} goes from ${sclFrom} to ${sclTo}.`,
    rule: byBlocks ? PUBLISHED_RULES.copyBlocks : PUBLISHED_RULES.gossip,
    refs: { segments: [segment, peer], lsns: [{ first, last }] },
  };
}
