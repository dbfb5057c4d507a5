import { formatCount, plural } from '../../../../text/format.ts';
import { formatDuration } from '../../../../text/time.ts';
import type { Lsn } from '../../../database/ids.ts';
import type { NoteOf } from '../../notes/notes.ts';
import type { WritePathNote } from '../../notes/notes-write-path.ts';
import type { LogRecord } from '../../volume/record.ts';
import { appendTruncated, formatLsnRange, groupLabel, groupOfSegment } from '../format.ts';
import {
  type NarrationContext,
  type NoteDescription,
  type NoteNarrators,
  singleLsnRange,
} from '../narration-line.ts';
import { PUBLISHED_RULES } from '../rules.ts';
import { sessionDisplayName, txnDisplayName } from './sql.ts';

/**
 * Narrators for the writer's write path, from generating redo records to acknowledging the commit.
 */
export const WRITE_PATH_NARRATORS: NoteNarrators<WritePathNote['type']> = {
  'mtr-closed': describeMiniTransaction,
  'allocation-stalled': ({ wanted, limit }, { nameOf, reporter }) => ({
    glyph: 'wait',
    sentence: `${nameOf(reporter)} stalls: LSN ${wanted} would exceed the allocation limit, ${limit}`,
    why: `Storage is behind. The writer cannot allocate an LSN above ${limit} until the VDL advances.`,
    rule: PUBLISHED_RULES.allocationLimit,
    refs: { lsns: [singleLsnRange(wanted)], instances: [reporter] },
  }),
  'allocation-resumed': ({ limit }, { nameOf, reporter }) => ({
    glyph: 'heal',
    sentence: `${nameOf(reporter)} resumes: the LSN allocation limit is now ${limit}`,
    why: 'The VDL has advanced, which raises the limit.',
    rule: PUBLISHED_RULES.allocationLimit,
    refs: { instances: [reporter] },
  }),
  'batch-sent': ({ group, first, last, count: records, bytes }, { nameOf, reporter }) => ({
    glyph: 'redo',
    sentence: `${nameOf(reporter)} sends ${formatLsnRange(first, last)} to the copies of ${groupLabel(group)}`,
    why: `The batch has ${formatCount(records, 'redo record')} (${formatCount(bytes, 'byte')}), and goes only to this protection group.`,
    rule: records === 1 ? PUBLISHED_RULES.redoOnly : PUBLISHED_RULES.boxcar,
    refs: { groups: [group], lsns: [{ first, last }], instances: [reporter] },
  }),
  acked: describeAck,
  pgcl: ({ group, from, to }, { reporter }) => ({
    glyph: 'durable',
    sentence: `Group ${group} is complete up to LSN ${to} (PGCL)`,
    why: `A write quorum of its copies has every record up to LSN ${to} (previously ${from}).`,
    rule: PUBLISHED_RULES.groupDurable,
    refs: { groups: [group], lsns: [singleLsnRange(to)], instances: [reporter] },
  }),
  vcl: ({ from, to }, { reporter }) => ({
    glyph: 'durable',
    sentence: `Volume is complete up to LSN ${to} (VCL)`,
    why: `In every protection group, each record up to LSN ${to} has reached a write quorum. The previous VCL was ${from}.`,
    rule: PUBLISHED_RULES.volumeComplete,
    refs: { lsns: [singleLsnRange(to)], instances: [reporter] },
  }),
  vdl: ({ from, to }, { reporter }) => ({
    glyph: 'durable',
    sentence: `Volume is durable up to LSN ${to} (VDL)`,
    why: `LSN ${to} ends a mini-transaction, and the volume is complete up to there. The previous VDL was ${from}.`,
    rule: PUBLISHED_RULES.volumeDurable,
    refs: { lsns: [singleLsnRange(to)], instances: [reporter] },
  }),
  'commit-queued': ({ txn, lsn, session }, { reporter }) => ({
    glyph: 'wait',
    sentence: `${sessionDisplayName(session)} waits to commit ${txnDisplayName(txn)} until LSN ${lsn} is durable`,
    why: `Its commit record has LSN ${lsn}. Meanwhile, the worker thread is free for other work.`,
    rule: PUBLISHED_RULES.commit,
    refs: { txns: [txn], lsns: [singleLsnRange(lsn)], instances: [reporter] },
  }),
  'commit-returned': ({ txn, lsn, session, waitedUs }, { nameOf, reporter }) => ({
    glyph: 'commit',
    sentence: `${nameOf(reporter)} acknowledges the commit of ${txnDisplayName(txn)} after ${formatDuration(waitedUs)} in the commit queue`,
    why: `The VDL has reached its commit record, LSN ${lsn}, so the writer replies to ${sessionDisplayName(session)}.`,
    rule: PUBLISHED_RULES.commit,
    refs: { txns: [txn], lsns: [singleLsnRange(lsn)], instances: [reporter] },
  }),
  purged: ({ group, page, records }, { nameOf, reporter }) => ({
    glyph: 'collect',
    sentence: `${nameOf(reporter)} purges ${formatCount(records, 'old row version')} from undo page ${page} in ${groupLabel(group)}`,
    why: 'No read view on any instance still needs these row versions.',
    rule: PUBLISHED_RULES.purge,
    refs: { groups: [group], pages: [page], instances: [reporter] },
  }),
  'pages-freed': ({ pages }, { nameOf, reporter }) => ({
    glyph: 'collect',
    sentence: `${nameOf(reporter)} frees ${formatCount(pages.length, 'page')} of a dropped table`,
    why: 'No read view on any instance still needs those rows, so other tables can reuse the pages.',
    rule: PUBLISHED_RULES.purge,
    refs: { pages, instances: [reporter] },
  }),
};

