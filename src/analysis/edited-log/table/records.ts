import { formatList } from '../../../text/format.ts';
import { type EditedLog, MAX_GROUPS, MAX_RECORDS, NODES, type NodeName } from '../edited-log.ts';
import type { WrittenRecord } from './grid.ts';
import type { Cell } from './lines.ts';
import {
  describeMarks,
  isMark,
  keyOf,
  type Meanings,
  readEndMarks,
  readNodeMarks,
} from './marks.ts';
import { quote, TableError } from './problem.ts';
import type { Parts } from './scan.ts';
import { parseWhole, readGroup, readLsn, readLsns } from './values.ts';

/** The number of the only protection group of a table that names none. */
export const DEFAULT_GROUP_NUMBER = 0;

const COPIES_NOTICE =
  'The table does not say which nodes hold the copies, so they are placed on the first nodes. Another placement can change the SCLs, whether counting SCLs agrees with counting copies, and what recovery keeps.';

export const marksOf = (records: readonly WrittenRecord[]): readonly Cell[] =>
  records.flatMap((record) => NODES.flatMap((node) => record[node] ?? []));

/** `marks` says what each mark means. It is empty if there are none. */
export function readLog(
  written: readonly WrittenRecord[],
  { legend, cpls, emptyGroups }: Parts,
  isSwapped: boolean,
): { readonly log: EditedLog; readonly marks: string; readonly notices: readonly string[] } {
  const sorted = sortByLsn(written);
  const numbers = readGroups(sorted, emptyGroups);
  const groupNumbers = [...new Set(numbers)].sort((a, b) => a - b);
  const cells = marksOf(written);
  const meanings = readNodeMarks(cells, legend);
  const isHeld = (cell: Cell): boolean => meanings.get(keyOf(cell)) !== isSwapped;
  const [ends, endsNotice] = readEnds(sorted, cpls, meanings);
  const records = sorted.map((record, index) => ({
    lsn: readLsn(record.lsn),
    group: groupNumbers.indexOf(numbers[index] ?? 0),
    holders: record.holders ?? readHolders(record, isHeld),
    isEnd: ends[index] ?? true,
  }));
  // A mistyped LSN moves its record, so the user should know.
  const isMoved = sorted.some((record, index) => !record.holders && record !== written[index]);
  const notices = [
    isMoved ? 'Sorted by LSN.' : '',
    ends.includes(true) ? endsNotice : 'No record ends a mini-transaction.',
    written.every(({ A1, holders }) => A1 ?? holders) ? '' : COPIES_NOTICE,
  ];
  return { log: { records, groupNumbers }, marks: describeMarks(cells, isHeld), notices };
}

function sortByLsn(records: readonly WrittenRecord[]): readonly WrittenRecord[] {
  const lineOf = new Map<number, number>();
  for (const { lsn: cell } of records) {
    if (lineOf.size === MAX_RECORDS)
      throw new TableError(
        cell.line,
        `A log can have at most ${MAX_RECORDS} records, and this table has more.`,
      );
    const lsn = readLsn(cell);
    if (lineOf.has(lsn))
      throw new TableError(
        cell.line,
        `LSN ${lsn} is already on line ${lineOf.get(lsn)}. Each record has its own LSN and one group.`,
      );
    lineOf.set(lsn, cell.line);
  }
  return records.toSorted((a, b) => readLsn(a.lsn) - readLsn(b.lsn));
}

/** Returns the group number of each record, followed by those of `emptyGroups`. */
function readGroups(
  records: readonly WrittenRecord[],
  emptyGroups: readonly Cell[],
): readonly number[] {
  const text = records.some(({ group }) => group) ? '' : `${DEFAULT_GROUP_NUMBER}`;
  const seen = new Set<number>();
  return [...records.map(({ group, lsn }) => group ?? { ...lsn, text }), ...emptyGroups].map(
    (cell) => {
      const number = readGroup(cell);
      if (seen.size === MAX_GROUPS && !seen.has(number))
        throw new TableError(
          cell.line,
          `A log can have at most ${MAX_GROUPS} protection groups, and this one already has ${formatList([...seen].map(String))}.`,
        );
      seen.add(number);
      return number;
    },
  );
}

