/** The examples in the manual and the lines that messages suggest must work wherever they are put. */
import { describe, expect, it } from 'vitest';
import { examplesIn } from '../../../tests/repository/docs.testkit.ts';
import { computeAnswers } from '../answers.ts';
import { parseTable } from '../table.ts';
import { read, summaryOf } from './read.testkit.ts';

/** The manual prints its examples side by side. */
function splitExamples(block: string): readonly string[] {
  const lines = block.split('\n');
  const starts = [...lines[0]!.matchAll(/(?<=^| {6})\S/g)].map(({ index }) => index);
  return starts.map((start, index) =>
    lines.flatMap((line) => line.slice(start, starts[index + 1]).trimEnd() || []).join('\n'),
  );
}

const [RECORD_ROWS = '', NODE_ROWS = '', LISTS = '', SCL_LINES = '', SCL_COLUMN = '', GROUPS = ''] =
  examplesIn('docs/log.md', 'text').flatMap(splitExamples);

/** Returns the table with each added line above it, under its first line, within it or below it. */
function placements(table: string, [added, ...others]: readonly string[]): readonly string[] {
  if (added === undefined) return [table];
  const lines = table.split('\n');
  return [0, 1, 3, lines.length].flatMap((index) =>
    placements(lines.toSpliced(index, 0, added).join('\n'), others),
  );
}

function expectEverywhere(table: string, added: readonly string[], records: string): void {
  for (const text of placements(table, added)) {
    expect(read(text), text).toBe(records);
    expect(summaryOf(text), text).not.toContain('Skipped line');
  }
}

const RECORDS = '501 0 xxxxxx / 502 0 x.xxx. end / 503 0 xx....';
const SCL_RECORDS =
  '302 0 xxxxxx / 303 0 xxx.xx end / 304 0 xxx.x. / 305 0 x.x.x. / 306 0 x...x. end';
const GROUP_RECORDS =
  '101 1 xxxxxx end / 102 2 xxxxxx end / 103 1 xxxxx. end / 104 2 xxxx.. end / 105 1 xx.... end / 106 2 x..... end';

it.each([
  [RECORD_ROWS, [], RECORDS],
  [NODE_ROWS, [], RECORDS],
  [RECORD_ROWS, ['x = held', 'CPLs: 502'], RECORDS],
  [NODE_ROWS, ['x = held', 'CPLs: 502'], RECORDS],
  [LISTS, [], RECORDS],
  [LISTS, ['LSNs: 501-503', 'A2 lacks 502'], RECORDS],
  [LISTS, ['LSNs: 501, 502, 503', 'A2 SCL 501'], RECORDS],
  [LISTS.replace('A2:', 'A2 has'), [], RECORDS],
  [LISTS.replace(/A2.*/, 'A2 lacks 502'), ['LSNs: 501-503'], RECORDS],
  [LISTS.replace(/A2.*\n/, ''), ['A2 has 501, 503', 'A2 lacks 502', 'A2 SCL 501'], RECORDS],
])('reads %j with %j', expectEverywhere);

describe.each([
  SCL_LINES,
  SCL_COLUMN.replace(/\nCPLs.*/, ''),
  'SCLs: 306 304 305 302 306 303',
  'Node A1 A2 B1 B2 C1 C2\nSCL 306 304 305 302 306 303',
])('the SCLs in %j', (table) => {
  it.each(['', 'LSNs: 302-306', 'LSNs: 302, 303, 304, 305, 306', 'LSNs 302 303 304 305 306'])(
    'take the line %j',
    (line) => expectEverywhere(table, [line, 'CPLs: 303, 306'], SCL_RECORDS),
  );
});

const eachNode = (form: string) => GROUPS.replace(/.*\n/, '').replace(/(\w+) +(\d+) (\d+)/g, form);

describe.each([
  GROUPS,
  ...[',', '\t', ' | '].map((separator) => GROUPS.replace(/ +/g, separator)),
  `Node PG 1 SCL PG 2 SCL\n${eachNode('$1 $2 $3')}`,
  `PG 1\n${eachNode('$1 SCL $2')}\nPG 2\n${eachNode('$1 SCL $3')}`,
  'PG 1 SCLs: 105 105 103 103 103 101\nPG 2 SCLs: 106 104 104 104 102 102',
  'SCL A1 A2 B1 B2 C1 C2\nPG1 105 105 103 103 103 101\nPG2 106 104 104 104 102 102',
])('the groups in %j', (table) => {
  it.each([
    ['PG 1 LSNs: 101, 103, 105'],
    ['PG 1 LSNs: 101, 103, 105', 'PG 2 LSNs: 102, 104, 106'],
    ['PG1 LSNs 101 103 105', 'Records of PG 2: 102,104,106'],
  ])('take the line %j', (...lines) => expectEverywhere(table, lines, GROUP_RECORDS));
});

describe.each([
  ['no group', (list: string) => eachNode(`$1: ${list}`)],
  ['a heading', (list: string) => `PG 1\n${eachNode(`$1: ${list}`)}`],
  [
    'two headings',
    (list: string) => `PG 1\n${eachNode(`$1: ${list}`)}\nPG 2\n${eachNode('$1: 509-510')}`,
  ],
  ['columns', (list: string) => `Node | PG 1 | PG 2\n${eachNode(`$1 | ${list} | 509-510`)}`],
])('a table with %s', (_, write) => {
  it.each(['501-503, 505-508', '100-200'])('is read with the line suggested for %j', (list) => {
    const suggest = (text: string) => /a line such as “(.*)”/.exec(read(text))?.[1] ?? '';
    const first = suggest(write(list));
    expect(first).toContain('LSNs:');
    // The second group may need a line too.
    for (const text of placements(write(list), [first, suggest(`${first}\n${write(list)}`)]))
      expect(summaryOf(text), text).toMatch(/^Read (?!.*Skipped)/);
  });
});

const HELD = 'A1: 301-304\nA2: 301-304\nB1: 301-303\nB2: 301-303\nC1: 301-302\nC2: 301';
const MARKS =
  'LSN A1 A2 B1 B2 C1 C2\n302 x  x  x  x  x  .\n303 x  x  x  x  .  .\n304 x  x  .  .  .  .';

it.each([
  ['Part (a)', HELD],
  ['From the whiteboard', HELD],
  ['练习一', HELD],
  ['Ungraded quiz', MARKS],
])('finds the VDL under the title %j, and names that title', (title, table) => {
  const text = `${title}\n${table}\n`;
  const result = parseTable(text);
  expect(result.ok && computeAnswers(result.value.log).byScls.vdl).toBe(303);
  expect(summaryOf(text)).toContain(`Skipped line 1 (“${title}”)`);
});
