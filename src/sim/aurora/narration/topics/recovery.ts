import { formatCount } from '../../../../text/format.ts';
import { messageDisplayName } from '../../../../text/message-names.ts';
import { formatDuration } from '../../../../text/time.ts';
import type { NoteOf } from '../../notes/notes.ts';
import type { FailoverReason, FailoverStep, RecoveryNote } from '../../notes/notes-recovery.ts';
import type { RecoveryPhase } from '../../volume/control-views.ts';
import { formatLsnRange, groupLabel } from '../format.ts';
import {
  type NarrationContext,
  type NarrationGlyph,
  type NoteDescription,
  type NoteNarrators,
  singleLsnRange,
} from '../narration-line.ts';
import { PUBLISHED_RULES, type PublishedRule } from '../rules.ts';
import { sessionDisplayName } from './sql.ts';

/** Narrators for crash recovery, failover and the fencing of stale writers. */
export const RECOVERY_NARRATORS: NoteNarrators<RecoveryNote['type']> = {
  refused: describeStaleEpochRefusal,
  'epoch-adopted': ({ segment, from, to }, { hostOf }) => ({
    glyph: 'setting',
    sentence: `${hostOf(segment)} moves from volume epoch ${from} to ${to}`,
    why: `From now on, it rejects any request with epoch ${from} or lower, which fences the old writer.`,
    rule: PUBLISHED_RULES.fenceOnRecoveryRead,
  }),
  truncated: ({ segment, above, upTo, dropped, sclFrom, sclTo }, { hostOf }) => ({
    glyph: 'collect',
    sentence:
      dropped > 0
        ? `${hostOf(segment)} truncates its log after LSN ${above}, discarding ${formatCount(dropped, 'record')}`
        : `${hostOf(segment)} records the truncation after LSN ${above}, with nothing to discard`,
    minor: dropped === 0,
    why:
      sclTo < sclFrom
        ? `Its SCL drops from ${sclFrom} to ${sclTo}. Truncation is the only time that an SCL decreases.`
        : `Its SCL does not drop. It now rejects records of older epochs in the truncated range, up to LSN ${upTo}.`,
    rule: PUBLISHED_RULES.truncate,
    refs: { segments: [segment], lsns: [{ first: above + 1, last: upTo }] },
  }),
  'epoch-raised': ({ instance, epoch }, { nameOf }) => ({
    glyph: 'setting',
    sentence: `Control plane raises the volume epoch to ${epoch} for ${nameOf(instance)}`,
    why: `This is a compare-and-set: if two instances try to open the volume, only one gets epoch ${epoch}.`,
    rule: PUBLISHED_RULES.volumeEpoch,
  }),
  'claim-refused': ({ instance, presented, known }, { nameOf }) => ({
    glyph: 'fail',
    sentence: `Control plane refuses to let ${nameOf(instance)} open the volume`,
    why: `The instance expected volume epoch ${presented}, but the volume is in epoch ${known}.`,
    rule: PUBLISHED_RULES.volumeEpoch,
  }),
  'range-recorded': ({ epoch, above, upTo }) => ({
    glyph: 'store',
    sentence: `Control plane records epoch ${epoch}’s truncation range: ${formatLsnRange(above + 1, upTo)}`,
    why: 'The range is recorded before any copy truncates, so an interrupted recovery can be repeated.',
    rule: PUBLISHED_RULES.truncate,
    refs: { lsns: [{ first: above + 1, last: upTo }] },
  }),
  recovery: describeRecoveryPhase,
  'recovery-answered': ({ segment, group, scl, records, answers, hasReadQuorum }, { hostOf }) => ({
    glyph: 'ack',
    sentence: `${hostOf(segment)} reports SCL ${scl} for ${groupLabel(group)} (${formatCount(answers, 'reply', 'replies')} so far)`,
    why: hasReadQuorum
      ? 'The replies form a read quorum, so every durable record is on at least one of these copies.'
      : `This copy has ${formatCount(records, 'record')} that may not be durable. More replies are needed for a read quorum.`,
    rule: PUBLISHED_RULES.recoverPoints,
    refs: { segments: [segment], lsns: [singleLsnRange(scl)] },
  }),
  'recovery-points': ({ instance, vcl, vdl, surviving, annulled }, { nameOf }) => ({
    glyph: 'durable',
    sentence: `${nameOf(instance)} finds that the volume is durable up to LSN ${vdl}`,
    why: `The VCL is ${vcl} and the VDL is ${vdl}. ${describeSurvivingRecords(surviving, annulled)}.`,
    rule: PUBLISHED_RULES.recoverPoints,
    refs: { instances: [instance], lsns: [singleLsnRange(vdl)] },
  }),
  'volume-opened': ({ instance, epoch, next, undo, tookUs }, { nameOf }) => ({
    glyph: 'heal',
    sentence: `${nameOf(instance)} opens the volume in epoch ${epoch} after ${formatDuration(tookUs)} of recovery`,
    why:
      undo > 0
        ? `The next LSN is ${next}. The writer rolls back ${formatCount(undo, 'interrupted transaction')} in the background.`
        : `The next LSN is ${next}. There are no interrupted transactions to roll back.`,
    rule: PUBLISHED_RULES.onlineUndo,
    refs: { instances: [instance], lsns: [singleLsnRange(next)] },
  }),
  fenced: ({ instance, epoch, known }, { nameOf }) => ({
    glyph: 'fail',
    sentence: `${nameOf(instance)} is fenced: its epoch is ${epoch}, but the volume is in epoch ${known}`,
    why: 'It has been replaced and can no longer commit. Its pending commits have an unknown outcome. It restarts as a replica.',
    rule: PUBLISHED_RULES.volumeEpoch,
  }),
  failover: describeFailoverStep,
  endpoint: ({ writer, epoch }, { nameOf }) => ({
    glyph: 'heal',
    sentence: `Cluster endpoint now points to ${nameOf(writer)}`,
    why: `The new writer has opened the volume in epoch ${epoch}. Clients reach it when they reconnect.`,
    rule: PUBLISHED_RULES.endpoint,
    refs: { instances: [writer] },
  }),
  reconnect: ({ session, endpoint, state }, { nameOf }) => ({
    glyph: state === 'found' ? 'heal' : 'wait',
    sentence:
      state === 'found'
        ? `${sessionDisplayName(session)} connects to ${nameOf(endpoint)}`
        : `${sessionDisplayName(session)} loses its connection to ${nameOf(endpoint)} and looks up the writer`,
    why:
      state === 'found'
        ? 'The client resolved the cluster endpoint again.'
        : 'Its open transaction rolls back. A commit that got no reply may or may not have succeeded.',
    rule: PUBLISHED_RULES.endpoint,
    refs: { instances: [endpoint] },
  }),
};

