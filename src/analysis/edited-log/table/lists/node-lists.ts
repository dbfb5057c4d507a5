/**
 * Reads a log that gives LSNs for each node: the records that it holds, as in “A1: 501-504, 506”,
 * those that it lacks, or its SCL. Each form becomes `List`s, and a group's lists become its records.
 */
import { MAX_RECORDS, NODES } from '../../edited-log.ts';
import { isComment, type Line, trailingComment, withoutRemark } from '../lines.ts';
import { suggestRecordsLine } from '../lsn-lists.ts';
import { TableError } from '../problem.ts';
import { showsRecordRows } from '../record-rows.ts';
import { kindNamed, refuseMissingTitle } from '../titles.ts';
import { type Cell, isMark, parseGroup } from '../values.ts';
import type { WrittenTable } from '../written-table.ts';
import { type ColumnLists, findColumnLists } from './columns.ts';
import { type Group, hasKind, holdingsOf, readGroup } from './holdings.ts';
import { applyTitles } from './kinds.ts';
import { findDeclared, findLabeledLists, refuseTrailingKeyword } from './labeled.ts';
import type { List } from './list.ts';
import { findSclRows } from './scl-rows.ts';
import { completeScls } from './scls.ts';

/** Fewer lines than this are more likely to be titles, such as “Week 5”. */
const MIN_LISTS = 4;

/** Makes a long text fail quickly. It allows a table of six nodes for each record. */
const MAX_LISTS = MAX_RECORDS * NODES.length;

const countLines = (lists: readonly List[]): number => new Set(lists.map(({ line }) => line)).size;

