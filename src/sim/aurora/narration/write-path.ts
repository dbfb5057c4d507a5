import { formatCount, plural } from '../../../text/format.ts';
import type { Lsn } from '../../database/ids.ts';
import type { NoteOf } from '../notes/notes.ts';
import type { WritePathNote } from '../notes/notes-write-path.ts';
import type { LogRecord } from '../volume/record.ts';
import { RULES } from './rules.ts';
import { sessionName, txnName } from './sql.ts';
import { type NoteDescription, only, type Setting, type Tellers } from './told.ts';
import { groupOf, lsnRange, pg, span, withText } from './words.ts';

/** The write path at the writer, from records to the answered commit. */
export const WRITE_PATH: Tellers<WritePathNote['type']> = {
  'mtr-closed': miniTransaction,
  'allocation-stalled': ({ wanted, limit }, { nameOf, at }) => ({
    glyph: 'wait',
    sentence: `${nameOf(at)} stalls: LSN ${wanted} would exceed the allocation limit, ${limit}`,
    why: `Storage is behind. The writer cannot allocate an LSN above ${limit} until the VDL advances.`,
    rule: RULES.allocationLimit,
    refs: { lsns: [only(wanted)], instances: [at] },
  }),
  'allocation-resumed': ({ limit }, { nameOf, at }) => ({
    glyph: 'heal',
    sentence: `${nameOf(at)} resumes: the LSN allocation limit is now ${limit}`,
    why: 'The VDL has advanced, which raises the limit.',
    rule: RULES.allocationLimit,
    refs: { instances: [at] },
  }),
  'batch-sent': ({ group, first, last, count: records, bytes }, { nameOf, at }) => ({
    glyph: 'redo',
    sentence: `${nameOf(at)} sends ${lsnRange(first, last)} to the segments of ${pg(group)}`,
    why: `The batch has ${formatCount(records, 'redo record')} (${formatCount(bytes, 'byte')}), and goes only to this protection group.`,
    rule: records === 1 ? RULES.onlyLog : RULES.boxcar,
    refs: { groups: [group], lsns: [{ first, last }], instances: [at] },
  }),
  acked,
  pgcl: ({ group, from, to }, { at }) => ({
    glyph: 'durable',
    sentence: `${pg(group)} is complete up to LSN ${to} (PGCL)`,
    why: `A write quorum of its segments has every record up to LSN ${to} (previously ${from}).`,
    rule: RULES.groupDurable,
    refs: { groups: [group], lsns: [only(to)], instances: [at] },
  }),
  vcl: ({ from, to }, { at }) => ({
    glyph: 'durable',
    sentence: `Volume is complete up to LSN ${to} (VCL)`,
    why: `In every protection group, each record up to LSN ${to} has reached a write quorum. The previous VCL was ${from}.`,
    rule: RULES.volumeComplete,
    refs: { lsns: [only(to)], instances: [at] },
  }),
  vdl: ({ from, to }, { at }) => ({
    glyph: 'durable',
    sentence: `Volume is durable up to LSN ${to} (VDL)`,
    why: `LSN ${to} ends a mini-transaction, and the volume is complete up to there. The previous VDL was ${from}.`,
    rule: RULES.volumeDurable,
    refs: { lsns: [only(to)], instances: [at] },
  }),
  'commit-queued': ({ txn, lsn, session }, { at }) => ({
    glyph: 'wait',
    sentence: `${sessionName(session)} waits to commit ${txnName(txn)} until LSN ${lsn} is durable`,
    why: `Its commit record has LSN ${lsn}. Meanwhile, the worker thread is free for other work.`,
    rule: RULES.commit,
    refs: { txns: [txn], lsns: [only(lsn)], instances: [at] },
  }),
  'commit-returned': ({ txn, lsn, session, waitedUs }, { nameOf, at }) => ({
    glyph: 'commit',
    sentence: `${nameOf(at)} acknowledges the commit of ${txnName(txn)} after ${span(waitedUs)}`,
    why: `The VDL has reached its commit record, LSN ${lsn}, so the writer replies to ${sessionName(session)}.`,
    rule: RULES.commit,
    refs: { txns: [txn], lsns: [only(lsn)], instances: [at] },
  }),
  purged: ({ group, page, records }, { nameOf, at }) => ({
    glyph: 'collect',
    sentence: `${nameOf(at)} purges ${formatCount(records, 'old row version')} from undo page ${page} in ${pg(group)}`,
    why: 'No read view on any instance still needs these row versions.',
    rule: RULES.purge,
    refs: { groups: [group], pages: [page], instances: [at] },
  }),
  'pages-freed': ({ pages }, { nameOf, at }) => ({
    glyph: 'collect',
    sentence: `${nameOf(at)} frees ${formatCount(pages.length, 'page')} of a dropped table`,
    why: 'No read view on any instance still needs those rows, so other tables can reuse the pages.',
    rule: RULES.purge,
    refs: { pages, instances: [at] },
  }),
};