function describeMiniTransaction(
  { txn, records }: NoteOf<'mtr-closed'>,
  { groupOf, reporter, nameOf }: NarrationContext,
): NoteDescription {
  const pages = [...new Set(records.map(({ page }) => page))];
  const groups = [...new Set(pages.map(groupOf))];
  const { first, last } = lsnBounds(records);
  const refs = { txns: [txn], pages, groups, lsns: [{ first, last }], instances: [reporter] };
  const [change] = records.flatMap(
    (record) => describeSchemaChange(record, nameOf(reporter)) ?? [],
  );
  if (change) return { glyph: 'redo', ...change, rule: PUBLISHED_RULES.schemaVersions, refs };
  if (records.length > 0 && records.every(({ kind }) => kind === 'clr'))
    return {
      glyph: 'undo',
      sentence: `${nameOf(reporter)} undoes ${txnDisplayName(txn)}: ${formatLsnRange(first, last)}, ${describePageLocation(pages, groups)}`,
      why: `A rollback erases nothing: it writes the old values back with ${formatCount(records.length, 'compensation record')}.`,
      rule: PUBLISHED_RULES.onlineUndo,
      refs,
    };
  return {
    glyph: 'redo',
    sentence: `${nameOf(reporter)} logs a mini-transaction: ${formatLsnRange(first, last)}, ${describePageLocation(pages, groups)}`,
    why: `It has ${formatCount(records.length, 'redo record')} of ${txnDisplayName(txn)}, ending at LSN ${last}, and is applied atomically.`,
    rule: PUBLISHED_RULES.miniTransaction,
    refs,
  };
}

function describeSchemaChange(
  { lsn, page, delta }: LogRecord,
  writer: string,
): Pick<NoteDescription, 'sentence' | 'why'> | null {
  if (delta.kind === 'add-columns')
    return {
      sentence: appendTruncated(
        `${writer} logs one record, LSN ${lsn}, to ${delta.constraints ? 'alter' : `add ${formatCount(delta.columns.length, 'column')} to`} table `,
        delta.name,
      ),
      why: `Only the catalog changes, to schema version ${delta.schema.version}. No rows are rewritten.`,
    };
  if (delta.kind !== 'upgrade-leaf') return null;
  return {
    sentence: `${writer} writes a row and upgrades page ${page} to schema version ${delta.schema.version}`,
    why: `This is the first write to the page since ALTER TABLE. LSN ${lsn} adds the new columns to all its rows.`,
  };
}

function describePageLocation(pages: readonly number[], groups: readonly number[]): string {
  const pagesLabel = pages.length === 1 ? `page ${pages[0]}` : formatCount(pages.length, 'page');
  return `${pagesLabel} in ${groups.length === 1 ? groupLabel(groups[0] ?? 0) : formatCount(groups.length, 'group')}`;
}

const lsnBounds = (records: readonly LogRecord[]): { readonly first: Lsn; readonly last: Lsn } => ({
  first: records[0]?.lsn ?? 0,
  last: records[records.length - 1]?.lsn ?? 0,
});

/**
 * Describes an ack, and marks the one that completes the write quorum. An ack completes the quorum
 * if the group's PGCL reaches its LSN in the same event.
 */
function describeAck(
  note: NoteOf<'acked'>,
  { notes, reporter }: NarrationContext,
): NoteDescription {
  const { segment, host, lsn, scl, copies, members, needed } = note;
  const group = groupOfSegment(segment);
  const completesQuorum = notes.some(
    (each) => isPgcl(each) && each.group === group && each.to >= lsn,
  );
  return {
    glyph: 'ack',
    sentence: `${host} acks LSN ${lsn}${describeQuorumProgress(note, completesQuorum)}`,
    why:
      scl < lsn
        ? `Its copy of ${groupLabel(group)} has a gap after LSN ${scl}, so this ack does not yet count toward the write quorum.`
        : `${copies} of ${members} copies of ${groupLabel(group)} ${plural(copies, 'has', 'have')} every record up to LSN ${lsn}. The write quorum is ${needed}.`,
    rule: PUBLISHED_RULES.groupDurable,
    refs: {
      segments: [segment],
      hosts: [host],
      lsns: [singleLsnRange(lsn)],
      instances: [reporter],
    },
    minor: !completesQuorum,
  };
}

const isPgcl = (note: { readonly type: string }): note is NoteOf<'pgcl'> => note.type === 'pgcl';

function describeQuorumProgress(
  { lsn, scl, copies, members, needed }: NoteOf<'acked'>,
  completesQuorum: boolean,
): string {
  if (scl < lsn) return `, but its SCL is only ${scl}`;
  const tally = `: ${copies} of ${members}`;
  if (completesQuorum) return `${tally}, write quorum reached`;
  return copies >= needed ? `${tally}, quorum already reached` : tally;
}