/** A list names no LSN twice, so “1 1 0” is a row of marks. */
function isRowOfMarks({ text }: List): boolean {
  const marks = (text.replace(/,(?=\d{3})/g, '').match(/[^\s,;|"]+/g) ?? []).filter(
    (word) => /\w/.test(word) && isMark(word),
  );
  return new Set(marks).size < marks.length;
}

/** A text may name only the nodes that lack something. Its refusal should then be about the others. */
const areFewMissingLists = (lists: readonly List[], lines: readonly Line[]): boolean =>
  lists.some(({ kind }) => kind === 'missing') &&
  countLines([...lists, ...findDeclared(lines)]) === lines.length;

function findLists(lines: readonly Line[], titles: readonly Line[]): ColumnLists | null {
  if (lines.some(showsRecordRows)) return findSclRows(lines, titles);
  // “PG 1 LSNs: 101, 103” could also pass for a header or a row.
  const columns = findColumnLists(lines.filter((line) => findDeclared([line]).length === 0));
  if (columns && countLines(columns.lists) >= MIN_LISTS) return columns;
  const lists = findLabeledLists(lines);
  const hasLsns = [...lists, ...findDeclared(lines)].some(({ text }) => /\d/.test(text));
  const isFew = countLines(lists) < MIN_LISTS && !areFewMissingLists(lists, lines);
  if (isFew || !hasLsns) return findSclRows(lines, titles);
  if (lists.filter(isRowOfMarks).length > 1) return null;
  refuseTrailingKeyword(lists);
  return { lists, headers: [], skippedColumns: [] };
}

/** “LSNs (missing):” and a comment such as “# missing” after most lists act as titles. */
function refuseMissingNotes(
  lists: readonly List[],
  declared: readonly List[],
  lines: readonly Line[],
): void {
  const remarks = lines
    .filter(({ number }) => lists.some(({ line, kind }) => line === number && !kind))
    .map((line) => ({ ...line, text: trailingComment(line) }))
    .filter(({ text }) => !/\d/.test(text) && kindNamed(text) === 'missing');
  const labels = declared.map(({ line, label }) => ({ number: line, text: label }));
  const notes = [...labels, ...(remarks.length * 2 > NODES.length ? remarks : [])];
  refuseMissingTitle(
    notes,
    0,
    'Remove it, and put the line “Held:” or “Missing:” above the lists.',
  );
}

/** A heading that is repeated starts another table, but a column names the same group throughout. */
function readGroups(lists: readonly List[], declared: readonly List[]): readonly Group[] {
  const numberOf = ({ group }: List) => group && (parseGroup(group.text) ?? group.text);
  const stray = declared.filter((each) => each.group?.line === each.line);
  if (new Set(stray.map(numberOf)).size > 1 && lists.some(({ group }) => !group))
    throw new TableError(
      stray[0]?.line ?? 1,
      'This line lists a group’s records, but the nodes’ LSNs name no group. Put a heading such as “PG 1” above each group’s six lists.',
    );
  const keyOf = (list: List) => (isContinued(list, lists) ? list.group : numberOf(list));
  return [...new Set(lists.map(keyOf))].map((key) => {
    const own = lists.filter((list) => keyOf(list) === key);
    const isOwn = (each: List) =>
      stray.includes(each)
        ? numberOf(each) === numberOf(own[0] as List)
        : own.some(({ group }) => group === each.group);
    return readGroup(own, declared.filter(isOwn));
  });
}

/** True if an earlier table under another heading has the same node, group and kind. */
const isContinued = ({ label, kind, group, line }: List, lists: readonly List[]): boolean =>
  group?.line !== line &&
  lists.some(
    (other) =>
      other.label === label &&
      other.kind === kind &&
      other.group?.text === group?.text &&
      (other.group?.line ?? 0) < (group?.line ?? 0),
  );

function describeLists(group: Group): WrittenTable['layout'] {
  if (hasKind(group, 'held')) return 'a list of held records per node';
  return hasKind(group, 'scl') ? 'an SCL per node' : 'a list of missing records per node';
}

function toTable(group: Group, lines: readonly Line[]) {
  const { heading, nodeNames, lists, declared } = group;
  const holdings = holdingsOf(group);
  const records = [...group.records]
    .sort(([a], [b]) => a - b)
    .map(([lsn, line]) => {
      const cells = NODES.map((node, index) => [
        node,
        { line, text: holdings[index]?.includes(lsn) ? 'yes' : 'no' },
      ]);
      return { ...Object.fromEntries(cells), lsn: { line, text: `${lsn}` }, heading };
    });
  const own = lines.flatMap((line) => {
    const read = [...lists, ...declared].filter((list) => list.line === line.number);
    if (read.length === 0) return [];
    // An SCL that was read must not be reported as a comment.
    const remark = line.text.slice(withoutRemark(line).text.length);
    return read.some(({ kind }) => kind === 'scl') ? { ...line, text: `SCLs ${remark}` } : line;
  });
  return { layout: describeLists(group), records, nodeNames, lines: own };
}

/** Among mostly consecutive LSNs, one that no list has may be a lost record, which limits the VCL. */
function refuseGap(groups: readonly Group[]): void {
  const lsnsOf = ({ records }: Group) => [...records.keys()].sort((a, b) => a - b);
  const lsns = new Set(groups.flatMap(lsnsOf));
  const [first, last] = [Math.min(...lsns), Math.max(...lsns)];
  const afterGaps = [...lsns].filter((lsn) => lsn > first && !lsns.has(lsn - 1));
  const [after = first] = afterGaps;
  const isDense = afterGaps.length * 2 < lsns.size && last - first < MAX_RECORDS;
  const group = groups.find((each) => each.declared.length === 0 && !hasKind(each, 'scl'));
  if (!group || afterGaps.length === 0 || !isDense) return;
  const own = groups.length > 1 ? lsnsOf(group).join(', ') : `${first}-${last}`;
  throw new TableError(
    groups.flatMap(({ records }) => records.get(after) ?? [])[0] ?? 1,
    `No node lists ${after - 1}, so it is either lost or not a record. List ${groups.length > 1 ? 'each group’s' : 'all the'} records in a line such as ${suggestRecordsLine(group.heading, own)}.`,
  );
}

/** Returns a table for each group, or null if the lines are not in this layout. */
export function readNodeLists(
  lines: readonly Line[],
  headings: readonly Line[],
  cpls: readonly Cell[],
): readonly WrittenTable[] | null {
  const content = lines.filter((line) => !isComment(line));
  const all = [...lines, ...headings].sort((a, b) => a.number - b.number);
  const found = findLists(content, all);
  if (!found) return null;
  const excess = found.lists[MAX_LISTS];
  if (excess)
    throw new TableError(excess.line, `A log can have at most ${MAX_LISTS} lists of LSNs.`);
  const isFree = (some: readonly List[]) => (line: Line) =>
    !some.some((list) => list.line === line.number);
  const declared = findDeclared(content.filter(isFree(found.lists)));
  const titles = all.filter(isFree([...found.lists, ...declared]));
  const { lists, used } = applyTitles(
    found.lists,
    titles.filter((line) => !found.headers.includes(line)),
  );
  refuseMissingNotes(lists, declared, content);
  const { groups, notices } = completeScls(readGroups(lists, declared), cpls);
  const tables = groups.map((group) => ({
    ...toTable(group, content),
    titles: [...found.headers, ...used],
    skippedColumns: found.skippedColumns,
    notices,
  }));
  refuseGap(groups);
  return tables;
}