const describeSurvivingRecords = (surviving: number, annulled: number): string =>
  `Recovery keeps ${formatCount(surviving, 'record')} that may never have been acknowledged, and truncates ${formatCount(annulled, 'record')}`;

function describeStaleEpochRefusal(
  { segment, sender, what, reason, presented, known }: NoteOf<'refused'>,
  context: NarrationContext,
): NoteDescription {
  const { hostOf, nameOf } = context;
  const name = sender.includes('/') ? hostOf(sender as typeof segment) : nameOf(sender);
  const stale = reason.replaceAll('-', ' ');
  return {
    glyph: 'fail',
    sentence: `${hostOf(segment)} rejects a request from ${name}: ${stale}`,
    why: `The ${messageDisplayName(what)} carries epoch ${presented}, but the copy is in epoch ${known}.`,
    rule: PUBLISHED_RULES.volumeEpoch,
    refs: sender.includes('/')
      ? { segments: [segment, sender as typeof segment] }
      : { segments: [segment], instances: [sender] },
  };
}

interface PhaseText {
  readonly phrase: string;
  readonly why: string;
  readonly rule: PublishedRule;
}

const RECOVERY_PHASE_TEXT: Readonly<Record<RecoveryPhase, PhaseText>> = {
  claiming: {
    phrase: 'requests a new volume epoch',
    why: 'An instance can open the volume for writing only in an epoch of its own.',
    rule: PUBLISHED_RULES.volumeEpoch,
  },
  polling: {
    phrase: 'asks every protection group where its redo log ends',
    why: 'The VCL and VDL were only in the old writer’s memory. Recovery recomputes them from a read quorum of each protection group.',
    rule: PUBLISHED_RULES.fenceOnRecoveryRead,
  },
  truncating: {
    phrase: 'truncates the redo log after the VDL',
    why: 'The old writer’s in-flight records must never take effect, no matter when they arrive.',
    rule: PUBLISHED_RULES.truncate,
  },
  completing: {
    phrase: 'copies the surviving records to a write quorum',
    why: 'A surviving record may be on only one copy. It must be durable before any query sees it.',
    rule: PUBLISHED_RULES.completeFirst,
  },
  opening: {
    phrase: 'reads the catalog and the undo pages',
    why: 'The undo pages list the interrupted transactions, which keep their locks until they are rolled back.',
    rule: PUBLISHED_RULES.onlineUndo,
  },
};

