import { formatCount, formatNumber } from '../../../../text/format.ts';
import { formatDuration } from '../../../../text/time.ts';
import type { NoteOf } from '../../notes/notes.ts';
import type { MembershipNote, MembershipStep } from '../../notes/notes-membership.ts';
import { CONTROL_PLANE_ID, parseSegmentId, type SegmentId } from '../../volume/topology.ts';
import { groupLabel, groupOfSegment } from '../format.ts';
import {
  type NarrationContext,
  type NoteDescription,
  type NoteNarrators,
  singleLsnRange,
} from '../narration-line.ts';
import { PUBLISHED_RULES } from '../rules.ts';

/** Returns a segment's letter in uppercase, as in the papers' segments F and G. */
const memberLetter = (segment: SegmentId): string => parseSegmentId(segment).member.toUpperCase();

/** Narrators for membership changes: suspected segments, repair and changes of the quorum model. */
export const MEMBERSHIP_NARRATORS: NoteNarrators<MembershipNote['type']> = {
  suspected: ({ group, segment, by }, { hostOf, nameOf }) => ({
    glyph: 'fail',
    sentence: `Copy ${memberLetter(segment)} of ${groupLabel(group)} on ${hostOf(segment)} is marked for replacement`,
    why:
      by === 'outside'
        ? 'The user requested this. A mistake does no harm, because the membership change is reversible.'
        : `${by === CONTROL_PLANE_ID ? 'The control plane' : nameOf(by)} has had no response from this copy for a while, although others respond. A false alarm costs little.`,
    rule: PUBLISHED_RULES.suspicion,
  }),
  'host-chosen': ({ group, segment, instead, reason }, { hostOf }) => ({
    glyph: 'heal',
    sentence: `Control plane places new copy ${memberLetter(segment)} of ${groupLabel(group)} on ${hostOf(segment)}`,
    why: `It replaces copy ${memberLetter(instead)}${reason === 'hot' ? ', whose disk is overloaded' : ''}. Of the nodes in that AZ with no copy of ${groupLabel(group)}, this one has the fewest copies.`,
    rule: PUBLISHED_RULES.placement,
    refs: { segments: [segment, instead], groups: [group] },
  }),
  'no-host': ({ group, segment, az }) => ({
    glyph: 'wait',
    sentence: `No storage node in AZ ${az} can take a new copy of ${groupLabel(group)}`,
    why: `Every node there is unavailable or already has one. Copy ${memberLetter(segment)} remains a member until a node is free.`,
    rule: PUBLISHED_RULES.placement,
  }),
  membership: describeMembershipStep,
  'membership-recorded': ({ group, epoch, segments, byWriteQuorum }) => ({
    glyph: 'durable',
    sentence: `${formatCount(segments.length, 'copy', 'copies')} of ${groupLabel(group)} recorded membership epoch ${epoch}`,
    why: byWriteQuorum
      ? `They form a write quorum, so a writer that still uses epoch ${epoch - 1} can no longer get enough acks.`
      : 'No write quorum is available, but a read quorum is enough: it overlaps every write quorum.',
    rule: PUBLISHED_RULES.membershipEpoch,
    refs: { segments, groups: [group] },
  }),
  'membership-adopted': ({ actor, group, epoch }, { hostOf, nameOf }) => ({
    glyph: 'setting',
    sentence: `${actor.includes('/') ? hostOf(actor as SegmentId) : nameOf(actor)} adopts membership epoch ${epoch} of ${groupLabel(group)}`,
    why: `Copies that have adopted epoch ${epoch} reject requests with an older one.`,
    rule: PUBLISHED_RULES.membershipEpoch,
  }),
  copied: ({ segment, source, part, parts }, { hostOf }) => ({
    glyph: 'page',
    sentence: `${hostOf(segment)} has copied ${formatNumber(part)} of ${formatCount(parts, 'chunk')} of ${groupLabel(groupOfSegment(segment))} from ${hostOf(source)}`,
    why: `That is ${Math.floor((part * 100) / parts)}% of the copy. Meanwhile, it also receives new redo records.`,
    rule: PUBLISHED_RULES.repairTime,
    refs: { segments: [segment, source] },
  }),
  hydrated: ({ group, segment, scl, joinedAt }, { hostOf }) => ({
    glyph: 'heal',
    sentence: `Copy ${memberLetter(segment)} of ${groupLabel(group)} on ${hostOf(segment)} now counts toward the read quorum`,
    why: `It has all its pages, and its SCL is ${scl}. That covers what was durable when it joined, up to LSN ${joinedAt}.`,
    rule: PUBLISHED_RULES.hydration,
    refs: { segments: [segment], groups: [group], lsns: [singleLsnRange(scl)] },
  }),
  geometry: ({ epoch, az, state }) => ({
    glyph: 'setting',
    sentence:
      state === 'given up'
        ? `Volume excludes AZ ${az}: the write quorum is 3 of 4 in geometry epoch ${epoch}`
        : `Volume includes AZ ${az} again: the write quorum is 4 of 6 in geometry epoch ${epoch}`,
    why:
      state === 'given up'
        ? 'In every protection group, the four remaining copies have all durable records, so the read quorum is 2 of 4.'
        : 'The copies in that AZ have caught up on all durable records.',
    rule: PUBLISHED_RULES.extendedLoss,
  }),
  patch: ({ host, state, left, tookUs }) => ({
    glyph: state === 'begun' ? 'setting' : 'heal',
    sentence:
      state === 'begun'
        ? `${host} restarts for a patch, with ${formatCount(left, 'more node')} to go`
        : `${host} is patched and up to date after ${formatDuration(tookUs)}`,
    why:
      state === 'begun'
        ? 'Nodes are patched one at a time, so patching never takes two copies from a protection group.'
        : 'Its copies have caught up, so the next node can be patched.',
    rule: PUBLISHED_RULES.patching,
  }),
};

const MEMBERSHIP_STEP_TEXT: Readonly<
  Record<MembershipStep, (subject: string, other: string) => string>
> = {
  added: (subject, other) => `copy ${subject} joins alongside ${other}`,
  forward: (subject, other) => `copy ${subject} replaces ${other}`,
  back: (subject, other) => `copy ${subject} stays, and ${other} is removed`,
  'leaving the zone': () => 'writes also need 3 of the remaining 4 copies',
  'without the zone': () => 'the write quorum is now 3 of 4',
  'returning to the zone': () => 'writes also need 4 of all 6 copies',
  'with the zone': () => 'the write quorum is 4 of 6 again',
  'keeping the zone': () => 'the write quorum stays 4 of 6',
};

function describeMembershipStep(note: NoteOf<'membership'>, _: NarrationContext): NoteDescription {
  const { group, epoch, step, subject, instead, write, read } = note;
  const name = (id: SegmentId | null): string => (id === null ? '' : memberLetter(id));
  const segments = [subject, instead].filter((id) => id !== null);
  return {
    glyph: step === 'added' ? 'setting' : 'heal',
    sentence: `Membership epoch ${epoch} of ${groupLabel(group)}: ${MEMBERSHIP_STEP_TEXT[step](name(subject), name(instead))}`,
    why: `The write quorum is ${write}. The read quorum is ${read}.`,
    rule: PUBLISHED_RULES.quorumSets,
    refs: { segments, groups: [group] },
  };
}
