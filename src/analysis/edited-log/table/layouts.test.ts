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
    'Quorum: 4',
    'Answers',
  ])('skips and reports %j above and below', (line) => {
    for (const text of [`${line}\n${table}`, table + line]) {
      expect(read(text)).toBe(RECORDS);
      expect(summaryOf(text)).toContain(layout);
      expect(summaryOf(text)).toContain(`(“${line}”)`);
    }
  });

  it.each([
    'CPLs: 701, 703',
    '# CPL = {701,703}',
    'Mini-transactions end at 701 and 703.',
    '701 and 703 are CPLs',
    'CPLs,701,703,,',
  ])('takes the VDL from %j', (line) => {
    for (const result of [parseTable(`${line}\n${table}`), parseTable(table + line)])
      expect(result.ok && computeAnswers(result.value.log).byScls).toMatchObject({
        vcl: 702,
        vdl: 701,
      });
  });

  it.each(['## PG $', '**Protection group $:**', 'Log of PG$', 'Group $ (orders)'])(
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
  ['an empty corner', BY_NODE.replace('LSN', '   ')],
  ['an empty corner in CSV', csv(BY_NODE).replace('LSN', '')],
  ['an empty corner before a tab', BY_NODE.replace(/ +/g, '\t').replace('LSN', '')],
  ['a corner that names both', BY_NODE.replace('LSN', 'Node \\ LSN')],
  ['colons', BY_NODE.replace(/^\w+/gm, '$&:')],
  ['a bar after the names', BY_NODE.replace(/^\w+/gm, '$& |')],
  ['zones after the names', BY_NODE.replace(/^([ABC])\d/gm, 'Node $& (AZ $1):')],
  ['a column of zones', `AZ,${csv(BY_NODE).replace(/^[ABC]/gm, 'AZ $&,$&')}`],
  ['the picture’s marks', marked(BY_NODE, '■', '×')],
  ['a column of SCLs', BY_NODE.replace('703', '703 SCL').replace(/[x.]$/gm, '$& 701')],
  ['an SCL after each row', BY_NODE.replace(/[x.]$/gm, '$&  (SCL=701)')],
  ['rows of totals and verdicts', `${BY_NODE}copies 6 4 3\ndurable yes yes no`],
  ['a row of SCLs', `${BY_RECORD}SCL 702 701 703 702 703 701`],
  ['lists without spaces', LISTS.replaceAll(' ', '')],
  ['lists in brackets', LISTS.replace(/: (.*)/g, ' = [$1]')],
  ['lists in sentences', LISTS.replace(/(.*): (.*)/g, '- Node $1 has $2.').replaceAll(',', ' and')],
  ['lists in Markdown', `| Node | LSNs |\n${LISTS.replace(/(.*):(.*)/g, '| $1 |$2 |')}`],
  ['X beside Y', marked(BY_RECORD, 'Y', 'X')],
  ['x beside a check mark', marked(BY_RECORD, '✓', 'x')],
  ['a circle beside a dash', marked(BY_RECORD, '○', '-')],
  ['a legend for the gaps alone', `${marked(BY_RECORD, ' ', 'x')}x = did not arrive`],
  ['a legend in a title', `Table 2 (x marks a lost record)\n${marked(BY_NODE, '.', 'x')}`],
  ['a legend without signs', `${marked(BY_NODE, '○', '×')}○ stored  × lost`],
  ['a legend in reverse', `held = o, lost = x\n${marked(BY_RECORD, 'o', 'x')}`],
  ['a transaction for each record', withColumn('txn', 'T1', 'T2', 'T3')],
])('reads a log with %s', (_, text) => {
  expect(read(text)).toBe(RECORDS);
});

