/** Reads a log that is written as a list for each node, such as “A1: 501-504, 506”. */
import { MAX_RECORDS, NODES } from '../edited-log.ts';
import { splitByHeading } from './groups.ts';
import { type Line, withoutTrailingComment } from './lines.ts';
import { readLsnLists } from './lsn-lists.ts';
import { fieldNamed, likelyNodeNames, readNodeLabels, splitLabel } from './names.ts';
import { TableError } from './problem.ts';
import { type Cell, parseGroup, parseLsn } from './values.ts';
import type { WrittenTable } from './written-table.ts';

/** `text` is the list without its label. */
interface List extends Cell {
  readonly label: string;
}

const STARTS_LIST = /^\W*((lsns?|records?)\W+)?\d/i;
const EMPTY_LIST = /^\W*(none|nothing|empty)?\W*$/i;

function toList(line: Line): readonly List[] {
  const { label, rest } = splitLabel(withoutTrailingComment(line).text);
  const text = rest.replace(/^\s*(has|holds|received|stores)\b:?/i, '');
  const isNumber = !/\p{L}/u.test(label) || (parseLsn(label) ?? parseGroup(label)) !== undefined;
  const isList = !isNumber && (STARTS_LIST.test(text) || EMPTY_LIST.test(text));
  return isList ? [{ line: line.number, label, text }] : [];
}

function findNodeLists(lines: readonly Line[]): readonly List[] {
  const lists = lines.flatMap(toList);
  const names = likelyNodeNames(lists.map(({ label }) => label));
  return lists.filter(({ label }) => names.includes(label));
}

/** Fewer lines than this are more likely to be titles, such as “Week 5”. */
const MIN_LISTS = 4;

/** Finds a line such as “LSNs: 501-508”, which can include records that no node holds. */
const findDeclared = (lines: readonly Line[]): readonly List[] =>
  lines.flatMap(toList).filter(({ label, text }) => fieldNamed(label) === 'lsn' && /\d/.test(text));

function readGroup(lines: readonly Line[]): WrittenTable {
  const [lists, declared] = [findNodeLists(lines), findDeclared(lines)];
  const nodeNames = readNodeLabels(lists.map(({ line, label }) => ({ line, text: label })));
  const known = declared.length > 0 ? readLsnLists(declared).flat() : undefined;
  const held = readLsnLists(lists, known);
  const lsns = [...new Set([...(known ?? []), ...held.flat()])].sort((a, b) => a - b);
  const lineOf = (lsn: number): number =>
    (lists.find((_, index) => held[index]?.includes(lsn)) ?? declared[0])?.line ?? 1;
  if (lsns.length > 1 && held.every(({ length }) => length === 1))
    throw new TableError(
      lists[0]?.line ?? 1,
      `One LSN could be a node’s only record or its SCL. For an SCL, write a range such as “${lsns[0]}-${lsns.at(-1)}”.`,
    );
  const records = lsns.map((lsn) => {
    const line = lineOf(lsn);
    if (known && !known.includes(lsn))
      throw new TableError(line, `${lsn} is not among the LSNs on line ${declared[0]?.line}.`);
    const cells = lists.map(({ label }, index) => [
      NODES[nodeNames.indexOf(label)],
      { line, text: held[index]?.includes(lsn) ? 'yes' : 'no' },
    ]);
    return {
      ...Object.fromEntries(cells),
      lsn: { line, text: `${lsn}` },
      heading: lines[0]?.heading,
    };
  });
  const used = lines.filter(({ number }) =>
    [...lists, ...declared].some(({ line }) => line === number),
  );
  return { layout: 'a list per node', records, nodeNames, lines: used, skippedColumns: [] };
}

/** Among mostly consecutive LSNs, one that no list has may be a lost record, which limits the VCL. */
function refuseGap(tables: readonly WrittenTable[]): void {
  const cells = tables.flatMap(({ records }) => records.map(({ lsn }) => lsn));
  const lsns = new Set(cells.map(({ text }) => Number(text)));
  const [first, last] = [Math.min(...lsns), Math.max(...lsns)];
  const afterGaps = cells.filter(({ text }) => Number(text) > first && !lsns.has(Number(text) - 1));
  const [after] = afterGaps;
  if (after && afterGaps.length * 2 < lsns.size && last - first < MAX_RECORDS)
    throw new TableError(
      after.line,
      `No node lists ${Number(after.text) - 1}, so it is either lost or not a record. List all the records in a line such as “LSNs: ${first}-${last}”.`,
    );
}

/** Returns a table for each group, or null if the lines are not in this layout. */
export function readNodeLists(lines: readonly Line[]): readonly WrittenTable[] | null {
  const lists = findNodeLists(lines);
  const hasLsns = [...lists, ...findDeclared(lines)].some(({ text }) => /\d/.test(text));
  if (lists.length < MIN_LISTS || !hasLsns) return null;
  const groups = splitByHeading(lines).filter((group) =>
    group.some(({ number }) => lists.some(({ line }) => line === number)),
  );
  const tables = groups.map(readGroup);
  if (groups.some((group) => findDeclared(group).length === 0)) refuseGap(tables);
  return tables;
}
