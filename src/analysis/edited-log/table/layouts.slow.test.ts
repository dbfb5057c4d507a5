import { describe, expect, it } from 'vitest';
import { computeAnswers } from '../answers.ts';
import { randomCases } from '../random-log.testkit.ts';
import { parseTable } from '../table.ts';
import { drawTable } from './drawn-table.testkit.ts';
import { formatRecords, read, summaryOf } from './read.testkit.ts';

const BY_RECORD = `LSN A1 A2 B1 B2 C1 C2
701 x  x  x  x  x  x
702 x  .  x  x  x  .
703 .  .  x  .  x  x
`;
const BY_NODE = `LSN   701 702 703
A1    x   x   .
A2    x   .   .
B1    x   x   x
B2    x   x   .
C1    x   x   x
C2    x   .   x
`;
const LISTS = 'A1: 701, 702\nA2: 701\nB1: 701-703\nB2: 701, 702\nC1: 701-703\nC2: 701, 703\n';
const RECORDS = '701 0 xxxxxx end / 702 0 x.xxx. end / 703 0 ..x.xx end';

function renamed(table: string, names: string): string {
  const rest = names.split(',');
  return table.replace(/[ABC][12]/g, () => rest.shift()!);
}
const marked = (table: string, held: string, missing: string) =>
  table.replace(/[x.]/g, (mark) => (mark === 'x' ? held : missing));
const csv = (table: string) => table.replace(/ +/g, ',');
const withColumn = (...cells: string[]) =>
  csv(BY_RECORD).replace(/\n/g, () => `,${cells.shift()}\n`);
const NUMBERED = renamed(BY_NODE, '1,2,3,4,5,6');
const SECOND = BY_RECORD.replaceAll('70', '80');

it('reads random logs back from random layouts, and reports the text that it skips', () => {
  for (const [seed, { log }] of randomCases(250).entries()) {
    const { text, layout, skipped } = drawTable(log, seed);
    const message = `Seed ${seed}:\n${text}`;
    const result = parseTable(text);
    if (!result.ok) expect.fail(`${result.problem} ${message}`);
    const { summary } = result.value;
    expect(formatRecords(result.value.log), message).toBe(formatRecords(log));
    expect(summary.includes('Skipped'), message).toBe(skipped.length > 0);
    for (const line of skipped) expect(summary, message).toContain(line.slice(0, 20));
    expect(summary, message).toContain(layout);
  }
});

describe.each([
  ['a row per record', BY_RECORD],
  ['a row per node', BY_NODE],
  ['a list of held records per node', LISTS],
])('with %s', (layout, table) => {
  it.each([
    'S11,S12,S21,S22,S31,S32',
    'az1-a,az1-b,az2-a,az2-b,az3-a,az3-b',
    'oak,elm,ash,fir,yew,bay',
  ])('reads the names %s', (names) => {
    expect(read(renamed(table, names))).toBe(RECORDS);
    expect(summaryOf(renamed(table, names))).toContain(`“${names.split(',')[5]}” are A1 to C2.`);
  });

  it.each([
    '9 June 2027',
    '2027-06-09',
    'Week 5',
    'Q1: Find the VDL.',
    'A1 is slow.',
    '4 of 6 must ack',
    'Is 702 a CPL?',
    'Say "why", briefly',
    'Answers',
  ])('skips and reports %j above and below', (line) => {
    for (const text of [`${line}\n${table}`, table + line]) {
      expect(read(text)).toBe(RECORDS);
      expect(summaryOf(text)).toContain(layout);
      expect(summaryOf(text)).toContain(`(“${line}”)`);
    }
  });

  it.each(['CPLs: 701, 703', 'cpls = 701 703', 'CPLs,701,703,,'])(
    'takes the VDL from %j',
    (line) => {
      for (const result of [parseTable(`${line}\n${table}`), parseTable(table + line)])
        expect(result.ok && computeAnswers(result.value.log).byScls).toMatchObject({
          vcl: 702,
          vdl: 701,
        });
    },
  );

  it.each(['## PG $', '**Protection group $:**', 'Records of PG$'])(
    'reads a table under each heading %j',
    (heading) => {
      const text = [
        heading.replace('$', '2'),
        table.replaceAll('70', '80'),
        heading.replace('$', '1'),
        table,
      ];
      expect(read(text.join('\n'))).toBe(
        `${RECORDS.replaceAll(' 0 ', ' 1 ')} / ${RECORDS.replace(/70(\d) 0/g, '80$1 2')}`,
      );
    },
  );
});

