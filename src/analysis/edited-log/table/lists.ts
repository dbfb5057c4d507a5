/** Works out which records each node holds, from its lists of held or missing LSNs, or its SCL. */
import { MAX_RECORDS, NODES } from '../edited-log.ts';
import type { WrittenTable } from './grid.ts';
import type { Kind, Label } from './labels.ts';
import type { Cell } from './lines.ts';
import { quote, TableError } from './problem.ts';
import {
  describeNodes,
  isNone,
  isWhole,
  RANGE,
  readGroup,
  readLsn,
  readLsns,
  sortNodes,
  suggestRecords,
} from './values.ts';

export interface List extends Cell, Label {
  /** Null for a line that lists all of a group's records. */
  readonly node: string | null;
}

interface ReadList extends List {
  readonly kind: Kind;
  readonly lsns: readonly number[];
}

const NODE_HINT = 'Give each node a line such as “A1: 501-503”, and start a comment with #.';
const LIST_RECORDS = 'List each group’s records in a line such as “PG 1 LSNs: 501, 503”.';

const LAYOUTS = [
  ['held', 'a list of held records'],
  ['scl', 'an SCL'],
  ['missing', 'a list of missing records'],
] as const;

function readList(list: List, known?: readonly number[]): ReadList {
  const { kind = 'held', text } = list;
  if (kind !== 'scl') return { ...list, kind, lsns: readLsns(list, known) };
  if (!isNone(text) && (!isWhole(text) || /^\d{3}\D\d{3}$/.test(text)))
    throw new TableError(
      list.line,
      `The SCL of ${list.node} is ${text ? quote(text) : 'blank'}. Write one LSN, or “none”.`,
    );
  // An SCL before the first record, such as 0, says that the node is complete up to none of them.
  const lsns = isNone(text)
    ? []
    : [readLsn(list)].filter((lsn) => lsn >= Math.min(...(known ?? [1])));
  return { ...list, kind, lsns };
}

/** Returns the records that a node holds, and throws if its lists contradict each other. */
function heldBy(lists: readonly ReadList[], lsns: readonly number[]): readonly number[] {
  const [held, missing, scl] = ['held', 'missing', 'scl'].map((kind) =>
    lists.find((list) => list.kind === kind),
  );
  const isComplete = (lsn: number) => lsn <= (scl?.lsns[0] ?? -1);
  const holdings = lsns.filter(
    (lsn) =>
      isComplete(lsn) || (held ? held.lsns.includes(lsn) : missing && !missing.lsns.includes(lsn)),
  );
  const disputed = holdings.find((lsn) => missing?.lsns.includes(lsn));
  if (missing && disputed !== undefined)
    throw new TableError(
      missing.line,
      `${missing.node} both holds and lacks ${disputed}. Correct one of the two.`,
    );
  // A list that reaches into the SCL's range is the node's whole log, and so must cover that range.
  const gap = lsns.find(
    (lsn) => held?.lsns.some(isComplete) && isComplete(lsn) && !held.lsns.includes(lsn),
  );
  const next = lsns.find((lsn) => !isComplete(lsn)) ?? -1;
  if (!scl || (gap === undefined && !holdings.includes(next))) return holdings;
  throw new TableError(
    scl.line,
    `The SCL of ${scl.node} is ${scl.text}, but it ${gap === undefined ? `also holds the next record, ${next}` : `lacks ${gap}`}. Correct one of the two.`,
  );
}

const hasKind = (lists: readonly List[], kind: Kind): boolean =>
  lists.some((list) => list.kind === kind);

const isSameNode = (a: List, b: List): boolean => a.node?.toLowerCase() === b.node?.toLowerCase();

/** A node can have a list of each kind, so only a second list of one kind repeats its name. */
function readNodes(lists: readonly ReadList[]): readonly List[] {
  const names = lists.filter((list, index) => {
    const earlier = lists.slice(0, index).filter((other) => isSameNode(list, other));
    return earlier.length === 0 || hasKind(earlier, list.kind);
  });
  return sortNodes(
    names.map((list) => ({ ...list, text: list.node ?? '' })),
    NODE_HINT,
  );
}

/** Ranges show that the LSNs are consecutive, so one that no node lists may be a lost record. */
function refuseUnlisted(
  lists: readonly List[],
  own: readonly number[],
  all: readonly number[],
): void {
  const last = own.slice(0, -1).find((lsn) => !all.includes(lsn + 1));
  const ranged = lists.every(({ node }) => node) && lists.find(({ text }) => RANGE.test(text));
  if (ranged && last !== undefined && all.length <= MAX_RECORDS)
    throw new TableError(
      ranged.line,
      `No node lists ${last + 1}. To say which records exist, add a line such as ${suggestRecords(ranged.group, `${own[0]}-${own.at(-1)}`)}.`,
    );
}