function readHolders(record: WrittenRecord, isHeld: (cell: Cell) => boolean): readonly NodeName[] {
  const holders = NODES.filter((node) => record[node] && isHeld(record[node]));
  if (!record.copies) return holders;
  const { line, text } = record.copies;
  const copies = parseWhole(text) ?? Number.POSITIVE_INFINITY;
  if (copies > NODES.length)
    throw new TableError(
      line,
      `The number of copies is ${text ? quote(text) : 'missing'}. Write a number from 0 to 6.`,
    );
  if (!record.A1) return NODES.slice(0, copies);
  if (copies === holders.length) return holders;
  throw new TableError(
    line,
    `The number of copies is ${copies}, but the cells show ${holders.length}.`,
  );
}

/** Whether each record ends a mini-transaction, and a sentence that says how that is known. */
type Ends = readonly [ends: readonly boolean[], notice: string];

function readCpls(records: readonly WrittenRecord[], cpls: readonly Cell[]): Ends {
  const lsns = records.map(({ lsn }) => readLsn(lsn));
  const listed = cpls.flatMap((cell) => {
    const list = readLsns(cell, lsns);
    const unknown = list.find((lsn) => !lsns.includes(lsn));
    if (unknown === undefined) return list;
    throw new TableError(
      cell.line,
      `The CPL ${unknown} is not among the records. Add it to its group, or remove it.`,
    );
  });
  return [lsns.map((lsn) => listed.includes(lsn)), 'The listed CPLs end the mini-transactions.'];
}

function readMtrs(cells: readonly Cell[]): Ends {
  const names = cells.map(keyOf);
  const unclear = cells.find(({ text }) => text === '' || names.every(isMark));
  if (unclear)
    throw new TableError(
      unclear.line,
      'MTR must name each record’s mini-transaction, such as M1. If it marks their ends, rename it “end”.',
    );
  const resumed = cells.find(
    (cell, i) => names.indexOf(keyOf(cell)) < i && names[i - 1] !== names[i],
  );
  if (resumed)
    throw new TableError(
      resumed.line,
      `The records of a mini-transaction are consecutive, but those of ${quote(resumed.text)} are not.`,
    );
  return [
    names.map((name, index) => name !== names[index + 1]),
    'Each mini-transaction ends at its last record in the table.',
  ];
}

/** Returns null if no table has the field, and throws if only some do. */
function cellsOf(records: readonly WrittenRecord[], field: 'end' | 'mtr'): readonly Cell[] | null {
  const cells = records.flatMap((record) => record[field] ?? []);
  const lacking = records.find((record) => !record[field]);
  if (cells.length === 0) return null;
  if (!lacking) return cells;
  throw new TableError(lacking.lsn.line, `Another table has “${field}”, so this one needs it too.`);
}

function readEnds(
  records: readonly WrittenRecord[],
  cpls: readonly Cell[],
  nodeMarks: Meanings,
): Ends {
  const [marked, named] = [cellsOf(records, 'end'), cellsOf(records, 'mtr')];
  const [ends, ...others] = [
    marked && ([readEndMarks(marked, nodeMarks), ''] as const),
    cpls.length > 0 ? readCpls(records, cpls) : null,
    named && readMtrs(named),
  ].filter((each) => each !== null);
  if (!ends) return [records.map(() => true), 'Every record ends a mini-transaction.'];
  const disputed = records.find((_, i) => others.some(([other]) => other[i] !== ends[0][i]));
  if (!disputed) return ends;
  throw new TableError(
    disputed.lsn.line,
    `The ends of mini-transactions are given twice, and differ at ${readLsn(disputed.lsn)}.`,
  );
}