it.each([
  ['numbered nodes', NUMBERED.replace('LSN', 'Node')],
  ['numbered nodes and bits', marked(NUMBERED, '1', '0')],
  ['an empty corner in CSV', csv(BY_NODE).replace('LSN', '')],
  ['an empty corner before a tab', BY_NODE.replace(/ +/g, '\t').replace('LSN', '')],
  ['colons', BY_NODE.replace(/^\w+/gm, '$&:')],
  ['the picture’s marks', marked(BY_NODE, '■', '×')],
  ['lists without spaces', LISTS.replaceAll(' ', '')],
  ['lists in Markdown', `| Node | LSNs |\n${LISTS.replace(/(.*):(.*)/g, '| $1 |$2 |')}`],
  ['X beside Y', marked(BY_RECORD, 'Y', 'X')],
  ['x beside a check mark', marked(BY_RECORD, '✓', 'x')],
  ['a circle beside a dash', marked(BY_RECORD, '○', '-')],
  ['a legend for the gaps alone', `${marked(BY_RECORD, ' ', 'x')}x = not received`],
])('reads a log with %s', (_, text) => {
  expect(read(text)).toBe(RECORDS);
});

it.each([
  ['LSN,copies\n1,4\n2,3', '1 0 xxxx.. end / 2 0 xxx... end'],
  [withColumn('MTR', 'M1', 'M2', 'M2'), RECORDS.replace('x. end', 'x.')],
  [`${BY_NODE}CPL 1 0 1`, RECORDS.replace('x. end', 'x.')],
  [`${BY_NODE}PG 10 10 10`, RECORDS.replaceAll(' 0 ', ' 10 ')],
  [LISTS.replaceAll('70', '1,70'), RECORDS.replaceAll('70', '170')],
  [`LSNs: 701-704\n${LISTS}`, `${RECORDS} / 704 0 ...... end`],
  [`LSNs: 701, 702, 900\n${LISTS.replaceAll('703', '900')}`, RECORDS.replace('703', '900')],
  [NUMBERED.replace('LSN', 'Node').replaceAll('70', ''), RECORDS.replaceAll('70', '')],
])('reads %j', (text, records) => {
  expect(read(text)).toBe(records);
});

it.each([
  [
    marked(BY_RECORD, 'o', 'x'),
    'Line 3: Beside “o”, “x” could mean yes or no. Add the line “x = held”',
  ],
  [marked(BY_RECORD, '.', '-'), 'Beside “-”, “.” could mean yes or no.'],
  [marked(BY_RECORD, '●', '+'), 'Beside “+”, “●” could mean yes or no.'],
  [`x = held\n${BY_RECORD}x = lost`, 'Line 6: The legend gives “x” two meanings.'],
  [withColumn('MTR', 'M1', 'M2', 'M1'), 'those of “M1” are not'],
  [`CPLs: 700\n${BY_RECORD}`, 'Line 1: The CPL 700 is not among the records.'],
  [`CPLs: 701\n${withColumn('end', 'x', '', 'x')}`, 'given twice, and differ at 703'],
  [withColumn('end', 'x', '', 'x') + SECOND, 'Line 6: Another table has “end”'],
  [`## Orders\n${BY_RECORD}## Users\n${SECOND}`, 'Line 6: This line fits no layout.'],
  [`${BY_RECORD}PG 2\n${SECOND}`, 'Line 2: The group is missing.'],
  [`PG 1\n${BY_RECORD}PG 2\n${BY_RECORD}`, 'Line 8: LSN 701 is already on line 3.'],
  [`${BY_RECORD}704 oops`, 'Line 5:'],
  [BY_RECORD.replace('C2', 'safe'), '“safe” is not a node’s name'],
  [BY_NODE.replace(/.*/, ''), 'Line 2: This line fits no layout.'],
  [BY_NODE.replace(/.*/, 'Node LSN 701 LSN 702 LSN 703'), 'Line 2: This row has 4 values'],
  [BY_NODE.replace('702', '7O2'), 'Line 1: “7O2” is not an LSN.'],
  [BY_NODE.replace('.', '?'), 'Line 2: “?” is not a mark.'],
  [BY_NODE.replace(/B1.*/, 'B1 x x'), 'Line 4: This row has 3 values for 4 columns.'],
  [BY_NODE.replace('B2', 'B1'), 'Line 5: The node “B1” appears twice.'],
  [`${BY_NODE}D1 x x x`, 'this table has 7 nodes'],
  [LISTS.replace(', 702', ',\n  702'), 'Line 2: This line fits no layout.'],
  [LISTS.replace('703', '703 except 702'), 'Line 3: “except” is not an LSN.'],
  [LISTS.replace('-703', '-703, 705'), 'Line 3: No node lists 704'],
  [LISTS.replace('-703', '-99999999'), 'Line 3: The range 701-99999999 has more than 32 records.'],
  [LISTS.replaceAll(',', '').replace('-', ' - '), 'a range or a gap'],
  [LISTS.replace(/701(, |-)/g, ''), 'a node’s only record or its SCL'],
])('names the doubt or the mistake in %j', (text, problem) => {
  expect(read(text)).toContain(problem);
});