function miniTransaction(
  { txn, records }: NoteOf<'mtr-closed'>,
  { groupOf: of, at, nameOf }: Setting,
): NoteDescription {
  const pages = [...new Set(records.map(({ page }) => page))];
  const groups = [...new Set(pages.map(of))];
  const { first, last } = ends(records);
  const refs = { txns: [txn], pages, groups, lsns: [{ first, last }], instances: [at] };
  const [change] = records.flatMap((record) => schemaChange(record, nameOf(at)) ?? []);
  if (change) return { glyph: 'redo', ...change, rule: RULES.schemaVersions, refs };
  if (records.length > 0 && records.every(({ kind }) => kind === 'clr'))
    return {
      glyph: 'undo',
      sentence: `${nameOf(at)} undoes ${txnName(txn)}: ${lsnRange(first, last)}, ${whereOf(pages, groups)}`,
      why: `A rollback erases nothing: it writes the old values back with ${formatCount(records.length, 'compensation record')}.`,
      rule: RULES.undoBehind,
      refs,
    };
  return {
    glyph: 'redo',
    sentence: `${nameOf(at)} logs a mini-transaction: ${lsnRange(first, last)}, ${whereOf(pages, groups)}`,
    why: `It has ${formatCount(records.length, 'redo record')} of ${txnName(txn)}, ending at LSN ${last}, and is applied atomically.`,
    rule: RULES.miniTransaction,
    refs,
  };
}

function schemaChange(
  { lsn, page, delta }: LogRecord,
  writer: string,
): Pick<NoteDescription, 'sentence' | 'why'> | null {
  if (delta.kind === 'add-columns')
    return {
      sentence: withText(
        `${writer} logs one record, LSN ${lsn}, to add ${formatCount(delta.columns.length, 'column')} to table `,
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

function whereOf(pages: readonly number[], groups: readonly number[]): string {
  const what = pages.length === 1 ? `page ${pages[0]}` : formatCount(pages.length, 'page');
  return `${what} in ${groups.length === 1 ? pg(groups[0] ?? 0) : formatCount(groups.length, 'PG')}`;
}

const ends = (records: readonly LogRecord[]): { readonly first: Lsn; readonly last: Lsn } => ({
  first: records[0]?.lsn ?? 0,
  last: records[records.length - 1]?.lsn ?? 0,
});

/**
 * The acknowledgement that completes the quorum is told apart from those before and after it. It is
 * the one in whose event the group's durable point passes the record.
 */
function acked(note: NoteOf<'acked'>, { notes, at }: Setting): NoteDescription {
  const { segment, host, lsn, scl, copies, members, needed } = note;
  const group = groupOf(segment);
  const decides = notes.some((each) => isPgcl(each) && each.group === group && each.to >= lsn);
  return {
    glyph: 'ack',
    sentence: `${host} acks LSN ${lsn}${stateOf(note, decides)}`,
    why:
      scl < lsn
        ? `Its segment of ${pg(group)} has a gap after LSN ${scl}, so this ack does not yet count toward the write quorum.`
        : `${copies} of ${members} segments of ${pg(group)} ${plural(copies, 'has', 'have')} every record up to LSN ${lsn}. The write quorum is ${needed}.`,
    rule: RULES.groupDurable,
    refs: { segments: [segment], hosts: [host], lsns: [only(lsn)], instances: [at] },
    minor: !decides,
  };
}

const isPgcl = (note: { readonly type: string }): note is NoteOf<'pgcl'> => note.type === 'pgcl';

function stateOf({ lsn, scl, copies, members, needed }: NoteOf<'acked'>, decides: boolean): string {
  if (scl < lsn) return `, but its SCL is only ${scl}`;
  const tally = `: ${copies} of ${members}`;
  if (decides) return `${tally}, write quorum reached`;
  return copies >= needed ? `${tally}, quorum already reached` : tally;
}
