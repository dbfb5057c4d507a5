/** Sorts a text's lines into grids, lists of LSNs, a legend, and the titles that are left over. */
import { NODES } from '../edited-log.ts';
import { type Grid, isGridRow, startGrid } from './grid.ts';
import { HELD, type Label, MISSING, parseLabel } from './labels.ts';
import { bareText, type Cell, type Columns, columnsOf, wordsOf } from './lines.ts';
import type { List } from './lists.ts';
import { quote, TableError } from './problem.ts';

/** No row can show a group that has no records, so a comment that starts like this lists them. */
export const EMPTY_GROUPS = '# Groups without records:';

export interface Parts {
  readonly grids: Grid[];
  readonly lists: List[];
  readonly cpls: Cell[];
  readonly emptyGroups: Cell[];
  /** Whether each mark, or the word “copies”, means held. */
  readonly legend: Map<string, boolean>;
  /** Every other line. Those that were understood have a label. */
  readonly titles: (Cell & { readonly label?: Label })[];
}

export const isComment = ({ text }: Cell): boolean => /^\s*"?(# |\/\/)/.test(text);

const LEGEND_ENTRY = new RegExp(
  `(?<![^\\s(,;|"])['‘"]?(blank|copies|\\S)['’"]? *(?:=|means) *(?:(${MISSING})|${HELD})\\b`,
  'gi',
);

/** Adds the entries in a line such as “x = held, . = lost”, and returns false if it says more. */
function readLegend({ line, text }: Cell, legend: Map<string, boolean>): boolean {
  const rest = text.replace(LEGEND_ENTRY, (_, written: string, missing?: string) => {
    const mark = written.toLowerCase().replace('blank', '');
    if (legend.get(mark) === Boolean(missing))
      throw new TableError(line, `The legend gives ${quote(written)} two meanings.`);
    legend.set(mark, !missing);
    return '';
  });
  return rest !== text && /^\W*(legend|key)?\W*$/i.test(rest);
}

