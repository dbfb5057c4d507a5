/** Finds the records that end a mini-transaction, which are the consistency point LSNs (CPLs). */
import { isHeader } from './header.ts';
import { type Line, trailingComment } from './lines.ts';
import { readLsnLists } from './lsn-lists.ts';
import { describeMarks, keyOf, type Meanings, readEndMarks } from './marks.ts';
import { quote, TableError } from './problem.ts';
import { givesContext } from './titles.ts';
import { type Cell, isEndWord, isMark, markOf, readLsn } from './values.ts';
import type { WrittenRecord } from './written-table.ts';

const TERM =
  '(?:cpls?|consistency points?(?: lsns?)?|(?:(?:mtr|mini-transaction)s? )?ends?)(?: \\(\\w+\\))?';
const LIST = '(none|\\d(?:[\\d\\s,;|&"]|and|lsn)*)';
const CPL_LINES = [
  `^\\W*(?:the )?${TERM}(?: are| is)?(?: at)?[\\s:=,;|"[{]+(?:lsns? )?${LIST}[.)\\]}]*[\\s,;|"]*$`,
  `^\\W*(?:lsns? |records? )?${LIST} (?:are|is) (?:the |an? )?${TERM}\\W*$`,
].map((source) => new RegExp(source, 'i'));

/** Removes lines such as “CPLs: 502, 504”, and returns their lists. */
export function extractCpls(all: readonly Line[]): {
  lines: readonly Line[];
  cpls: readonly Cell[];
} {
  // If `end` is a table's first column, its rows can start with “CPL” too.
  const isColumn = all.some(
    (line) => /^\W*(cpl|end)\b.*\b(lsn|record)\b/i.test(line.text) && isHeader(line),
  );
  const cpls = all.flatMap(({ number, text }) => {
    if (isColumn && !/[:=]/.test(text)) return [];
    const list = CPL_LINES.map((pattern) => pattern.exec(text)?.[1]).find(Boolean);
    // In a table with a row per node, `end 0 1 0 1` is a row of marks.
    const isMarks = list?.match(/\d+/g)?.every(isMark) && !/: (0, )?\d\s*$/.test(text);
    return list && !isMarks ? [{ line: number, text: list }] : [];
  });
  return { cpls, lines: all.filter(({ number }) => !cpls.some(({ line }) => line === number)) };
}

interface Ends {
  /** One for each record. */
  readonly isEnd: readonly boolean[];
  readonly notice: string | null;
}

function readCplLines(records: readonly WrittenRecord[], cpls: readonly Cell[]): Ends {
  const lsns = records.map(({ lsn }) => readLsn(lsn));
  const lists = readLsnLists(cpls);
  for (const [index, { line }] of cpls.entries()) {
    const unknown = lists[index]?.find((lsn) => !lsns.includes(lsn));
    if (unknown !== undefined)
      throw new TableError(
        line,
        `The CPL ${unknown} is not in the table. Add it there, or remove it.`,
      );
  }
  return {
    isEnd: lsns.map((lsn) => lists.flat().includes(lsn)),
    notice: 'The listed CPLs end the mini-transactions.',
  };
}

function readEndCells(cells: readonly Cell[], nodeMarks: Meanings): Ends {
  const meanings = readEndMarks(cells, nodeMarks);
  const isEnd = cells.map((cell) => {
    const meaning = isEndWord(cell.text) || meanings.get(keyOf(cell));
    if (meaning !== undefined) return meaning;
    throw new TableError(
      cell.line,
      `The cell for end is ${quote(cell.text)}. Write yes if the record ends a mini-transaction, or nothing.`,
    );
  });
  const marks = [...meanings.keys()].filter((mark) => mark !== '');
  const isPlain = (mark: string) => ['yes', 'check', 'no'].includes(markOf(mark) ?? '');
  if (marks.length < 2 || marks.every(isPlain)) return { isEnd, notice: null };
  return { isEnd, notice: `For ends, ${describeMarks(cells, meanings, ['yes', 'no'])}.` };
}

