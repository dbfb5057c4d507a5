/** Works out which records of one protection group each node holds, from the nodes' lists. */
import { formatNumber } from '../../../../text/format.ts';
import { MAX_RECORDS, NODES } from '../../edited-log.ts';
import { readLsnLists, suggestRecordsLine } from '../lsn-lists.ts';
import { readNodeLabels } from '../names.ts';
import { quote, TableError } from '../problem.ts';
import type { ListKind } from '../titles.ts';
import type { Cell } from '../values.ts';
import { type List, withoutDigitGroups } from './list.ts';

interface ReadList extends List {
  readonly kind: ListKind;
  readonly lsns: readonly number[];
}

export interface Group {
  readonly heading: Cell | undefined;
  /** The names of the nodes, in the order of `NODES`. */
  readonly nodeNames: readonly string[];
  readonly lists: readonly ReadList[];
  /** The lines that list all the group's records. */
  readonly declared: readonly List[];
  /** The line that first names each record. */
  readonly records: ReadonlyMap<number, number>;
}

export const hasKind = ({ lists }: Group, kind: ListKind): boolean =>
  lists.some((list) => list.kind === kind);

/** A node can have a list of each kind, on one line or on several. */
function readNames(lists: readonly List[]): readonly string[] {
  const labels = lists.filter(
    ({ label, line, kind = 'held' }, index) =>
      !lists.slice(0, index).some((other) => other.label === label) ||
      lists.some(
        (other) => other.label === label && other.line < line && (other.kind ?? 'held') === kind,
      ),
  );
  return readNodeLabels(labels.map(({ line, label }) => ({ line, text: label })));
}

function readScl({ line, text, label }: List, known: readonly number[] | undefined) {
  const [lsns = []] = readLsnLists([{ line, text: withoutDigitGroups(text) }]);
  const cell = text.replace(/^[\s,;|"]+|[\s,;|"]+$/g, '');
  if (lsns.length > 1 || cell === '')
    throw new TableError(
      line,
      `The SCL of ${label} is ${cell ? quote(cell) : 'blank'}. Write one LSN, or “none”.`,
    );
  // An SCL before the first record, such as 0, says that the node is complete up to none of them.
  return lsns.filter((lsn) => lsn >= Math.min(...(known ?? [1])));
}

function readLists(written: readonly List[], known: readonly number[] | undefined) {
  const others = written.filter(({ kind }) => kind !== 'scl');
  const lsns = readLsnLists(others, known);
  return written.map(
    (list): ReadList => ({
      ...list,
      kind: list.kind ?? 'held',
      lsns: lsns[others.indexOf(list)] ?? readScl(list, known),
    }),
  );
}

function refuseUnclearLists({ heading, lists, declared, records }: Group, hasKinds: boolean): void {
  const line = lists[0]?.line ?? 1;
  if (declared.length === 0 && lists.every(({ kind }) => kind === 'missing'))
    throw new TableError(
      line,
      `The lists say what is missing, but not which records exist. List them all in a line such as ${suggestRecordsLine(heading, '501-508')}.`,
    );
  if (records.size > 1 && !hasKinds && lists.every(({ lsns }) => lsns.length === 1))
    throw new TableError(
      line,
      'One LSN could be a node’s only record or its SCL. Put the line “SCLs:” or “Held:” above the table.',
    );
}

export function readGroup(written: readonly List[], declared: readonly List[]): Group {
  const nodeNames = readNames(written);
  const known = declared.length > 0 ? readLsnLists(declared).flat() : undefined;
  const lists = readLists(written, known);
  const all = { line: declared[0]?.line ?? 1, lsns: known ?? [] };
  const named = [...lists, all].flatMap(({ line, lsns }) =>
    lsns.map((lsn) => [lsn, line] as const),
  );
  const stray = known && named.find(([lsn]) => !known.includes(lsn));
  if (stray)
    throw new TableError(stray[1], `${stray[0]} is not among the LSNs on line ${all.line}.`);
  const records = new Map(named.toReversed());
  if (records.size > MAX_RECORDS)
    throw new TableError(
      named[0]?.[1] ?? 1,
      `A log can have at most ${MAX_RECORDS} records, and this table has ${formatNumber(records.size)}.`,
    );
  const group = { heading: written[0]?.group, nodeNames, lists, declared, records };
  refuseUnclearLists(
    group,
    written.some(({ kind }) => kind),
  );
  return group;
}

/** Returns the records that a node holds, and throws if its lists contradict each other. */
function heldBy(label: string, { lists, records }: Group): readonly number[] {
  const lsns = [...records.keys()].sort((a, b) => a - b);
  const own = (kind: ListKind) =>
    lists.filter((list) => list.label === label && list.kind === kind);
  const [held, missing, [scl]] = [own('held'), own('missing'), own('scl')];
  const isIn = (some: readonly ReadList[], lsn: number) => some.some((l) => l.lsns.includes(lsn));
  const isComplete = (lsn: number) => lsn <= (scl?.lsns[0] ?? -1);
  const holdsTheRest = held.length === 0 && missing.length > 0;
  const holdings = lsns.filter(
    (lsn) => isIn(held, lsn) || isComplete(lsn) || (holdsTheRest && !isIn(missing, lsn)),
  );
  const disputed = holdings.find((lsn) => isIn(missing, lsn));
  if (disputed !== undefined)
    throw new TableError(
      missing[0]?.line ?? 1,
      `${label} both holds and lacks ${disputed}. Correct one of the two.`,
    );
  if (!scl) return holdings;
  // A list that reaches into the SCL's range is the node's whole log, and so must cover that range.
  const isWhole = lsns.some((lsn) => isComplete(lsn) && isIn(held, lsn));
  const gap = lsns.find((lsn) => isWhole && isComplete(lsn) && !isIn(held, lsn));
  const next = lsns.find((lsn) => !isComplete(lsn));
  const isNextHeld = next !== undefined && holdings.includes(next);
  if (gap === undefined && !isNextHeld) return holdings;
  throw new TableError(
    scl.line,
    `The SCL of ${label} is ${scl.lsns[0] ?? 'none'}, but it ${gap === undefined ? `also holds the next record, ${next}` : `lacks ${gap}`}. Correct one of the two.`,
  );
}

/** Returns the records that each of `NODES` holds. */
export const holdingsOf = (group: Group): readonly (readonly number[])[] =>
  NODES.map((_, index) => heldBy(group.nodeNames[index] ?? '', group));
