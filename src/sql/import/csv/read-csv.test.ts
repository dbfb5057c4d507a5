import { describe, expect, it } from 'vitest';
import { runAndGetLastOutcome } from '../../integration/run-sql.testkit.ts';
import type { ReadingOptions } from '../reading.ts';
import { readCsv } from './read-csv.ts';

/** Reads text in which `⏎` is a line break, and flattens the result for short assertions. */
function read(text: string, options: ReadingOptions = {}) {
  const result = readCsv('t', text.replaceAll('⏎', '\n'), options);
  if (!result.ok) throw new Error(result.problem);
  const { table, reading, columns } = result.value;
  return {
    table,
    columns,
    names: columns.map(({ name }) => name).join(),
    rows: table.rows.map(([, row]) => row).join(' '),
    facts: reading.facts.map(({ label, value }) => `${label}: ${value}`),
    choices: reading.choices,
    choiceIds: reading.choices.map(({ id }) => id),
  };
}

/** Reads cells, separated by `|`, as the second column of a table. */
function readColumn(cells: string, name = 'v') {
  const lines = cells.split('|').map((cell, i) => `${i + 1}\t${cell}`);
  const { table, columns, choiceIds } = read([`id\t${name}`, ...lines].join('\n'));
  const values = table.rows.map(([, row]) => row.replace(/^\(\d+, '?|'?\)$/g, '')).join('|');
  return { ...columns[1], values, choiceIds };
}

describe('separators', () => {
  it.each([
    ['id,v⏎1,a;b;c⏎2,d', 'Comma', "(1, 'a;b;c') (2, 'd')"],
    ['id;v, w, x⏎1;a⏎2;b', 'Semicolon', "(1, 'a') (2, 'b')"],
    ['Sales, by item⏎id|v⏎1|a⏎2|b', 'Pipe', "(1, 'a') (2, 'b')"],
    ['id\tv⏎1\t"Big" Al⏎2\t5" disk', 'Tab', `(1, '"Big" Al') (2, '5" disk')`],
    ['\ufeffsep=:⏎id:v⏎1:a,b', '“:”, set by line 1', "(1, 'a,b')"],
    ['"id";"v"\r"1";"a;""b"""\r\x1a', 'Semicolon', `(1, 'a;"b"')`],
    ['id, v\r\n1, "a, b" \r\n', 'Comma', "(1, 'a, b')"],
    ['id⏎1⏎2', 'None (one column)', '(1) (2)'],
  ])('splits %j', (text, separator, rows) => {
    const result = read(text);
    expect([result.facts[0], result.rows, result.choices]).toEqual([
      `Separator: ${separator}`,
      rows,
      [],
    ]);
  });
});