it.each([
  ['LSN,copies\n1,4\n2,3 of 6', '1 0 xxxx.. end / 2 0 xxx... end'],
  ['end LSN copies\nCPL 7   4\n    8   3', '7 0 xxxx.. end / 8 0 xxx...'],
  ['LSN      A B C D E F note\nrecord 7 x         x lost', '7 0 x....x end'],
  [withColumn('MTR', 'M1', 'M2', 'M2'), RECORDS.replace('x. end', 'x.')],
  [`${BY_NODE}CPL 1 0 1`, RECORDS.replace('x. end', 'x.')],
  [BY_NODE.replace('LSN', 'PG2'), RECORDS.replaceAll(' 0 ', ' 2 ')],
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
  [withColumn('txn', 'T1', 'T2', 'T2'), 'Line 4: It is unclear whether the transaction “T2”'],
  [withColumn('MTR', 'M1', 'M2', 'M1'), 'those of “M1” are not'],
  [withColumn('note', 'CPL', '', ''), 'Line 2: “CPL” may say where a mini-transaction ends.'],
  [BY_RECORD.replace('.\n', '. <- CPL\n'), 'Line 3: “CPL” may say where'],
  [`MTRs: 701, 702-703\n${BY_RECORD}`, 'may say where a mini-transaction ends'],
  [`CPLs: 700\n${BY_RECORD}`, 'Line 1: The CPL 700 is not in the table.'],
  [`CPLs: 701\n${withColumn('end', 'x', '', 'x')}`, 'given twice, and differ at 703'],
  [withColumn('end', 'x', '', 'x') + SECOND, 'Line 6: Another table has “end”'],
  [`## Orders\n${BY_RECORD}## Users\n${SECOND}`, 'whether “## Users” starts another group'],
  [`${BY_RECORD}PG 2\n${SECOND}`, 'Line 2: The group is missing.'],
  [`PG 1\n${BY_RECORD}PG 2\n${BY_RECORD}`, 'Line 8: LSN 701 is already on line 3.'],
  [`${BY_RECORD}704 oops`, 'Line 5:'],
  [BY_RECORD.replace('C2', 'safe'), 'The column “safe” is not known.'],
  [BY_NODE.replace(/.*/, ''), 'Line 2: A table with a row for each node needs a line above it'],
  [BY_NODE.replace(/.*/, 'Node LSN 701 LSN 702 LSN 703'), 'such as “LSN 501 502 503”'],
  [BY_NODE.replace('702', '7O2'), 'Line 1: “7O2” is not an LSN.'],
  [BY_NODE.replace('.', '?'), 'Line 2: The cell for A1 is “?”.'],
  [BY_NODE.replace(/B1.*/, 'B1 x x'), 'Line 4: This row has 2 cells for 3 LSNs.'],
  [BY_NODE.replace('B2', 'B1'), 'Line 5: The node “B1” appears twice.'],
  [`${BY_NODE}D1 x x x`, 'this table has 7 nodes'],
  [BY_NODE + SECOND, 'Line'],
  [LISTS.replace(', 702', ',\n  702'), 'Line 2: This looks like part of the log'],
  [LISTS.replace('703', '703 except 702'), 'Line 3: “except” is not an LSN.'],
  [LISTS.replace('-703', '-703, 705'), 'Line 3: No node lists 704'],
  [LISTS.replace('-703', '-99999999'), 'Line 3: The range 701-99999999 has more than 32 records.'],
  [LISTS.replaceAll(',', '').replace('-', ' - '), 'a range or a gap'],
  [LISTS.replace(/701(, |-)/g, ''), 'a node’s only record or its SCL'],
])('names the doubt or the mistake in %j', (text, problem) => {
  expect(read(text)).toContain(problem);
});

it('reports every line, column and comment that it skips', () => {
  expect(summaryOf(`Quiz\n${withColumn('page', '7', '7 # again', '9')}`)).toBe(
    'Read 3 records, with a row per record: “x” is held, and “.” is missing. Every record ends a mini-transaction. Skipped line 1 (“Quiz”), and the column “page”, and the comment on line 4.',
  );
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

  it.each([
    ['Node,,302,303', 2],
    [',,302,303', 2],
    ['Node,LSN,302,303', 2],
    ['Node,301,,303', 3],
    ['Node,301,302,', 4],
  ])('is refused under %j', (header, column) => {
    for (const separator of [',', ';', '\t'])
      for (const rows of [ROWS, ROWS.replaceAll(',1', ',x').replaceAll(',0', ',')])
        expect(read(`${header}\n${rows}`.replaceAll(',', separator))).toMatch(
          new RegExp(`^Line 1: Column ${column} has “.”, but no LSN\\.`),
        );
  });

  it('is ignored if it is empty, and reported if it has no marks', () => {
    expect(read(csv(BY_NODE).replace(/^(\w+),(\w+|\.)/gm, '$1,,$2,'))).toBe(RECORDS);
    const noted = csv(BY_NODE).replace('LSN', 'LSN,').replace(/^\w\d/gm, '$&,up');
    expect(read(noted)).toBe(RECORDS);
    expect(summaryOf(noted)).toContain('Skipped the column without a name.');
  });

  it('is refused in a table with a row per record', () => {
    expect(read(withColumn('', 'x', '', ''))).toContain('Line 2: Column 8 has “x”, but no name.');
  });
});

describe.each([
  ['a row per record', marked(BY_RECORD, '1', '0')],
  ['a row per node', marked(BY_NODE, '1', '0')],
  ['a row of letters per node', BY_NODE],
  ['a list of held records per node', LISTS.replaceAll(',', '')],
])('with %s', (_, table) => {
  it.each(['2x', '1O', '?', 'n/a', '#REF!', '1.5'])('names the bad cell %j', (bad) => {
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
        expect(read(text), text).toContain(`“${bad}”`);
      }
  });
});

it.each([
  [marked(BY_NODE, '1', '0').replace('0\n', '2\n'), 'Line 2: The cell for A1 is “2”.'],
  [BY_NODE.replace(/B1.*/, 'B1 lost lost x'), 'Line 4: The cell for B1 is “lost”.'],
  [marked(BY_NODE, '1', '0').replace(/.*\n/, ''), 'Line 1: A table with a row for each node needs'],
  [marked(BY_NODE, '1', '0').replace('LSN', 'Missing'), 'Line 1: “Missing” is not known.'],
  [LISTS.replace('702', '701'), 'Line 1: This list has 701 twice.'],
])('names the real cause in %j', (text, problem) => {
  expect(read(text)).toContain(problem);
});
