/** Writes a log in a random one of the ways that people draw it. */
import { finalizeHash, randomAt, randomIntBelow } from '../../../sim/engine/random/keyed-random.ts';
import { type EditedLog, type EditedRecord, NODES } from '../edited-log.ts';

type Rows = readonly (readonly string[])[];

function createRandom(seed: number) {
  let draws = 0;
  const below = (limit: number) => randomIntBelow(randomAt(finalizeHash(~seed), draws++), limit);
  const pick = <const T>(options: readonly T[]): T => options[below(options.length)]!;
  const maybeShuffle = <T>(items: readonly T[]): readonly T[] => {
    const rest = [...items];
    return below(2) ? items : items.flatMap(() => rest.splice(below(rest.length), 1));
  };
  return { pick, maybeShuffle };
}

const NAMINGS = [
  NODES.join(),
  'A,B,C,D,E,F',
  'SN1,SN2,SN3,SN4,SN5,SN6',
  'SN11,SN12,SN21,SN22,SN31,SN32',
  'Node 1,Node 2,Node 3,Node 4,Node 5,Node 6',
  'db-8,db-9,db-10,db-11,db-12,db-13',
].map((names) => names.split(','));

/** The marks for held and for missing, and the legend that they need. */
const MARKS = [
  ['x', '.', ''],
  ['x', '', ''],
  ['1', '0', ''],
  ['✓', '✗', ''],
  ['●', '○', ''],
  ['○', '-', ''],
  ['yes', 'no', ''],
  ['Y', 'X', ''],
  ['O', 'X', 'O = stored, X = not stored'],
  ['.', 'x', 'Legend: x means lost; . means held'],
  ['R', '?', '(R = received, ? = missing)'],
] as const;

function align(rows: Rows, pad: 'padStart' | 'padEnd'): readonly string[] {
  const widths = rows[0]!.map((_, i) => Math.max(...rows.map((row) => row[i]!.length)));
  return rows.map((row) => row.map((cell, i) => cell[pad](widths[i]!)).join('  '));
}

const FORMATS: readonly ((rows: Rows) => readonly string[])[] = [
  ...[',', ';', '\t'].map((separator) => (rows: Rows) => rows.map((row) => row.join(separator))),
  (rows) => rows.map((row) => `"${row.join('","')}"`),
  (rows) => rows.map((row) => `| ${row.join(' | ')} |`).toSpliced(1, 0, '|---|---|'),
  (rows) => align(rows, 'padEnd'),
  (rows) => align(rows, 'padStart'),
];

const TEXTS = ['', '', '3 May 2027', 'Exercise 4', '2. Which records are durable?', '# Draft'];

const toRanges = (lsns: readonly number[], dash: string): readonly string[] =>
  lsns
    .filter((lsn) => !lsns.includes(lsn - 1))
    .map((first) => {
      const last = lsns.find((lsn) => lsn >= first && !lsns.includes(lsn + 1));
      return first === last ? `${first}` : `${first}${dash}${last}`;
    });

export function drawTable({ records, groupNumbers }: EditedLog, seed: number) {
  const { pick, maybeShuffle } = createRandom(seed);
  // A list of only the LSN 0 or 1 is the same text as a row of marks.
  const canList = records[0]!.lsn > 1;
  const layout = pick([
    'a row per record',
    'a row per node',
    ...(canList ? ['a list of held records per node'] : []),
  ]);
  const isList = layout === 'a list of held records per node';
  const [names, [held, missing, legend], format] = [pick(NAMINGS), pick(MARKS), pick(FORMATS)];
  const hasHeadings = isList || pick([true, false]);
  const hasCplLine = isList || pick([true, false]);
  const nodes = () => maybeShuffle(NODES.map((node, i) => ({ node, name: names[i]! })));

  const drawLists = (part: readonly EditedRecord[]): readonly string[] => {
    const [dash, separator] = [pick(['', '-', '–', '..', ' to ']), pick([', ', ' ', '; '])];
    const list = (listed: readonly EditedRecord[]): string => {
      const lsns = listed.map(({ lsn }) => lsn);
      return (dash ? toRanges(lsns, dash) : lsns).join(separator) || 'none';
    };
    const lists = nodes().map(
      ({ node, name }) => `${name}: ${list(part.filter(({ holders }) => holders.includes(node)))}`,
    );
    return [`LSNs: ${list(part)}`, ...lists];
  };
  const drawGrid = (part: readonly EditedRecord[]): readonly string[] => {
    const ordered = maybeShuffle(part);
    const field = (name: string, cell: (record: EditedRecord) => unknown) => [
      name,
      ...ordered.map((record) => `${cell(record)}`),
    ];
    const fields = [
      field('LSN', ({ lsn }) => lsn),
      ...(hasHeadings ? [] : [field('group', ({ group }) => groupNumbers[group])]),
      ...nodes().map(({ node, name }) =>
        field(name, ({ holders }) => (holders.includes(node) ? held : missing)),
      ),
      ...(hasCplLine ? [] : [field('end', ({ isEnd }) => (isEnd ? 'yes' : ''))]),
    ];
    if (layout === 'a row per node') return format(fields);
    return format(fields[0]!.map((_, i) => fields.map((cells) => cells[i]!)));
  };

  const draw = isList ? drawLists : drawGrid;
  const heading = pick(['## PG ', 'Protection group ', 'PG']);
  const tables = hasHeadings
    ? maybeShuffle(groupNumbers).flatMap((number) => {
        const part = records.filter(({ group }) => groupNumbers[group] === number);
        return part.length > 0 ? [`${heading}${number}`, ...draw(part), ''] : [];
      })
    : draw(records);
  const cpls = records.flatMap(({ lsn, isEnd }) => (isEnd ? lsn : [])).join(', ') || 'none';
  const parts = [[isList ? '' : legend], [hasCplLine ? `CPLs: ${cpls}` : ''], tables];
  const [above, below] = [pick(TEXTS), pick(TEXTS)];
  const text = [above, ...maybeShuffle(parts).flat(), below].join(pick(['\n', '\r\n']));
  return { text, layout, skipped: [above, below].filter(Boolean) };
}