describe('column types', () => {
  it.each([
    ['9,50|10,00', 'DECIMAL(15, 2)', '9.50|10.00'],
    ['1.234,5|1.500', 'DECIMAL(15, 1)', '1234.5|1500'],
    ['1,234.5|1,23,456|.5', 'DECIMAL(15, 1)', '1234.5|123456|0.5'],
    ["1 500|2\u00a0500|3\u202f500|4'500|5’500", 'BIGINT', '1500|2500|3500|4500|5500'],
    ['+1|−2|3-|(4)|-0|１２| 7 ', 'BIGINT', '1|-2|-3|-4|0|12|7'],
    ['$5|-$6|$(7)|($1,000.50)|8|$ -', 'DECIMAL(15, 2)', '5|-6|-7|-1000.50|8|NULL'],
    ['12,5 %|0|7%', 'DECIMAL(15, 1)', '12.5|0|7'],
    ['1.5E+03|2e-3|9.9E-01|12.5e-1', 'DECIMAL(15, 3)', '1500|0.002|0.99|1.25'],
    [
      '6.6e-34|0.30000000000000004|1E+20',
      'DOUBLE',
      '6.6e-34|0.30000000000000004|100000000000000000000',
    ],
    ['9|NULL|\\N|NA|n/a|#N/A|-|#DIV/0!|', 'BIGINT', `9${'|NULL'.repeat(8)}`],
    ['DE|NA|-|NULL|\\N|Null', 'VARCHAR(255)', 'DE|NA|-|NULL|NULL|Null'],
    ['true|FALSE|', 'BOOLEAN', '1|0|NULL'],
    ['13.02.2023|01.12.2024', 'DATE', '2023-02-13|2024-12-01'],
    ['2/13/2023|12/1/2024|0000-00-00', 'DATE', '2023-02-13|2024-12-01|NULL'],
    ['2023/2/3|2023年2月4日|5 Feb 2023', 'DATE', '2023-02-03|2023-02-04|2023-02-05'],
    ['Mon, February 6th, 2023|7. März 2023', 'DATE', '2023-02-06|2023-03-07'],
    ['2023-02-13T09:30|2/14/2023 12:05 AM', 'DATETIME', '2023-02-13 09:30:00|2023-02-14 00:05:00'],
    [
      '2024/02/13 3:04:05 PM GMT+1|2024/02/13 3:04:05 PM GMT+5:30',
      'DATETIME',
      '2024-02-13 14:04:05|2024-02-13 09:34:05',
    ],
    ['2024-01-01T00:30:00.250+01:00', 'DATETIME(2)', '2023-12-31 23:30:00.25'],
    ['9:30 AM|1:05 pm', 'VARCHAR(8)', '09:30|13:05'],
  ])('reads %j as %s', (cells, type, values) => {
    expect(readColumn(cells)).toMatchObject({ type, values, choiceIds: [] });
  });

  it.each([
    ['1|2|about 3', '“about 3” on line 4 is not a number'],
    ['12345|01234', '“01234” on line 3 has a leading zero'],
    ['1|4111111111111111', '“4111111111111111” on line 3 has more than 15 digits'],
    ['1|+4915112345678', '“+4915112345678” on line 3 looks like a phone number'],
    ['192.168.100.200', '“192.168.100.200” on line 2 looks like an IP address'],
    ['12E3|45E1', '“12E3” on line 2 is not a number or a date'],
    ['1.2.10|1.3.11', '“1.2.10” on line 2 is not a number or a date'],
    ['$1|€2', '“€2” on line 3 is not in $, unlike other values'],
    ['5%|0.5', '“0.5” on line 3 is not in %, unlike other values'],
    ['1.5|2.5|3,5', '“3,5” on line 4 is a number in a different format from the others'],
    [
      '13/1/2024|1/13/2024',
      '“1/13/2024” on line 3 is a date in a different format from the others',
    ],
    ['2023-02-28|2023-02-29', '“2023-02-29” on line 3 is not a valid date'],
  ])('keeps %j as text and names the cell', (cells, reason) => {
    expect(readColumn(cells)).toMatchObject({
      values: cells,
      note: `Kept as text because ${reason}.`,
    });
  });

  it('keeps version numbers as text', () => {
    expect(readColumn('1.1|1.10', 'App version').values).toBe('1.1|1.10');
    expect(readColumn('1.1|1.10', 'App version').note).toContain('looks like a version number');
    expect(readColumn('1.1|1.10', 'conversion').type).toBe('DECIMAL(15, 2)');
  });

  it('keeps the text of Excel formulas and of a quoted NULL', () => {
    expect(read('id,a,b⏎1,="007","NULL"⏎2,"=""12""",NULL').rows).toBe(
      "(1, '007', 'NULL') (2, '12', NULL)",
    );
  });

  it('points out invisible characters in text', () => {
    expect(readColumn('a|" b"').note).toContain('invisible characters of “ b” on line 3 were kept');
  });

  it('states each conversion', () => {
    expect(readColumn('5,5 €|NA').note).toBe(
      'Values were converted: “5,5 €” on line 2 is 5.5. The sign “€” was removed. “NA” on line 3 was read as NULL.',
    );
  });
});