function refuseUnclearLists(
  written: readonly List[],
  lists: readonly ReadList[],
  records: number,
): void {
  const { line = 1, group } = lists[0] ?? {};
  if (written.every(({ kind }) => kind === 'missing'))
    throw new TableError(
      line,
      `The lists say what is missing, but not which records exist. List them all in a line such as ${suggestRecords(group, '501-508')}.`,
    );
  const areSingle = lists.every(({ lsns }) => lsns.length === 1);
  if (records > 1 && areSingle && written.every(({ kind }) => !kind))
    throw new TableError(
      line,
      'One LSN could be a node’s only record or its SCL. Put the line “SCLs:” or “Held:” above the table.',
      { lines: ['SCLs:', 'Held:'], at: line },
    );
}

/** `cpls` are given if the group is the only one. They are records too, if SCLs name the others. */
function readOneGroup(all: readonly List[], cpls: readonly Cell[] | null): WrittenTable {
  const declared = all.filter(({ node }) => node === null).map((list) => readList(list));
  const written = all.filter(({ node }) => node !== null);
  const { line = 1, group } = written[0] ?? declared[0] ?? {};
  if (written.length === 0)
    throw new TableError(line, `No node has a list of these records. ${NODE_HINT}`);
  const known = declared.length > 0 ? declared.flatMap(({ lsns }) => lsns) : undefined;
  const lists = written.map((list) => readList(list, known));
  const nodes = readNodes(lists);
  const isOpen = hasKind(lists, 'scl') && !known;
  const ends = (isOpen ? (cpls ?? []) : []).map((cell) => readList({ ...cell, node: null }));
  const named = [...declared, ...lists, ...ends].flatMap(({ line, lsns }) =>
    lsns.map((lsn) => [lsn, line] as const),
  );
  const stray = named.find(([lsn]) => known?.includes(lsn) === false);
  if (stray)
    throw new TableError(
      stray[1],
      `${stray[0]} is not among the LSNs on line ${declared[0]?.line}.`,
    );
  const lineOf = new Map(named.toReversed());
  // One more than the limit is enough for the log to be refused.
  const lsns = [...lineOf.keys()].sort((a, b) => a - b).slice(0, MAX_RECORDS + 1);
  refuseUnclearLists(all, lists, lsns.length);
  const holdings = nodes.map((node) =>
    heldBy(
      lists.filter((list) => isSameNode(list, node)),
      lsns,
    ),
  );
  const records = lsns.map((lsn) => ({
    lsn: { line: lineOf.get(lsn) ?? line, text: `${lsn}` },
    group,
    holders: NODES.filter((_, index) => holdings[index]?.includes(lsn)),
  }));
  const notices = [
    describeNodes(nodes),
    hasKind(lists, 'scl') && 'Each node holds every record up to its SCL.',
    isOpen && 'Only the LSNs that the table names are records.',
    isOpen && !cpls && `Another record could lower the VCL. ${LIST_RECORDS}`,
  ];
  return {
    layout: `${LAYOUTS.find(([kind]) => hasKind(lists, kind))?.[1]} per node`,
    records,
    notices,
  };
}

/** Returns a table for each protection group. */
export function readLists(lists: readonly List[], cpls: readonly Cell[]): readonly WrittenTable[] {
  const dashed = lists.find(({ text }) => /\d +- +\d/.test(text));
  if (dashed && lists.some(({ text }) => /\d +\d/.test(text)))
    throw new TableError(
      dashed.line,
      'It is unclear whether this is a range or a gap. Write a range as “501-504”, and leave a gap out.',
    );
  const numberOf = ({ group }: List) => group && readGroup(group);
  const numbers = new Set(lists.filter(({ node, group }) => node ?? group).map(numberOf));
  // With one group, the line of its records may stand above its heading.
  const groups =
    numbers.size === 1
      ? [lists]
      : [...new Set(lists.map(numberOf))].map((number) =>
          lists.filter((list) => numberOf(list) === number),
        );
  const tables = groups.map((group) => readOneGroup(group, groups.length === 1 ? cpls : null));
  const lsns = tables.map(({ records }) => records.map(({ lsn }) => readLsn(lsn)));
  for (const [index, group] of groups.entries())
    refuseUnlisted(group, lsns[index] ?? [], lsns.flat());
  return tables;
}