function readMtrCells(cells: readonly Cell[]): Ends {
  const names = cells.map(keyOf);
  const areMarks = names.every(isMark);
  const unclear = cells.find(({ text }) => areMarks || text === '');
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
  return {
    isEnd: names.map((name, index) => name !== names[index + 1]),
    notice: 'Each mini-transaction ends at its last record in the table.',
  };
}

const MENTIONS_ENDS = /\b(cpls?|consistency points?|mtrs?|mini-transactions?)\b[^?]*$/i;
const ADD_CPLS = 'list the ends in a line that starts with “CPLs:”.';

/** Throws if skipped input seems to say that only some records are ends, which changes the VDL. */
function refuseUnreadEnds(records: readonly WrittenRecord[], { skipped, rows }: EndSources): void {
  const transactions = records.flatMap(({ transaction }) => (transaction?.text ? transaction : []));
  const shared = transactions.find(({ text }, index) => text === transactions[index - 1]?.text);
  if (shared)
    throw new TableError(
      shared.line,
      `It is unclear whether the transaction ${quote(shared.text)} is one mini-transaction or several. If each is one, rename the column “MTR”. Otherwise, ${ADD_CPLS}`,
    );
  const namesRecord = ({ text }: Line) =>
    records.some(({ lsn }) => text.split(/\W+/).includes(`${readLsn(lsn)}`));
  // This matches “Commits: 502, 504”, and a mistyped “CLPs: 502”.
  const isUnknownList = (text: string): boolean => {
    const label = /^([\p{L} ]+)[:=][\d\s,;]+$/u.exec(text)?.[1];
    return !!label && !givesContext(label) && skipped.some((line) => line.text === text);
  };
  const remark = [
    ...records.flatMap(({ note }) => note ?? []),
    ...rows.map((row) => ({ line: row.number, text: trailingComment(row).replace(/^\W+/, '') })),
    ...skipped.filter(namesRecord).map(({ number, text }) => ({ line: number, text })),
  ].find(({ text }) => isEndWord(text) || MENTIONS_ENDS.test(text) || isUnknownList(text));
  if (remark)
    throw new TableError(
      remark.line,
      `${quote(remark.text.trim())} may say where a mini-transaction ends. Remove it, or ${ADD_CPLS}`,
    );
}

export interface EndSources {
  readonly cpls: readonly Cell[];
  /** The lines that were read as a table, and those that were not. */
  readonly rows: readonly Line[];
  readonly skipped: readonly Line[];
}

/** Returns null if no table has the field, and throws if only some do. */
function cellsOf(records: readonly WrittenRecord[], field: 'end' | 'mtr'): readonly Cell[] | null {
  const cells = records.flatMap((record) => record[field] ?? []);
  if (cells.length === 0) return null;
  const lacking = records.find((record) => !record[field]);
  if (!lacking) return cells;
  throw new TableError(lacking.lsn.line, `Another table has “${field}”, so this one needs it too.`);
}

/** `records` must be in the order of their LSNs. */
export function readEnds(
  records: readonly WrittenRecord[],
  sources: EndSources,
  nodeMarks: Meanings,
): Ends {
  const [endCells, mtrCells] = [cellsOf(records, 'end'), cellsOf(records, 'mtr')];
  const marked = endCells && readEndCells(endCells, nodeMarks);
  const listed = sources.cpls.length > 0 ? readCplLines(records, sources.cpls) : null;
  const named = mtrCells && readMtrCells(mtrCells);
  const [ends, ...others] = [marked, listed, named].filter((each) => each !== null);
  if (!ends) {
    refuseUnreadEnds(records, sources);
    return { isEnd: records.map(() => true), notice: 'Every record ends a mini-transaction.' };
  }
  const disputed = records.find((_, i) => others.some(({ isEnd }) => isEnd[i] !== ends.isEnd[i]));
  if (disputed)
    throw new TableError(
      disputed.lsn.line,
      `The ends of mini-transactions are given twice, and differ at ${readLsn(disputed.lsn)}.`,
    );
  return ends.isEnd.includes(true)
    ? ends
    : { ...ends, notice: 'No record ends a mini-transaction.' };
}
