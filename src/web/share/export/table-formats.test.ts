import { describe, expect, it } from 'vitest';
import { type ExportedTable, toCsv, toJson } from './table-formats.ts';

const LINK = 'https://example.test/#v1.d.abc&t=1ms';

const table = (rows: ExportedTable['rows']): ExportedTable => ({
  name: 'events',
  columns: [
    { key: 'atUs', heading: 'Time (µs, simulated)' },
    { key: 'says', heading: 'What happened' },
  ],
  rows,
  range: 'Events 1 to 2 of 2.',
  link: LINK,
  scenario: 'First, "write"',
  seed: 7,
});

const BOM = '\ufeff';

describe('toCsv', () => {
  it('adds a byte order mark only if the text is not ASCII', () => {
    expect(toCsv(table([[1, 'a']])).startsWith(BOM)).toBe(true);
    const columns = [{ key: 'n', heading: 'Number' }];
    expect(toCsv({ ...table([[1]]), columns }).startsWith(BOM)).toBe(false);
    expect(toCsv({ ...table([['R1 → A1']]), columns }).lastIndexOf(BOM)).toBe(0);
  });

  it('starts with the column headings and puts the link in the first row', () => {
    const rows = [
      [1, 'a'],
      [2, 'b'],
    ];
    expect(toCsv(table(rows)).split('\n')).toEqual([
      `${BOM}"Time (µs, simulated)",What happened,Link to this moment (first row)`,
      `1,a,${LINK}`,
      '2,b,',
      '',
    ]);
    expect(toCsv({ ...table(rows), link: `#${'x'.repeat(40_000)}` })).toContain('\n1,a,\n');
  });

  it.each(['=1+1', '+1', '-1', '@cmd', '\tx', '\rx', '\nx', '＝1+1', '＠cmd'])(
    'escapes a cell that a spreadsheet would run as a formula: %j',
    (text) => {
      expect(toCsv(table([[1, text]]))).toMatch(`\n1,`);
      expect(toCsv(table([[1, text]])).replaceAll('"', '')).toContain(`1,'${text}`);
    },
  );

  it.each([';', '\t', '\n'])(
    'escapes a formula after %j, which a spreadsheet may treat as a separator',
    (end) => {
      expect(toCsv(table([[1, `a${end}=1+1`]]))).toContain(`a${end}'=1+1`);
      expect(toCsv(table([[1, `a${end}\r\nb`]]))).toContain(`a${end}\r\nb`);
    },
  );

  it('leaves numbers unescaped and writes null as an empty cell', () => {
    expect(toCsv(table([[-5, null]])).split('\n')[1]).toBe(`-5,,${LINK}`);
  });

  it('quotes cells that contain commas, quotes or newlines', () => {
    expect(toCsv(table([[1, 'a, "b"\nc']]))).toContain('"a, ""b""\nc"');
  });
});

describe('toJson', () => {
  it('starts with the link and includes the column headings', () => {
    const text = toJson(table([[1, '=1']]));
    const data = JSON.parse(text);
    expect(Object.keys(data)[0]).toBe('link');
    expect(data).toEqual({
      link: LINK,
      scenario: 'First, "write"',
      seed: 7,
      simulated: true,
      range: 'Events 1 to 2 of 2.',
      columns: { atUs: 'Time (µs, simulated)', says: 'What happened' },
      events: [{ atUs: 1, says: '=1' }],
    });
  });
});
