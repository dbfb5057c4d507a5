/** Decides what the marks in a table mean, from its legend and from the other marks beside them. */
import { formatList } from '../../../text/format.ts';
import { type Answers, quote, TableError } from './problem.ts';
import { type Cell, type Mark, markOf } from './values.ts';

/** Whether each mark, in lowercase, means yes. A blank cell is the empty string. */
export type Meanings = ReadonlyMap<string, boolean>;

export const keyOf = ({ text }: Cell): string => text.toLowerCase();

const distinct = (cells: readonly Cell[]): readonly Cell[] =>
  cells.filter((cell, index) => cells.findIndex((each) => keyOf(each) === keyOf(cell)) === index);

const nameOf = ({ text }: Cell): string => (text === '' ? 'a blank' : quote(text));

export type Fix = readonly [advice: string, answers?: Answers];

type Has = (...marks: readonly Mark[]) => boolean;

/** Each rule is given the kinds of mark in the table, and returns undefined if they leave a doubt. */
const RULES: Readonly<Record<Mark, (has: Has) => boolean | undefined>> = {
  yes: () => true,
  check: () => true,
  no: () => false,
  blank: () => false,
  x: (has) => {
    if (has('cross', 'o')) return undefined;
    if (!has('yes', 'check') || has('no')) return true;
    if (!has('blank', 'circle')) return false;
    return has('check') ? undefined : true;
  },
  cross: (has) => {
    if (has('yes', 'check')) return false;
    return has('no') && !has('circle', 'o') ? true : undefined;
  },
  circle: (has) => !has('yes', 'check', 'x'),
  o: (has) => !has('yes', 'check'),
};

/** Leaves out any text that is no mark. `fix` tells the user how to settle a doubt. */
function decide(marks: readonly Cell[], known: Meanings, fix: (mark: Cell) => Fix): Meanings {
  const kindOf = (cell: Cell): Mark | undefined => {
    if (!known.has(keyOf(cell))) return markOf(cell.text);
    return known.get(keyOf(cell)) ? 'check' : 'no';
  };
  const has: Has = (...kinds) => kinds.some((kind) => marks.map(kindOf).includes(kind));
  const entries = marks.flatMap((mark) => {
    const kind = kindOf(mark);
    if (!kind) return [];
    const meaning = RULES[kind](has);
    if (meaning === undefined) throw doubt(mark, marks, fix(mark));
    return [[keyOf(mark), meaning] as const];
  });
  return new Map(entries);
}

function doubt(mark: Cell, marks: readonly Cell[], [fix, answers]: Fix): TableError {
  const others = marks.filter((each) => each !== mark).slice(0, 3);
  const context = others.length > 0 ? `Beside ${formatList(others.map(nameOf))}` : 'On its own';
  return new TableError(
    mark.line,
    `${context}, ${nameOf(mark)} could mean yes or no. ${fix}`,
    answers,
  );
}

export function suggestLegend({ text }: Pick<Cell, 'text'>): Fix {
  const lines = ['held', 'missing'].map((meaning) => `${text || 'blank'} = ${meaning}`);
  return [`Add the line “${lines.join('” or “')}”.`, { lines, at: Number.POSITIVE_INFINITY }];
}

/** Decides which marks in the nodes' cells mean that the node holds the record. */
export function readNodeMarks(cells: readonly Cell[], legend: Meanings): Meanings {
  const marks = distinct(cells).filter((cell) => legend.has(keyOf(cell)) || markOf(cell.text));
  const [open, ...otherOpen] = marks.filter((mark) => !legend.has(keyOf(mark)));
  const meanings = decide(marks, legend, suggestLegend);
  if (!open || marks.length < 2 || new Set(meanings.values()).size > 1) return meanings;
  // Different marks were used to show a difference, but all of them came out the same.
  const common = meanings.get(keyOf(open));
  if (otherOpen.length > 0 || [...legend.values()].includes(!common))
    throw doubt(open, marks, suggestLegend(open));
  return new Map(meanings).set(keyOf(open), !common);
}

/** Decides which marks end a mini-transaction. A lone mark means what it does in the nodes' cells. */
export function readEndMarks(cells: readonly Cell[], nodeMarks: Meanings): Meanings {
  const marks = distinct(cells);
  const [only, ...others] = marks.filter(({ text }) => text !== '');
  const inherited = [...nodeMarks].filter(([key, isYes]) => {
    if (!markOf(key)) return true;
    // Among blanks, an x or a cross may single out the ends, even if it marks missing copies too.
    const standsOut = marks.length > 1 && ['x', 'cross'].includes(markOf(key) ?? '');
    return only && others.length === 0 && key === keyOf(only) && (isYes || !standsOut);
  });
  return decide(marks, new Map(inherited), () => ['Write yes where a mini-transaction ends.']);
}

/** Names every mark in the cells, as in `“x” is held, and “.” is missing`. */
export function describeMarks(
  cells: readonly Cell[],
  meanings: Meanings,
  [yes, no]: readonly [string, string],
): string {
  const clauses = [true, false].flatMap((meaning) => {
    const names = distinct(cells.filter((cell) => meanings.get(keyOf(cell)) === meaning));
    const verb = names.length > 1 ? 'are' : 'is';
    return names.length > 0 ? `${formatList(names.map(nameOf))} ${verb} ${meaning ? yes : no}` : [];
  });
  return clauses.join(', and ');
}
