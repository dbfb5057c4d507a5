/** Turns a table's cells into a log. */
import { formatNumber } from '../../../text/format.ts';
import { type EditedLog, MAX_RECORDS, NODES, type NodeName } from '../edited-log.ts';
import { type EndSources, readEnds } from './ends.ts';
import { readGroups } from './groups.ts';
import { describeMarks, keyOf, type Meanings, readNodeMarks } from './marks.ts';
import { quote, TableError } from './problem.ts';
import { type Cell, parseCopies, readLsn } from './values.ts';
import type { WrittenRecord } from './written-table.ts';

export const SORTED = 'Sorted by LSN.';

const COPIES_NOTICE =
  'The table does not say which nodes hold the copies, so they are placed on the first nodes. Another placement can change the SCLs, whether counting SCLs agrees with counting copies, and what recovery keeps.';

/** What the text around the cells says about them. */
interface Context extends EndSources {
  readonly legend: Meanings;
  readonly emptyGroups: readonly Cell[];
}

interface ReadLog {
  readonly log: EditedLog;
  /** Says what each mark means. It is empty if there are none. */
  readonly marks: string;
  readonly notices: readonly (string | null)[];
}

export function readLog(
  written: readonly WrittenRecord[],
  context: Context,
  isSwapped: boolean,
): ReadLog {
  const sorted = sortByLsn(written);
  const numbers = readGroups(sorted, context.emptyGroups);
  const groupNumbers = [...new Set(numbers)].sort((a, b) => a - b);
  const cells = written.flatMap((record) => NODES.flatMap((node) => record[node] ?? []));
  const unswapped = readNodeMarks(cells, context.legend);
  const meanings = new Map([...unswapped].map(([mark, isHeld]) => [mark, isHeld !== isSwapped]));
  const holders = sorted.map((record) => readHolders(record, meanings));
  const ends = readEnds(sorted, context, unswapped);
  const records = sorted.map(({ lsn }, index) => ({
    lsn: readLsn(lsn),
    group: groupNumbers.indexOf(numbers[index] ?? 0),
    holders: holders[index] ?? [],
    isEnd: ends.isEnd[index] ?? true,
  }));
  const notices = [
    // A mistyped LSN moves its record, so the user should know.
    sorted.every((record, index) => record === written[index]) ? null : SORTED,
    ends.notice,
    written.every(({ A1 }) => A1) ? null : COPIES_NOTICE,
  ];
  const marks = describeMarks(cells, meanings, ['held', 'missing']);
  return { log: { records, groupNumbers }, marks, notices };
}

function sortByLsn(records: readonly WrittenRecord[]): readonly WrittenRecord[] {
  const lineOf = new Map<number, number>();
  for (const { lsn: cell } of records) {
    if (lineOf.size === MAX_RECORDS)
      throw new TableError(
        cell.line,
        `A log can have at most ${MAX_RECORDS} records, and this table has ${formatNumber(records.length)}.`,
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

function readHolders(record: WrittenRecord, meanings: Meanings): readonly NodeName[] {
  const holders = NODES.filter((node) => {
    const cell = record[node];
    if (!cell || meanings.has(keyOf(cell))) return cell && meanings.get(keyOf(cell));
    throw new TableError(
      cell.line,
      `The cell for ${node} is ${quote(cell.text)}. Write x if the node holds the record, or a dot if not.`,
    );
  });
  if (!record.copies) return holders;
  const { line, text } = record.copies;
  const copies = parseCopies(text);
  if (copies === undefined) {
    const found = text === '' ? 'is missing' : `is ${quote(text)}`;
    throw new TableError(line, `The number of copies ${found}. Write a number from 0 to 6.`);
  }
  if (!record.A1) return NODES.slice(0, copies);
  if (copies === holders.length) return holders;
  throw new TableError(
    line,
    `The number of copies is ${copies}, but the cells show ${holders.length}.`,
  );
}