describe('layout', () => {
  it.each([
    ['Sales,,⏎id,name,qty⏎1,a,9⏎2,b,8', 'Lines above the table skipped: Line 1'],
    ['Account:,12⏎,,⏎id,name,qty⏎1,a,9⏎2,b,8', 'Lines above the table skipped: Line 1'],
    ['# a, "b" c⏎id,name,qty⏎1,a,9⏎#2⏎2,b,8', 'Skipped as comments: Line 4'],
    ['id,name,qty⏎1,a,9⏎2,b,8⏎# Closed⏎#3,c⏎#4,d,7', 'Skipped as comments: Lines 5 and 6'],
    ['id,name,qty⏎1,a,9⏎ ⏎,,⏎2,b,8', 'Empty lines skipped: Lines 3 and 4'],
    [',id,name,,qty,⏎,1,a,,9,⏎,2,b,,8,', 'Empty columns skipped: Columns 1, 4, and 6'],
    ['id,name,qty⏎1,a,9⏎id,name,qty⏎2,b,8', 'Skipped as repeated headers: Line 3'],
    ['|id|name|qty|⏎|---|---|---|⏎|1|a|9|⏎|2|b|8|', 'Divider lines skipped: Line 2'],
    ['id,name,qty⏎1,a,9,⏎2,b,8', 'Extra empty cells (ignored): Line 2'],
    ['a,b,c⏎d,e,f⏎⏎id,name,qty⏎1,a,9⏎2,b,8', 'Lines above the table skipped: Lines 1 and 2'],
    ['Item,Item,Stock⏎id,name,qty⏎1,a,9⏎2,b,8', 'Lines above the table skipped: Line 1'],
    ['id,name,qty⏎,,kg⏎1,a,9⏎2,b,8', 'Skipped as units or a second header: Line 2'],
    ['id,name,qty⏎1,a,9⏎Subtotal,,9⏎2,b,8', 'Skipped as subtotals: Line 3'],
    ['id,name,qty⏎1,a,9⏎2,b,8⏎Average,,8.5⏎Max,,9', 'Skipped as statistics: Lines 4 and 5'],
    [
      'id,name,qty⏎1,a,9⏎2,b,8⏎Total,,17⏎Source: us',
      'Skipped as a total or a footer: Lines 4 and 5',
    ],
  ])('finds the table in %j', (text, fact) => {
    expect(read(text)).toMatchObject({
      names: 'id,name,qty',
      rows: "(1, 'a', 9) (2, 'b', 8)",
      facts: expect.arrayContaining([fact]),
    });
  });

  it.each([
    [',name⏎0,a⏎1,b', 'column_1,name', "(0, 'a') (1, 'b')"],
    ['#,name⏎1,a', '#,name', "(1, 'a')"],
    ['land,2022,2023⏎DE,5,6', 'row_id,land,2022,2023', "(1, 'DE', 5, 6)"],
    ['branch,2025⏎N,A+1⏎S,B+2', 'row_id,branch,2025', "(1, 'N', 'A+1') (2, 'S', 'B+2')"],
    ['branch,2025⏎N,40⏎S,7', 'row_id,branch,2025', "(1, 'N', 40) (2, 'S', 7)"],
    [
      'pupil,2025-03-01⏎Al,in⏎Bo,out',
      'row_id,pupil,2025-03-01',
      "(1, 'Al', 'in') (2, 'Bo', 'out')",
    ],
    [
      'Up,2009⏎It,2017⏎Us,2019',
      'row_id,column_1,column_2',
      "(1, 'Up', 2009) (2, 'It', 2017) (3, 'Us', 2019)",
    ],
    ['# Colors⏎code,name⏎#f00,red', 'row_id,code,name', "(1, '#f00', 'red')"],
    ['# Lookups⏎code,n⏎a,1⏎#N/A,2', 'row_id,code,n', "(1, 'a', 1) (2, NULL, 2)"],
    ['code,name⏎#f00,red', 'row_id,code,name', "(1, '#f00', 'red')"],
    [
      'title,n⏎Up,1⏎It,2⏎Total Recall,7',
      'row_id,title,n',
      "(1, 'Up', 1) (2, 'It', 2) (3, 'Total Recall', 7)",
    ],
    ['id,a,b⏎1,x⏎2,y,3', 'id,a,b', "(1, 'x', NULL) (2, 'y', 3)"],
    ['row_id,a,A,a_3,"b⏎`c`"⏎x,1,2,3,4', 'row_id_2,row_id,a,A_3,a_3_4,b c', "(1, 'x', 1, 2, 3, 4)"],
    [
      'name,a,b⏎Al,off,off⏎Bo,1,2',
      'row_id,name,a,b',
      "(1, 'Al', 'off', 'off') (2, 'Bo', '1', '2')",
    ],
    ['id,name⏎', 'id,name', ''],
  ])('keeps every row and column of %j', (text, names, rows) => {
    expect(read(text)).toMatchObject({ names, rows });
  });

  it('names the columns beyond the limit', () => {
    const header = Array.from({ length: 33 }, (_, i) => `c${i}`).join();
    const { columns, facts } = read(`${header}⏎x${',1'.repeat(32)}`);
    expect([columns.length, facts.at(-1)]).toEqual([
      32,
      'Columns skipped (the limit is 32): 32 and 33',
    ]);
  });
});