it.each([
  ['a column of notes', withColumn('note', 'CPL', '', ''), 1],
  ['a column without a name', withColumn('', 'x', '', ''), 2],
  ['a remark after a row', BY_RECORD.replace('.\n', '. <- CPL\n'), 3],
  ['no name for the LSN', BY_RECORD.replace('LSN', '   '), 1],
  ['a column of SCLs in a grid', BY_NODE.replace('703', '703 SCL').replace(/[x.]$/gm, '$& 701'), 1],
  ['a node’s name without its letter', LISTS.replace('B1', '1'), 3],
  ['a mistyped last LSN', 'LSN copies\n501 6\n502x 5', 3],
  ['a star on an LSN', BY_NODE.replace('702', '702*'), 1],
  ['lists in brackets', LISTS.replace(/: (.*)/g, ' = [$1]'), 1],
  ['ends in a sentence', `${LISTS}701 and 703 are CPLs`, 7],
  ['ends under another name', `MTRs: 701, 702-703\n${BY_RECORD}`, 1],
])('refuses %s by its line', (_, text, line) => {
  expect(read(text)).toMatch(new RegExp(`^Line ${line}: `));
});

it('swaps the nodes’ marks, but not those of the ends', () => {
  const result = parseTable(withColumn('end', 'x', '', 'x'), { isSwapped: true });
  expect(result.ok && formatRecords(result.value.log)).toBe(
    '701 0 ...... end / 702 0 .x...x / 703 0 xx.x.. end',
  );
  for (const text of [LISTS, 'LSN copies\n7 4'])
    expect(parseTable(text)).toMatchObject({ value: { canSwap: false } });
});

describe('a column without an LSN', () => {
  const ROWS = 'A1,1,1,1\nA2,0,1,1\nB1,0,1,1\nB2,0,1,1\nC1,1,1,0\nC2,1,1,0\n';

  it.each(['Node,,302,303', ',,302,303', 'Node,301,,303', 'Node,301,302,'])(
    'is refused under %j',
    (header) => {
      for (const separator of [',', ';', '\t'])
        for (const rows of [ROWS, ROWS.replaceAll(',1', ',x').replaceAll(',0', ',')])
          expect(read(`${header}\n${rows}`.replaceAll(',', separator))).toMatch(
            /^Line 2: “.” is in a column that line 1 does not name/,
          );
    },
  );

  it('is ignored if it is empty', () => {
    expect(read(csv(BY_NODE).replace(/^(\w+),(\w+|\.)/gm, '$1,,$2,'))).toBe(RECORDS);
  });
});

describe.each([
  ['a row per record', marked(BY_RECORD, '1', '0')],
  ['a row per node', marked(BY_NODE, '1', '0')],
  ['a row of letters per node', BY_NODE],
  ['a list of held records per node', LISTS.replaceAll(',', '')],
])('with %s', (_, table) => {
  it.each(['2x', '1O', '?', 'n/a', '#REF!', '1.5'])('names the line of the bad cell %j', (bad) => {
    const rows = table
      .trim()
      .split('\n')
      .map((line) => line.split(/ +/));
    const places = rows
      .flatMap((row, line) => row.map((_, column) => ({ row, line, column })))
      // Any name with a number in it can be a node's.
      .filter(({ row, column }) => column > 0 && row[1] !== 'A1');
    for (const separator of [' ', ',', '\t'])
      for (const { row, line, column } of places) {
        const damaged = rows.with(line, row.with(column, bad));
        const text = damaged.map((cells) => cells.join(separator)).join('\n');
        expect(read(text), text).toMatch(new RegExp(`^Line ${line + 1}: `));
      }
  });
});

it.each([
  [marked(BY_NODE, '1', '0').replace('0\n', '2\n'), 'Line 2: “2” is not a mark.'],
  [BY_NODE.replace(/B1.*/, 'B1 lost lost x'), 'Line 4: “lost” is not a mark.'],
  [LISTS.replace('702', '701'), 'Line 1: This list has 701 twice.'],
])('names the real cause in %j', (text, problem) => {
  expect(read(text)).toContain(problem);
});
