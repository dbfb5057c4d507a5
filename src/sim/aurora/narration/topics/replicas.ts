import { formatCount, formatList } from '../../../../text/format.ts';
import { formatDuration } from '../../../../text/time.ts';
import type { NoteOf } from '../../notes/notes.ts';
import type { ReplicaNote } from '../../notes/notes-replicas.ts';
import { formatLsnRange } from '../format.ts';
import {
  type NarrationContext,
  type NoteDescription,
  type NoteNarrators,
  singleLsnRange,
} from '../narration-line.ts';
import { PUBLISHED_RULES } from '../rules.ts';
import { sessionDisplayName, txnDisplayName } from './sql.ts';

export const REPLICA_NARRATORS: NoteNarrators<ReplicaNote['type']> = {
  'stream-sent': describeStreamSent,
  'stream-received': ({ replica, records, last, vdl }, { nameOf }) => ({
    glyph: 'stream',
    sentence:
      last === null
        ? `${nameOf(replica)} learns that the VDL is now ${vdl}`
        : `${nameOf(replica)} receives ${formatCount(records, 'redo record')}, up to LSN ${last}`,
    why: `Its queries see only changes up to the last VDL that it received, ${vdl}.`,
    rule: last === null ? PUBLISHED_RULES.controlRecords : PUBLISHED_RULES.streamToReplicas,
    refs: { instances: [replica], lsns: last === null ? [] : [singleLsnRange(last)] },
  }),
  'replica-applied': ({ replica, lsn, page }, { nameOf }) => ({
    glyph: 'stream',
    sentence: `${nameOf(replica)} applies LSN ${lsn} to cached page ${page}`,
    why: `Page ${page} is in its buffer cache, and LSN ${lsn} is durable.`,
    rule: PUBLISHED_RULES.replicaApplies,
  }),
  'replica-skipped': ({ replica, lsn, page }, { nameOf }) => ({
    glyph: 'stream',
    sentence: `${nameOf(replica)} skips LSN ${lsn}: page ${page} is not in its cache`,
    why: 'Storage has the record too, and will apply it when the page is read.',
    rule: PUBLISHED_RULES.replicaApplies,
  }),
  'stream-resumed': ({ replica, parts, records }, { nameOf }) => ({
    glyph: 'heal',
    sentence: `${nameOf(replica)} catches up on ${formatCount(records, 'missed redo record')}`,
    why: `The writer resent ${formatCount(parts, 'lost message')} of the redo stream, so the replica keeps its buffer cache.`,
    rule: PUBLISHED_RULES.streamResumes,
  }),
  'cache-kept': ({ replica, pages, dropped }, { nameOf }) => ({
    glyph: 'heal',
    sentence: `${nameOf(replica)} reattaches to the writer, with ${formatCount(pages, 'page')} still in its cache`,
    why:
      dropped === 0
        ? 'The writer sent the redo records that these pages had missed.'
        : `The writer sent the redo records that these pages had missed. The replica evicted ${formatCount(dropped, 'other page')}.`,
    rule: PUBLISHED_RULES.readAvailability,
  }),
  'fallen-behind': ({ replica, lagUs, limitUs }, { nameOf }) => ({
    glyph: 'fail',
    sentence: `${nameOf(replica)} restarts because it is ${formatDuration(lagUs)} behind the writer`,
    why: `The writer keeps only ${formatDuration(limitUs)} of the redo stream. The replica will read changed pages from the volume.`,
    rule: PUBLISHED_RULES.fallsBehind,
  }),
  'ddl-disconnect': ({ replica, session, ddl, table }, { nameOf }) => ({
    glyph: 'fail',
    sentence: `${nameOf(replica)} applies ${ddl} ${table} and disconnects ${sessionDisplayName(session)}`,
    why: 'The session was using the table. DDL on the writer does not wait for readers on a replica.',
    rule: PUBLISHED_RULES.ddlInterruptsReplicas,
  }),
  'commit-noticed': ({ replica, txn, lsn }, { nameOf }) => ({
    glyph: 'stream',
    sentence: `${nameOf(replica)} learns that ${txnDisplayName(txn)} committed at LSN ${lsn}`,
    why: `The VDL has reached its commit record, so read views at LSN ${lsn} or later see its changes.`,
    rule: PUBLISHED_RULES.controlRecords,
  }),
  'read-targets': ({ replicas }) => ({
    glyph: 'stream',
    sentence: `The workload now sends its reads to ${describeReadTargets(replicas)}`,
    why: 'Its driver chooses among the open replicas, and uses the writer if there is none.',
    rule: PUBLISHED_RULES.driverRoutesReads,
    refs: { instances: replicas },
  }),
  'read-failed': ({ instance }, { nameOf }) => ({
    glyph: 'fail',
    sentence: `A read fails at ${nameOf(instance)}`,
    why: 'The instance refused it, dropped the connection or did not respond in time.',
    rule: PUBLISHED_RULES.driverRoutesReads,
  }),
  'read-retried': ({ from, to }, { nameOf }) => ({
    glyph: 'heal',
    sentence: `The workload sends the read that failed at ${from} to ${nameOf(to)}`,
    why: 'Every instance reads the same volume, so any of them can answer.',
    rule: PUBLISHED_RULES.driverRoutesReads,
    refs: { instances: [from, to] },
  }),
  'read-view': ({ replica, from, to, lagUs }, { nameOf }) => ({
    glyph: 'stream',
    sentence: `${nameOf(replica)} advances its read view to LSN ${to}, ${formatDuration(lagUs)} behind the writer`,
    why: `It has processed every redo record up to LSN ${to} (previously ${from}). Replica lag is never zero.`,
    rule: PUBLISHED_RULES.replicaReadView,
    refs: { instances: [replica], lsns: [singleLsnRange(to)] },
  }),
};

const describeReadTargets = (replicas: readonly string[]): string =>
  replicas.length > 3
    ? formatCount(replicas.length, 'replica')
    : formatList(replicas) || 'the writer';

function describeStreamSent(
  { replicas, records, first, last, vdl }: NoteOf<'stream-sent'>,
  { reporter, nameOf }: NarrationContext,
): NoteDescription {
  const lsns = first === null || last === null ? [] : [{ first, last }];
  const replicaCount = formatCount(replicas, 'replica');
  return {
    glyph: 'stream',
    sentence: lsns[0]
      ? `${nameOf(reporter)} streams ${formatLsnRange(lsns[0].first, lsns[0].last)} to ${replicaCount}`
      : `${nameOf(reporter)} sends the new VDL, ${vdl}, to ${replicaCount}`,
    why: `The message carries ${formatCount(records, 'redo record')} and the VDL, ${vdl}. Commits never wait for a replica.`,
    rule: lsns.length === 0 ? PUBLISHED_RULES.controlRecords : PUBLISHED_RULES.streamToReplicas,
    refs: { instances: [reporter], lsns },
  };
}
