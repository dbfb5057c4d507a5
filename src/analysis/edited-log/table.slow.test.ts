import { describe, expect, it } from 'vitest';
import { err, ok } from '../../sim/engine/result.ts';
import { randomCases } from './random-log.testkit.ts';
import { read, summaryOf } from './table/read.testkit.ts';
import { LAYOUT_HINT } from './table/titles.ts';
import { findAnswers, formatTable, MAX_TABLE_BYTES, parseTable } from './table.ts';

const TABLE = `LSN  group  A1 A2 B1 B2 C1 C2  end
501  0      x  x  x  x  x  x
502  1      .  x  x  x  x  .   yes
503  1      x  .  x  x  .  .
504  0      x  x  x  x  .  x   yes
`;
const RECORDS = '501 0 xxxxxx / 502 1 .xxxx. end / 503 1 x.xx.. / 504 0 xxxx.x end';
const ROWS = TABLE.trim()
  .split('\n')
  .map((line) => [...line.split(/ +/), ''].slice(0, 9));
const HEADER = 'LSN A1 A2 B1 B2 C1 C2';

const headerWith = (separator: string): string => HEADER.replaceAll(' ', separator);
const join = (rows: readonly (readonly string[])[], separator: string): string =>
  rows.map((row) => row.join(separator)).join('\n');
const withMarks = (yes: string, no: string) =>
  ROWS.map((row) => row.map((cell) => ({ x: yes, '.': no })[cell] ?? cell));
const withHeader = (header: string): string => TABLE.replace(/.*/, header);
const NO_HEADER = TABLE.replace(/.*\n/, '');

describe('formatTable', () => {
  it('aligns the columns', () => {
    const result = parseTable(TABLE);
    expect(result.ok && formatTable(result.value.log)).toBe(TABLE);
  });

  it('round-trips, even with groups that have no records and without any end', () => {
    for (const { log } of randomCases(150))
      expect(parseTable(formatTable(log))).toMatchObject(ok({ log }));
  });
});