function describeRecoveryPhase(
  { instance, phase }: NoteOf<'recovery'>,
  { nameOf }: NarrationContext,
): NoteDescription {
  const { phrase, why, rule } = RECOVERY_PHASE_TEXT[phase];
  const sentence = `${nameOf(instance)} ${phrase}`;
  return { glyph: 'setting', sentence, why, rule };
}

interface StepText {
  readonly glyph: NarrationGlyph;
  readonly phrase: (from: string, to: string) => string;
  readonly why: string;
  readonly rule: PublishedRule;
}

const FAILOVER_STEP_TEXT: Readonly<Record<FailoverStep, StepText>> = {
  detecting: {
    glyph: 'wait',
    phrase: (from) => `Control plane misses a heartbeat from ${from}`,
    why: 'The heartbeat may just be late, so the control plane waits before it starts a failover.',
    rule: PUBLISHED_RULES.failover,
  },
  electing: {
    glyph: 'fail',
    phrase: (from) => `Control plane considers ${from} down and starts a failover`,
    why: 'It cannot tell a crashed writer from a partitioned one. The new epoch fences the old writer either way.',
    rule: PUBLISHED_RULES.failover,
  },
  promoting: {
    glyph: 'setting',
    phrase: (from, to) =>
      from === to
        ? `Control plane promotes ${to} again: no other instance is available`
        : `Control plane promotes ${to} to replace ${from}`,
    why: 'Unless the user names one, it promotes the available replica with the lowest tier, or the lowest number if there are no tiers.',
    rule: PUBLISHED_RULES.promote,
  },
  launching: {
    glyph: 'setting',
    phrase: (from, to) => `Control plane creates ${to} to replace ${from}: no replica is available`,
    why: 'Creating an instance takes longer than promoting a replica, but no data is copied either way.',
    rule: PUBLISHED_RULES.failover,
  },
  blocked: {
    glyph: 'wait',
    phrase: (from) => `Control plane cannot replace ${from}: no other instance is available`,
    why: 'It recreates a writer only in its original AZ, which is unavailable. Restart or reconnect that AZ, or create an instance in another.',
    rule: PUBLISHED_RULES.failover,
  },
  reconnecting: {
    glyph: 'heal',
    phrase: (_, to) => `${to} has opened the volume; clients connect when their DNS cache expires`,
    why: 'A client keeps using the cached address of the cluster endpoint until the connection fails or the cache expires.',
    rule: PUBLISHED_RULES.endpoint,
  },
  done: {
    glyph: 'heal',
    phrase: (from, to) => `Failover from ${from} to ${to} is complete`,
    why: 'The cluster endpoint now resolves to the new writer for all clients.',
    rule: PUBLISHED_RULES.endpoint,
  },
  cancelled: {
    glyph: 'heal',
    phrase: (from) => `Control plane receives a heartbeat from ${from} and cancels the failover`,
    why: 'The writer was slow or partitioned, and no other instance had been promoted yet.',
    rule: PUBLISHED_RULES.failover,
  },
};

const FAILOVER_REASON_TEXT: Readonly<Record<FailoverReason, Pick<StepText, 'phrase' | 'why'>>> = {
  'live-instance': {
    phrase: (replaced, to) => `Control plane promotes ${to} instead of waiting for ${replaced}`,
    why: 'A running instance is ready sooner than one that is being created. The new instance will join as a replica.',
  },
  'recovery-timeout': {
    phrase: (replaced, to) => `Control plane tries ${to}: ${replaced} has not finished recovery`,
    why: 'A write quorum answers the control plane’s health checks, so another instance may be able to reach it.',
  },
};

function describeFailoverStep(
  { step, from, to, reason, replaced = from }: NoteOf<'failover'>,
  { nameOf }: NarrationContext,
): NoteDescription {
  const { glyph, phrase, why, rule } = {
    ...FAILOVER_STEP_TEXT[step],
    ...(reason && FAILOVER_REASON_TEXT[reason]),
  };
  const sentence = phrase(nameOf(replaced), to === null ? 'another instance' : nameOf(to));
  return { glyph, sentence, why, rule, refs: { instances: to === null ? [from] : [replaced, to] } };
}