/** Matches “CPLs: 502”, “PG 1 LSNs: 101, 103” and “SCLs: 306 304 305 302 306 303”. */
const LABELED_LINE =
  /^(.*?\b(?:cpls?|scls?|lsns|records)\b(?: of (?:pg|group) ?\d+)?)[\s:=,;|"]+((?:\d|none\b).*)$/i;
/** Matches “A1: 501-503”, “A2 lacks 502”, “B1 SCL 306”, and “A1 306” for use below a title. */
const NODE_LINE = new RegExp(
  `^((?:node |segment )?[\\p{L}\\d][\\p{L}\\d_.-]*)(?![^\\s:,;|"])([\\s:,;|"]*)((?:is )?(?:${MISSING}|${HELD}|scl)\\b)?[\\s:=,;|"]*((?:\\d|none$|-$).*|)$`,
  'iu',
);

/** The header of a table whose cells are lists or SCLs. One of its sides names the nodes. */
interface ListHeader {
  readonly columns: Columns;
  readonly corner: Label;
  /** What each column holds, or null if each column is a node's. */
  readonly labels: readonly (Label | null)[] | null;
}

function toListHeader(header: Cell, next: Cell): ListHeader | undefined {
  return columnsOf(header, next).flatMap((columns): ListHeader | [] => {
    const [corner, ...labels] = columns.names.map((text) => parseLabel({ ...header, text }));
    const [first = '', ...names] = columns.names;
    const filled = labels.filter((_, index) => names[index]);
    if (!corner || filled.length < 2) return [];
    if (filled.every((label) => label?.kind ?? label?.group)) return { columns, corner, labels };
    const areNodes =
      filled.length === NODES.length && names.every((name) => /^([a-z -]+\d+|[a-z]?)$/i.test(name));
    return areNodes && !/lsn|record/i.test(first) ? { columns, corner, labels: null } : [];
  })[0];
}

/** Returns a list for each cell of the row, or null if the line is none of the table's rows. */
function readListRow(
  { columns, corner, labels }: ListHeader,
  row: Cell,
  above: Label,
): List[] | null {
  const { cells: all, isPlaced } = columns.split(row);
  const [first = '', ...cells] = all;
  const rowLabel = labels ? {} : parseLabel({ ...row, text: first });
  if (!rowLabel || first === '' || !cells.every((cell) => /^($|\d|none$|-$)/i.test(cell)))
    return null;
  if (!isPlaced || cells.some((cell, index) => cell && !columns.names[index + 1]))
    throw new TableError(row.line, 'Write one cell for each column, with “none” for an empty one.');
  return columns.names.slice(1).flatMap((name, index) => {
    const { kind, group } = labels?.[index] ?? rowLabel;
    const list = { line: row.line, text: cells[index] ?? '', node: labels ? first : name };
    return name
      ? {
          ...list,
          kind: kind ?? corner.kind ?? above.kind,
          group: group ?? corner.group ?? above.group,
        }
      : [];
  });
}

/** Reads a line of CPLs, of a group's records or of six SCLs. Returns false if it is another. */
function readLabeledLine(cell: Cell, above: Label, { cpls, lists }: Parts): boolean {
  const { line } = cell;
  const [, start = '', text] = LABELED_LINE.exec(bareText(cell)) ?? [];
  const label = text && parseLabel({ line, text: start });
  if (!label || label.kind === 'held' || label.kind === 'missing') return false;
  const group = label.group ?? above.group;
  if (label.kind === 'cpl') cpls.push({ line, text });
  else if (!label.kind) lists.push({ line, text, group, node: null });
  else {
    const scls = wordsOf({ line, text });
    if (scls.length !== NODES.length)
      throw new TableError(
        line,
        `This line has ${scls.length} SCLs. Write one for each of the six nodes.`,
      );
    lists.push(
      ...NODES.map((node, i) => ({ line, text: scls[i] ?? '', group, node, kind: 'scl' as const })),
    );
  }
  return true;
}

function toNodeList(cell: Cell, above: Label): List | null {
  const [, node = '', gap = '', word, text = ''] = NODE_LINE.exec(bareText(cell)) ?? [];
  const isDeclared = word !== undefined || gap.includes(':');
  // Several cells, as in `A1 | 105 | 106`, belong to a header that was not understood.
  const hasCells =
    /[|\t;"]/.test(text) ||
    (gap === ',' && text.includes(',')) ||
    (!above.kind && /\d +\d/.test(text));
  // A title such as “Week 5” or “Q1: 4 of 6” is no list.
  const isNamed = /^(node )?[a-c][12]$/i.test(node);
  const isList = isNamed || ((isDeclared || above.kind) && /^([^\p{L}]|to|none)+$/iu.test(text));
  if (!isList || (hasCells && !isDeclared)) return null;
  const kind = word ? parseLabel({ ...cell, text: word })?.kind : above.kind;
  return { line: cell.line, text, node, kind, group: above.group };
}

/** What the lines so far say about the next one. */
interface Context {
  readonly above: Label;
  readonly grid?: Grid | undefined;
  readonly table?: ListHeader | undefined;
  /** A group's own heading, such as “PG 1: missing”, says nothing about the next group. */
  readonly outerKind?: Label['kind'];
}

/** Adds a line that can stand anywhere, even within a table. Returns false if it is another. */
function addAside(cell: Cell, { above, grid, table }: Context, parts: Parts): boolean {
  const { line, text } = cell;
  if (text.startsWith(EMPTY_GROUPS)) {
    parts.emptyGroups.push(...(text.match(/\d+/g) ?? []).map((text) => ({ line, text })));
    return true;
  }
  // `CPL 1 0 1` is a row of a grid, and `SCL 306 304` is a row below the names of the nodes.
  const isRow = grid?.isByNode
    ? /^\W*cpl[^s:]/i.test(text)
    : table?.labels === null && !/lsn|record|cpl/i.test(text);
  return readLegend(cell, parts.legend) || (!isRow && readLabeledLine(cell, above, parts));
}

/** Adds a row of the open table, a node's list, or else a title. */
function addRow(cell: Cell, { above, grid, table }: Context, { lists, titles }: Parts): void {
  const row = table && readListRow(table, cell, above);
  const list = toNodeList(cell, above);
  if (grid && isGridRow(grid, cell)) grid.rows.push(cell);
  else if (row) lists.push(...row);
  else if (list) lists.push(list);
  else titles.push(cell);
}

/** A lone “CPL” is a row of a grid, and says nothing about the lists below it. */
const parseTitle = (cell: Cell): Label | null => (/cpl/i.test(cell.text) ? null : parseLabel(cell));

function addLine(cell: Cell, next: Cell, context: Context, parts: Parts): Context {
  const { above, outerKind } = context;
  if (addAside(cell, context, parts)) return context;
  const label = parseTitle(cell);
  if (label?.group ?? label?.kind) {
    parts.titles.push({ ...cell, label });
    const kind = label.kind ?? outerKind;
    return {
      above: { kind, group: label.group ?? above.group },
      outerKind: label.group ? outerKind : kind,
    };
  }
  if (isComment(cell)) {
    parts.titles.push(cell);
    return context;
  }
  const table = toListHeader(cell, next);
  const grid = table ? undefined : startGrid(cell, next, above.group);
  if (grid) parts.grids.push(grid);
  if (grid ?? table) return { above, outerKind, grid, table };
  addRow(cell, context, parts);
  return context;
}

export function scan(lines: readonly Cell[]): Parts {
  const parts: Parts = {
    grids: [],
    lists: [],
    cpls: [],
    emptyGroups: [],
    legend: new Map(),
    titles: [],
  };
  let context: Context = { above: {} };
  for (const [index, cell] of lines.entries())
    context = addLine(cell, lines[index + 1] ?? cell, context, parts);
  const grids = parts.grids.filter(({ rows }) => rows.length > 0);
  if (grids.length + parts.lists.length === 0) return parts;
  // A title such as “Records on each of the six nodes” looks like a header, but no row follows it.
  const unused = parts.grids.filter((grid) => !grids.includes(grid)).map(({ header }) => header);
  return { ...parts, grids, titles: [...parts.titles, ...unused].sort((a, b) => a.line - b.line) };
}