describe('parseTable', () => {
  const MARKS = [
    ...['x .', 'X -', '1 0', 'yes no', 'Y N', 'TRUE FALSE', '1.0 0.0', '✓ ✗', '✔️ ✖️', '✅ ❌'],
    ...['☑ ☐', '● ○', 'x –', 'x —', 'x −', 'x ·', '+ -', 'x 0', 'ｘ ．'],
  ];
  describe.each([' ', '\t', ',', ', ', ';', '|', ' | '])('with the separator %j', (separator) => {
    it.each(separator === ' ' ? MARKS : [...MARKS, 'x ', '✓ ', '1 '])('reads "%s"', (marks) => {
      const [yes = '', no = ''] = marks.split(' ');
      const rows = withMarks(yes, no);
      expect(read(join(rows, separator))).toBe(RECORDS);
      expect(read(join(rows.slice(1), separator))).toMatch(/^Line 1: This row has no header/);
    });
  });

  const markdown = withMarks('✓', '').map((row) => `| ${row.join(' | ')} |`);
  it.each([
    ['uppercase', TABLE.toUpperCase()],
    ['lowercase', TABLE.toLowerCase()],
    ['a BOM and CRLF', `\ufeff${TABLE.replaceAll('\n', '\r\n')}`],
    ['CR', TABLE.replaceAll('\n', '\r')],
    ['no-break spaces', TABLE.replaceAll(' ', '\u00a0')],
    ['indentation and blank lines', TABLE.replace(/^/gm, '\n    ')],
    ['an email quotation', TABLE.replace(/^/gm, '> ')],
    ['a title', `Exercise 3: copies of each record, by group\n\n${TABLE}`],
    ['a numbered title', `3. What is the VDL?\n${TABLE}`],
    ['a title with numbers', `Quiz 2, 2026\n${TABLE}`],
    ['a title that names the nodes', `The nodes are A1, A2, B1, B2, C1, C2\n${TABLE}`],
    ['a legend', `x = held, . = missing\n${TABLE}`],
    ['a row of zones', `,,AZ A,,AZ B,,AZ C,,\n${join(ROWS, ',')}`],
    ['comments', `# Week 5\n${TABLE}// 505 1 x x x x x x`],
    ['a repeated header', TABLE.replace('503', `${TABLE.split('\n')[0]}\n503`)],
    ['Markdown', markdown.toSpliced(1, 0, `|${':-:|'.repeat(9)}`).join('\n')],
    ['Markdown in bold', markdown.join('\n').replace(/\w+/g, '**$&**')],
    ['Markdown in italics', markdown.join('\n').replace(/\w+/g, '_$&_')],
    ['a code fence', `\`\`\`text\n${TABLE}\`\`\``],
    ['a code fence with attributes', `~~~~ text {1}\n${TABLE}~~~~`],
    ['a code fence on the header’s line', `\`\`\`${TABLE}\`\`\``],
    ['drawn borders', `┌───┬───┐\n${markdown.join('\n+---+---+\n').replaceAll('|', '│')}`],
    ['bars between zones', TABLE.replace(/^(.{11})(.{6})(.{6})/gm, '$1|$2|$3|')],
    ['tabs without trailing cells', join(withMarks('x', ''), '\t').replace(/\t+$/gm, '')],
    ['tabs that align', TABLE.replace(/ {2,}/g, '\t')],
    [
      'an empty first column',
      join(
        ROWS.map((row) => ['', ...row]),
        '\t',
      ),
    ],
    [
      'quoted CSV',
      join(
        ROWS.map((row) => row.map((cell) => `"${cell}"`)),
        ',',
      ),
    ],
    [
      'quoted cells and tabs',
      join(
        ROWS.map((row) => row.map((cell) => `"${cell}"`)),
        '\t',
      ),
    ],
    ['Excel’s separator line and empty rows', `sep=;\n${join(ROWS, ';')}\n;;;;;;;;`],
    [
      'reversed columns',
      join(
        ROWS.map((row) => row.toReversed()),
        ',',
      ),
    ],
    ['blank cells under the header', TABLE.replaceAll('.', ' ')],
    ['blank cells, and x for end', TABLE.replaceAll('.', ' ').replaceAll('yes', 'x')],
    ['synonyms', withHeader('Record PG A B C D E F CPL')],
    ['numbered nodes', withHeader('LSN PG 1 2 3 4 5 6 end')],
    ['long names', withHeader('LSN PG Node 1 Node 2 Node 3 Node 4 Node 5 Node 6 End?')],
    ['the names in Figure 3', withHeader('LSN PG A1 B1 C1 D1 E1 F1 end')],
    ['the word end', TABLE.replaceAll('yes', 'END')],
  ])('reads a table with %s', (name, text) => {
    expect(read(text)).toBe(RECORDS);
    const hasOtherText = /title|row of zones|comments|Excel/.test(name);
    expect(summaryOf(text).includes('Skipped')).toBe(hasOtherText);
  });

  it.each([
    [
      `${HEADER}\n0 x x x x . .\n999999999999999 x x . . . .`,
      '0 0 xxxx.. end / 999999999999999 0 xx.... end',
    ],
    [`${HEADER}\n1,007 x x x x . .`, '1007 0 xxxx.. end'],
    [`${headerWith(',')}\n"1,007",x,x,x,x,,`, '1007 0 xxxx.. end'],
    [`${headerWith(';')}\n1 007;x;x;x;x;;`, '1007 0 xxxx.. end'],
    [`${headerWith('\t')}\n1,007\tx\tx\tx\tx\t\t`, '1007 0 xxxx.. end'],
    [`${HEADER}\n1 1 1 1 1 0 0\n2 0 1 1 1 0 0`, '1 0 xxxx.. end / 2 0 .xxx.. end'],
    [`${HEADER}\n1: x, x, x, x, -, -`, '1 0 xxxx.. end'],
    [`${HEADER}\n1 | x x | x x | . .`, '1 0 xxxx.. end'],
    [`${HEADER}\n1 × × × × . .`, '1 0 xxxx.. end'],
    [`${HEADER} end\n1 ✓ ✓ ✓ ✓ ✗ ✗ ✗\n2 ✓ ✓ ✓ ✓ ✗ ✗ ✓`, '1 0 xxxx.. / 2 0 xxxx.. end'],
    [`${HEADER} copies\n1 x . x . x . 3`, '1 0 x.x.x. end'],
    ['LSN copies\n1 6\n2 0', '1 0 xxxxxx end / 2 0 ...... end'],
    ['lsn,pg,copies,end\n1,1,4,\n2,2,3,x', '1 1 xxxx.. / 2 2 xxx... end'],
    [`${headerWith('|')}\n1 | x | x | x | x | |`, '1 0 xxxx.. end'],
    ['LSN group copies\n501 1 6\n502 2 3', '501 1 xxxxxx end / 502 2 xxx... end'],
  ])('reads %j', (text, records) => {
    expect(read(text)).toBe(records);
  });

  it.each([
    ['LSN copies\n1 4', /placed on the first nodes.*SCLs.*counting copies.*recovery/],
    [`${HEADER}\n1 × × × × . .`, /“×” is held, and “\.” is missing\./],
    [`${HEADER} end\n1 x x x x . .`, /No record ends a mini-transaction\.$/],
    [`My log\n${HEADER}\n1 x x x x . .`, /Skipped line 1 \(“My log”\)/],
    [`${HEADER}\n2 x x x x . .\n1 x x x x . .`, /Sorted by LSN/],
  ])('says how it read %j', (text, notice) => {
    expect(summaryOf(text)).toMatch(notice);
  });

  it.each([
    [TABLE.replace('503', '502'), 'Line 4: LSN 502 is already on line 3.'],
    [`\n# a\n${TABLE.replace('503', '5O3')}`, 'Line 6: “5O3” is not an LSN.'],
    [TABLE.replace('501', 'S01'), 'Line 2: “S01” is not an LSN.'],
    [TABLE.replace('501', '#REF!'), 'Line 2: “#REF!” is not an LSN.'],
    [TABLE.replace('503', '#503'), 'Line 4: “#503” is not an LSN.'],
    [`${HEADER}\n-1 x x x x x x`, 'Line 2: “-1” is not an LSN.'],
    [`${HEADER}\n1.007 x x x x x x`, 'Line 2: “1.007” is not an LSN.'],
    [`${headerWith(',')},end\n1,007,x,x,x,x,x,x`, 'Line 2: “007” is not a mark.'],
    [`${HEADER}\n1000000000000000 x x x x x x`, 'Line 2: An LSN can have at most 15 digits.'],
    [TABLE.replace('503  1', '503   '), 'Line 4: The group is missing.'],
    [TABLE.replace('.', '?'), 'Line 3: “?” is not a mark.'],
    [TABLE.replace('yes', 'T1'), 'Line 3: The cell for end is “T1”.'],
    [TABLE.replace('.  .\n', '.\n'), 'Line 4: This row has 7 values for'],
    [TABLE.replace('504', 'What is the VDL?\n504'), 'Line 5: This line fits no layout.'],
    [`${HEADER}\n501 oops\n502 x x x x x x`, 'Line 2: This row has 2 values for'],
    [`${HEADER}\n501 x x x x x x\n502 x x x x x`, 'Line 3: This row has 6 values for'],
    [`${headerWith(',')}\n501,x,x,x,.,x`, 'Line 2: This row has 6 values for'],
    [
      `${headerWith(',')},end\n501,x,x,x,x,x,yes`,
      'Line 2: This row has only five cells before “yes”.',
    ],
    [`${HEADER}\n501 x x x x x x x`, 'Line 2: “x” is in a column that line 1 does not name.'],
    [`${HEADER}\n501 x x   x x x`, 'Line 2: This row has 6 values for'],
    [
      `${HEADER} end\n501 x x x x x x x\n502 x   x x x x x`,
      'Line 3: This row has 7 values for 8 columns.',
    ],
    ['id;end;u;v;w;p;q;r\n501;x;x;x;x;.;.;x', 'Line 2: This row has no header.'],
    [
      `${headerWith(',')}\n1,✓,✓,✓,✓,✓,\n2,✓,✓,✓,✓,x,x`,
      'Line 3: Beside “✓” and a blank, “x” could mean yes or no.',
    ],
    [`${HEADER}\n1 x x x x ✗ ✗`, 'Line 2: Beside “x”, “✗” could mean yes or no.'],
    [`${headerWith(',')}\n1,✗,✗,,,,`, 'Line 2: Beside a blank, “✗” could mean yes or no.'],
    [`${HEADER}\n1 ○ ○ ○ ○ × ×`, 'Line 2: Beside “○”, “×” could mean yes or no.'],
    ['LSN A1 A2 B1 B2 C1 end\n1 x x x x x', 'Line 1: A protection group has six nodes'],
    [join(ROWS, ',').replace('end', 'MTR'), 'Line 2: MTR must name each record’s mini-transaction'],
    [withHeader('LSN group A1 A1 B1 B2 C1 C2 end'), 'Line 1: The node “A1” appears twice.'],
    [
      `${HEADER} copies\n1 x . x . x . 4`,
      'Line 2: The number of copies is 4, but the cells show 3.',
    ],
    ['LSN copies\n1 7', 'Line 2: The number of copies is “7”.'],
    [`${headerWith(',')}\n501,"x,x,x,x,x,x`, 'Line 2: “"x” is not a mark.'],
    ['LSN 501 502\nA1 x x\nA2 x .\nB1 x .', 'Line 2: A protection group has six nodes'],
    ['PK\u0003\u0004\0\0', 'Line 1: This is not plain text.'],
    ['', 'The table has no records.'],
    [HEADER, 'The table has no records.'],
    [
      'LSN group copies\n1 0 6\n2 1 6\n3 2 6\n4 3 6',
      'Line 5: A log can have at most 3 protection groups',
    ],
  ])('refuses %j', (text, problem) => {
    expect(read(text).slice(0, problem.length)).toBe(problem);
  });

  it.each([
    [NO_HEADER, 'Line 1: This row has no header.'],
    [`# ${TABLE}`, 'Line 2: This row has no header.'],
    ['501 xxxx..', 'Line 1: This line fits no layout.'],
    ['501 6\n502 3', 'Line 1: This line fits no layout.'],
    ['SCL(A1) = 306\nSCL(A2) = 304', 'Line 1: This line fits no layout.'],
    ['SCLs: A2=304, A1=306, B1=305, B2=302, C1=306, C2=303', 'Line 1: This line fits no layout.'],
  ])('does not guess the layout of %j, and names those that work', (text, problem) => {
    expect(read(text)).toContain(`${problem} ${LAYOUT_HINT}`);
  });

  it('offers the usual header if it fits the rows', () => {
    const row = '501 x x x x . .';
    expect(findAnswers(row)).toEqual([[HEADER, `${HEADER}\n${row}`]]);
    expect(findAnswers(NO_HEADER)).toEqual([]);
  });

  it('takes 32 records and no more', () => {
    const rows = (length: number) =>
      [HEADER, ...Array.from({ length }, (_, i) => `${i} x x x x . .`)].join('\n');
    expect(parseTable(rows(32)).ok).toBe(true);
    expect(read(rows(33))).toBe(
      'Line 34: A log can have at most 32 records, and this table has more.',
    );
    expect(read(rows(5000))).toBe(
      'A log can have at most 32 records, and this text has 5,001 lines.',
    );
  });

  it('takes 100 kB and no more', () => {
    const tooLarge = err('The table is larger than the limit of 100 kB.');
    expect(read(TABLE.padEnd(MAX_TABLE_BYTES, '\n'))).toBe(RECORDS);
    expect(parseTable(TABLE.padEnd(MAX_TABLE_BYTES + 1, '\n'))).toEqual(tooLarge);
    expect(parseTable('✓'.repeat(MAX_TABLE_BYTES / 2))).toEqual(tooLarge);
  });
});