describe('ambiguous files', () => {
  it.each([
    ['Nr;Menge⏎1;1.500⏎2;12', '(1, 1500) (2, 12)', "(1, '1.500') (2, '12')"],
    ['id,v⏎1,"1,500"', '(1, 1500)', "(1, '1.500')"],
    ['id;a;b⏎1;1.500;0.5', "(1, '1.500', '0.5')", "(1, 1500, '0.5')"],
    ['id,d⏎1,01/02/2024', "(1, '2024-01-02')", "(1, '2024-02-01')"],
    ['id,d⏎1,01.02.2024', "(1, '2024-02-01')", "(1, '2024-01-02')"],
    [
      'id,a,b⏎1,1/2/2024,13/2/2024',
      "(1, '2024-02-01', '2024-02-13')",
      "(1, '2024-01-02', '2024-02-13')",
    ],
    ['id,d⏎1,3-Feb-45', "(1, '2045-02-03')", "(1, '1945-02-03')"],
    ['id,date⏎1,44970', '(1, 44970)', "(1, '2023-02-13')"],
    ['1,Ann⏎2,Bob', "(1, 'Ann') (2, 'Bob')", "(2, 'Bob')"],
    ['Ann,Rome⏎Bob,Oslo', "(1, 'Bob', 'Oslo')", "(1, 'Ann', 'Rome') (2, 'Bob', 'Oslo')"],
    ['tag,n⏎a,1⏎#b,2', "(1, 'a', 1) (2, '#b', 2)", "(1, 'a', 1)"],
    ['id,n⏎1,1⏎Total,1', '(1, 1)', "(1, '1', 1) (2, 'Total', 1)"],
    ['"id,v"⏎"1,a"⏎"2,b"', "(1, 'a') (2, 'b')", "(1, '1,a') (2, '2,b')"],
    ['Preis⏎9,50⏎10,25', "(1, '9.50') (2, '10.25')", '(9, 50) (10, 25)'],
  ])('takes the likelier reading of %j and offers the other', (text, likelier, other) => {
    const { rows, choices } = read(text);
    expect([rows, choices.length]).toEqual([likelier, 1]);
    const { id, alternatives } = choices[0]!;
    const changed = read(text, { [id]: alternatives[0]!.value });
    expect(changed.rows).toBe(other);
    expect(read(text, { [id]: changed.choices[0]!.alternatives[0]!.value }).rows).toBe(likelier);
  });

  it.each([
    ['v', '01/11/2024|01/12/2024|01/01/2025', '2024-11-01'],
    ['v', '11.01.2024|12.01.2024|01.01.2025', '2024-11-01'],
    ['v', '01/10/2024|01/07/2024|01/04/2024|01/01/2024', '2024-10-01'],
    ['month', '01/02/2024|01/03/2024|01/04/2024', '2024-02-01'],
    ['v', '05/01/2024|12/01/2024|02/02/2024|09/02/2024|01/03/2024', '2024-01-05'],
    ['v', '01/02/2024|01/03/2024|01/04/2024|01/05/2024|01/06/2024', '2024-01-02'],
  ])('starts the series %s, %s on %s, and offers the other reading', (name, cells, first) => {
    const { values, choiceIds } = readColumn(cells, name);
    expect([values.split('|')[0], choiceIds]).toEqual([first, ['date-order']]);
  });

  it('says which reading was taken', () => {
    expect(read('Nr;Menge⏎1;12⏎2;1.500').choices).toEqual([
      {
        id: 'decimal-mark',
        message:
          '“1.500” on line 3 could be 1500 or 1.5. Column Menge was read with a decimal comma, so it is 1500.',
        alternatives: [{ value: '.', label: 'Read as 1.5' }],
      },
    ]);
  });
});

describe('refusals', () => {
  it.each([
    ['', 'The file is empty.'],
    ['\ufeff \r\n,,\n\x1a', 'The file is empty.'],
    ['id,name\n1,"Ann\n2,Bob', 'Line 2 opens a quote (") that is never closed.'],
    ['id,name\n1,"Ann\n2,"Bob"', 'Line 2 opens a quote (") that is not closed'],
    ['id,"name\n1,Ann', 'Line 1 opens a quote'],
    ['id;v\n1;"a\n2;9,5\n3;4,5\n4;1,5', 'Line 2 opens a quote'],
    ['id,name\r\n1,"a\r\nb"\r\n2,"say "hi""', 'Line 4 has text after a closing quote'],
    ['sep=,\nid,name\n\n1,Lee, Ann\n2,Bob', 'Line 4 has 3 cells, but the header on line 2 has 2.'],
    ['name,city\nAnn,Rome\nBob,a,b,c', 'Line 3 has 4 cells'],
    ['id,v\n1,a\n\ncode,price,n\nx,1.5,1', 'Line 4 has 3 cells'],
    ['<!DOCTYPE html><p>Sign in, please', 'This is an HTML or XML document'],
    [
      String.fromCharCode(...Array.from({ length: 500 }, (_, i) => 1 + ((i * 37) % 255))),
      'This is a binary file',
    ],
  ])('refuses file %# and names the cause', (text, problem) => {
    expect(readCsv('t', text, {})).toEqual({
      ok: false,
      problem: expect.stringContaining(problem),
    });
  });
});

