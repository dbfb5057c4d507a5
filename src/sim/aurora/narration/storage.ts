import { formatCount } from '../../../text/format.ts';
import type { NoteOf } from '../notes/notes.ts';
import type { StorageNote } from '../notes/notes-storage.ts';
import { RULES } from './rules.ts';
import { type NoteDescription, only, type Setting, type Tellers } from './told.ts';
import { groupOf, lsnRange, pg, span } from './words.ts';

export const SEGMENT_STATES: Readonly<Record<NoteOf<'segment-state'>['state'], string>> = {
  complete: 'up to date',
  'catching up': 'catching up',
  down: 'down',
  hydrating: 'being repaired',
  retired: 'replaced',
  absent: 'gone',
};

/** What a storage node does with what it is sent. */
export const STORAGE: Tellers<StorageNote['type']> = {
  received: ({ segment, first, last, count: records }, { hostOf }) => ({
    glyph: 'redo',
    sentence: `${hostOf(segment)} queues ${lsnRange(first, last)} in memory`,
    why: `Storage step 1 of 8: it has received ${formatCount(records, 'redo record')} for ${pg(groupOf(segment))}, but sends no ack yet.`,
    rule: RULES.foreground,
    refs: { segments: [segment], lsns: [{ first, last }] },
  }),
  persisted,
  'gap-found': ({ segment, after, before }, { hostOf }) => ({
    glyph: 'fail',
    sentence: `${hostOf(segment)} finds a gap in ${pg(groupOf(segment))} between LSNs ${after} and ${before}`,
    why: `LSN ${before} links back to a record that this segment is missing, so its SCL stays at ${after}.`,
    rule: RULES.gap,
    refs: { segments: [segment], lsns: [{ first: after, last: before }] },
  }),
  'gossip-asked': ({ segment, peer, scl }, { hostOf }) => ({
    glyph: 'gossip',
    sentence: `${hostOf(segment)} asks ${hostOf(peer)} for redo records of ${pg(groupOf(segment))} after LSN ${scl}`,
    why: `Its SCL is ${scl}. That one number tells the peer which records it may be missing.`,
    rule: RULES.gossipPeriod,
    refs: { segments: [segment, peer], lsns: [only(scl)] },
  }),
  'gossip-filled': gossipFilled,
  coalesced: ({ segment, page, to, from, records }, { hostOf }) => ({
    glyph: 'page',
    sentence: `${hostOf(segment)} coalesces ${formatCount(records, 'redo record')} into page ${page}, at LSN ${to}`,
    why: `It stores a newer version of the page than the one at LSN ${from}, so later reads apply fewer records.`,
    rule: RULES.materialise,
    refs: { segments: [segment], pages: [page], lsns: [only(to)] },
  }),
  collected: ({ segment, floor, records }, { hostOf }) => ({
    glyph: 'collect',
    sentence: `${hostOf(segment)} garbage-collects ${formatCount(records, 'record')} of ${pg(groupOf(segment))}, up to LSN ${floor}`,
    why: `These records are already applied to pages, and no instance can still read below LSN ${floor}.`,
    rule: RULES.collect,
    refs: { segments: [segment], lsns: [only(floor)] },
  }),
  'segment-state': ({ segment, state }, { hostOf }) => ({
    glyph: state === 'complete' ? 'heal' : state === 'down' ? 'fail' : 'gossip',
    sentence: `${hostOf(segment)}’s segment of ${pg(groupOf(segment))} is ${SEGMENT_STATES[state]}`,
    why: {
      complete: 'It has no known gaps in its redo log.',
      'catching up': 'It is missing some redo records, and requests them from its peers.',
      down: 'Its storage node is down. The data stays on disk.',
      hydrating:
        'It is a new segment. It copies pages from a peer while it receives new redo from the writer.',
      retired:
        'Another segment has replaced it. Its data is kept until the membership change is recorded.',
      absent: 'That storage node no longer has any of its data.',
    }[state],
    rule: state === 'down' ? RULES.nodeFails : RULES.segmentComplete,
    refs: { segments: [segment] },
  }),
};

function persisted(note: NoteOf<'persisted'>): NoteDescription {
  const { segment, host, first, last, sclFrom, sclTo, diskUs } = note;
  return {
    glyph: 'store',
    sentence: `${host} writes ${lsnRange(first, last)} to disk (${span(diskUs)})`,
    why:
      sclTo > sclFrom
        ? `Storage step 2 of 8: the SCL of its segment of ${pg(groupOf(segment))} advances to ${sclTo}, and it sends the writer an ack.`
        : `Storage step 2 of 8: it sends the writer an ack, but its SCL stays at ${sclTo}.`,
    rule: RULES.foreground,
    refs: { segments: [segment], hosts: [host], lsns: [{ first, last }] },
  };
}

function gossipFilled(note: NoteOf<'gossip-filled'>, { hostOf }: Setting): NoteDescription {
  const { segment, peer, first, last, count: records, sclFrom, sclTo, byBlocks } = note;
  const what = byBlocks ? `pages as of LSN ${last}` : lsnRange(first, last);
  return {
    glyph: 'gossip',
    sentence: `${hostOf(peer)} sends ${what} to ${hostOf(segment)} by gossip`,
    why: byBlocks
      ? `${hostOf(peer)} has already garbage-collected those redo records, so it sends whole pages.`
      : `With ${formatCount(records, 'redo record')} of ${pg(groupOf(segment))}, the SCL of ${hostOf(segment)} goes from ${sclFrom} to ${sclTo}.`,
    rule: byBlocks ? RULES.copyBlocks : RULES.gossip,
    refs: { segments: [segment, peer], lsns: [{ first, last }] },
  };
}
