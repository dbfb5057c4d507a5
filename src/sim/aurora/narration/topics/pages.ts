import { formatCount } from '../../../../text/format.ts';
import { formatDuration } from '../../../../text/time.ts';
import type { NoteOf } from '../../notes/notes.ts';
import type { PageReadNote } from '../../notes/notes-pages.ts';
import { appendTruncated, groupLabel } from '../format.ts';
import {
  type NarrationContext,
  type NoteDescription,
  type NoteNarrators,
  singleLsnRange,
} from '../narration-line.ts';
import { PUBLISHED_RULES, type PublishedRule } from '../rules.ts';

export const PAGE_NARRATORS: NoteNarrators<PageReadNote['type']> = {
  'page-requested': describePageRequest,
  'page-base': describeBasePage,
  'record-applied': ({ segment, page, lsn, what, left }, { hostOf }) => ({
    glyph: 'page',
    sentence: appendTruncated(`${hostOf(segment)} applies LSN ${lsn} to page ${page}: `, what),
    why:
      left === 0
        ? 'That was the last redo record that the page needed.'
        : `The page needs ${formatCount(left, 'more redo record')}.`,
    rule: PUBLISHED_RULES.buildOnDemand,
    refs: { segments: [segment], pages: [page], lsns: [singleLsnRange(lsn)] },
  }),
  'page-answered': ({ segment, instance, page, lsn, readPoint, applied }, { hostOf, nameOf }) => ({
    glyph: 'page',
    sentence: `${hostOf(segment)} sends page ${page} (LSN ${lsn}) to ${nameOf(instance)}`,
    why: `As of read point ${readPoint}, the page last changed at LSN ${lsn}.${applied === 0 ? '' : ` The node applied ${formatCount(applied, 'redo record')} to reconstruct it.`}`,
    rule: PUBLISHED_RULES.readPoint,
  }),
  'page-refused': describePageRefusal,
  'page-admitted': ({ instance, page, lsn, waitedUs }, { nameOf }) => ({
    glyph: 'page',
    sentence: `${nameOf(instance)} caches page ${page} (LSN ${lsn}) after waiting ${formatDuration(waitedUs)}`,
    why: 'A cache miss is one of the few times that a statement waits for storage.',
    rule: PUBLISHED_RULES.cacheFirst,
  }),
  evicted: ({ instance, page, lsn, vdl }, { nameOf }) => ({
    glyph: 'collect',
    sentence: `${nameOf(instance)} evicts page ${page} from its cache: LSN ${lsn} is durable`,
    why: `The page LSN, ${lsn}, is at or below the VDL, ${vdl}, so storage can reconstruct the page.`,
    rule: PUBLISHED_RULES.evict,
  }),
};

function describePageRequest(
  note: NoteOf<'page-requested'>,
  context: NarrationContext,
): NoteDescription {
  const { instance, page, group, readPoint, segment, hedged } = note;
  const { hostOf, nameOf, writer } = context;
  const instanceName = nameOf(instance);
  const host = hostOf(segment);
  return {
    glyph: 'page-request',
    sentence: hedged
      ? `${instanceName} also requests page ${page} from ${host}: the first reply wins`
      : `${instanceName} requests page ${page} from ${host}, as of LSN ${readPoint}`,
    ...explainSegmentChoice(note, `${host}’s copy of ${groupLabel(group)}`, writer),
  };
}

/**
 * Explains why an instance chose a segment for a read. The writer tracks each segment's SCL from
 * acks. A replica receives no acks, so it tries a segment and may be refused.
 */
function explainSegmentChoice(
  { instance, readPoint, hedged }: NoteOf<'page-requested'>,
  segmentLabel: string,
  writer: string,
): Pick<NoteDescription, 'why' | 'rule'> {
  if (hedged) {
    return {
      why: 'The first copy is taking longer than expected to reply.',
      rule: PUBLISHED_RULES.hedge,
    };
  }
  if (instance !== writer) {
    const why = `A replica receives no acks, so it does not know which copies are complete. It tries ${segmentLabel}, which refuses if its SCL is below ${readPoint}.`;
    return { why, rule: PUBLISHED_RULES.acceptRead };
  }
  const why = `The writer knows from acks that ${segmentLabel} is complete up to the read point, LSN ${readPoint}.`;
  return { why, rule: PUBLISHED_RULES.oneSegment };
}

function describeBasePage(
  note: NoteOf<'page-base'>,
  { hostOf }: NarrationContext,
): NoteDescription {
  const { segment, instance, page, lsn, readPoint, records } = note;
  const host = hostOf(segment);
  const last = records[records.length - 1];
  return {
    glyph: 'page',
    sentence:
      records.length === 0
        ? `${host} already has page ${page} at LSN ${lsn}: no redo to apply`
        : `${host} reconstructs page ${page} from its version at LSN ${lsn} and ${formatCount(records.length, 'redo record')}`,
    why:
      last === undefined
        ? `No redo record changed the page between LSN ${lsn} and the read point, ${readPoint}.`
        : `The stored version is at LSN ${lsn}. For read point ${readPoint}, the node applies redo up to LSN ${last}.`,
    rule: PUBLISHED_RULES.buildOnDemand,
    refs: {
      segments: [segment],
      pages: [page],
      lsns: [lsn, ...records].map(singleLsnRange),
      instances: [instance],
    },
  };
}

const REFUSAL_TEXT: Readonly<
  Record<NoteOf<'page-refused'>['reason'], readonly [string, string, PublishedRule]>
> = {
  behind: [
    'its SCL is below the read point',
    'The instance tries another copy, while this one catches up by gossip.',
    PUBLISHED_RULES.acceptRead,
  ],
  'below-floor': [
    'that version is no longer kept',
    'The read point is older than the garbage collection point of this copy.',
    PUBLISHED_RULES.acceptRead,
  ],
  corrupt: [
    'the stored page is corrupted',
    'A corrupted page is never returned. Another copy serves the read and repairs this one.',
    PUBLISHED_RULES.scrub,
  ],
  hydrating: [
    'it has no pages yet',
    'It is a new copy that is still fetching pages from a peer.',
    PUBLISHED_RULES.hydration,
  ],
  tail: [
    'it stores no pages',
    'A tail segment stores only redo records, so the instance asks a full segment instead.',
    PUBLISHED_RULES.fullAndTail,
  ],
  'stale-volume-epoch': [
    'stale volume epoch',
    'The instance is following a writer that has been replaced. It must attach to the new writer.',
    PUBLISHED_RULES.volumeEpoch,
  ],
  'stale-membership-epoch': [
    'stale membership epoch',
    'The instance must first fetch the current membership of the protection group.',
    PUBLISHED_RULES.membershipEpoch,
  ],
  'stale-geometry-epoch': [
    'stale geometry epoch',
    'The instance must first fetch the volume’s current list of protection groups.',
    PUBLISHED_RULES.geometry,
  ],
};

function describePageRefusal(
  note: NoteOf<'page-refused'>,
  { hostOf, nameOf }: NarrationContext,
): NoteDescription {
  const { segment, instance, page, reason } = note;
  const [phrase, why, rule] = REFUSAL_TEXT[reason];
  return {
    glyph: 'fail',
    sentence: `${hostOf(segment)} rejects ${nameOf(instance)}’s read of page ${page}: ${phrase}`,
    why,
    rule,
  };
}