it.each([
  ['Nr;Preis⏎1;9,50⏎2;10,00', 'SELECT MAX(Preis) FROM t', ['10.00']],
  ['Nr;Menge⏎1;1.500⏎2;12', 'SELECT SUM(Menge) FROM t', [1512]],
  ['id,qty⏎1,9⏎2,10⏎3,NULL', 'SELECT MAX(qty) FROM t', [10]],
  ['id;d⏎1;01.12.2024⏎2;13.02.2023', 'SELECT d FROM t ORDER BY d', ['2023-02-13', '2024-12-01']],
  ['id,name⏎1,Zoe\u0308', "SELECT id FROM t WHERE name = 'Zo\u00eb'", [1]],
  ['1,Ann⏎2,Bob', 'SELECT COUNT(*) FROM t', [2]],
  ['Sales,,⏎id,name,qty⏎1,a,9', 'SELECT SUM(qty) FROM t', [9]],
  ['id,ok,x⏎1,TRUE,1e-30⏎2,false,-2', 'SELECT x FROM t WHERE ok = TRUE', [1e-30]],
  ['id,at⏎1,2024-01-01T10:00:00.5Z', 'SELECT at FROM t', ['2024-01-01 10:00:00.5']],
  [
    `id,select,a.b,it's,"x ""y""",50%,a\\,größe;⏎1,2,3,4,5,6,7,8`,
    'SELECT * FROM t',
    [1, 2, 3, 4, 5, 6, 7, 8],
  ],
])('the table from %j answers %s', async (text, query, values) => {
  const { create, rows } = read(text).table;
  const inserts = rows.map((row) => row.join(' '));
  const outcome = await runAndGetLastOutcome(
    'CREATE DATABASE d; USE d',
    create!,
    ...inserts,
    query,
  );
  expect(typeof outcome === 'string' ? outcome : outcome?.flat()).toEqual(values);
});

describe('a row that fits its columns', () => {
  it.each([
    ['brand,price⏎Shell,1.85⏎Aral,1.82⏎Total,1.79', 3, 2],
    ['item,n⏎a,1⏎b,2⏎Total,3', 3, 2],
    ['item,n,note⏎a,1⏎b,2,x⏎Total,3', 3, 2],
    ['code,n⏎1,1⏎2,2⏎B7,4⏎Total,7', 4, 3],
    ['id,name,qty⏎1,a,9⏎2,b,8⏎,,17', 3, 2],
    ['film,n⏎Up,1⏎It,2⏎Total Recall,3', 3, 2],
    ['item,n⏎a,1⏎Subtotal,1⏎b,2', 3, 2],
    ['name,score⏎Ann,90⏎Bob,80⏎Mean,85⏎Max,90', 4, 2],
    ['name,score⏎Ann,90⏎Bob,80⏎⏎Mary Ann,', 3, 2],
    ['a,b⏎-,-⏎1,2⏎3,4', 3, 2],
    ['# Tags⏎tag,n⏎a,1⏎#b,2', 2, 1],
    ['name,n⏎a,1⏎# of users,⏎b,2', 3, 2],
    ['name,city⏎Ann,Rome⏎name,city⏎Bob,Oslo', 3, 2],
  ])('is imported from %j, and the user may skip it', (text, all, fewer) => {
    const { table, choices } = read(text);
    const { id, alternatives } = choices.at(-1)!;
    const skipped = read(text, { [id]: alternatives[0]!.value }).table;
    expect([table.rows.length, skipped.rows.length]).toEqual([all, fewer]);
  });

  it('is no title in a file without a header', () => {
    expect(read('Ann,,⏎Bob,1,2⏎Cy,3,4', { header: 'none' }).table.rows).toHaveLength(3);
    expect(read('Sales,,⏎1,1,2⏎2,3,4', { header: 'none' }).table.rows).toHaveLength(2);
  });

  it('stays although the note below it is skipped', () => {
    expect(read('brand,price⏎Shell,2⏎Total,1⏎⏎Source: us').rows).toBe(
      "(1, 'Shell', 2) (2, 'Total', 1)",
    );
  });
});
