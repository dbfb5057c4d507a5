import { describe, expect, it } from 'vitest';
import { formatFromText } from '../../import/file-format.ts';
import { planFileImport } from '../../import/plan-file.ts';
import { parseSql, toPlainSql } from '../../parse-sql.ts';
import { block, previewFor, statementsOf } from '../preview.testkit.ts';
import { needsPreview } from '../preview.ts';
import { messagesOf } from '../sql-reading.ts';

async function read(text: string) {
  const reading = await toPlainSql(text);
  const runs = statementsOf(reading.sql);
  return { runs, isPreviewed: needsPreview(reading), messages: messagesOf(reading) };
}

it.each(['Wrong:', 'Right:', '## Incorrect', 'Nicht ausführen!', '<b>Example</b>'])(
  'shows a change beside %j before it runs, whatever the words mean',
  async (label) => {
    const change = block('DELETE FROM t;');
    expect(await previewFor(`${label}\n${change}`)).toBe(`-- ${label}\nDELETE FROM t;`);
    expect(await previewFor(`${change}${label}`)).toBe(`DELETE FROM t;\n-- ${label}`);
  },
);

it.each([
  `${block('DELETE FROM t')}and then add \`WHERE id = 1\` before you run it.`,
  `${block('DELETE FROM t;')}WHERE id = 1`,
])('skips a change of every row whose condition it cannot join, in %j', async (text) => {
  expect(await read(text)).toMatchObject({ runs: [], isPreviewed: true });
});

it.each([
  ...['WHERE id = 1', '`WHERE id = 1`', '- WHERE id = 1', '1. `WHERE id = 1`.', 'WHERE id = 1.'],
  ...['> WHERE id = 1', 'Add this:\n\n    WHERE id = 1;', '`WHERE id = 1` keeps the others.'],
])('does not separate a DELETE from %j below its block', async (below) => {
  const text = `${block('DELETE FROM t')}${below}`;
  expect(await read(text)).toMatchObject({
    runs: ['DELETE FROM t WHERE id = 1'],
    isPreviewed: true,
  });
  for (const line of below.split('\n'))
    expect(await previewFor(text)).toContain(line.trim().replace(/;$/, ''));
});

it('keeps a stray AND below a finished statement as a comment', async () => {
  const change = 'DELETE FROM t WHERE id = 1;';
  expect(await previewFor(`${block(change)}AND NOT a = 1`)).toBe(`${change}\n-- AND NOT a = 1`);
});

it('takes a verb on the line of a fence for code, and not for a label', async () => {
  expect((await read(block('; DELETE FROM t;', 'BEGIN'))).runs).toEqual(['BEGIN', 'DELETE FROM t']);
});

it('skips a program that has SQL in a string', async () => {
  const text = `${block('db.run("""\nDELETE FROM t\n""")', 'python')}${block('SELECT 1;')}`;
  expect(await read(text)).toMatchObject({ runs: ['SELECT 1'], isPreviewed: true });
});

describe('a notice says that several sessions run in one', () => {
  it.each([
    ['-- Session 1', '-- Session 2'],
    ['# Connection A', '# Connection B:'],
    ['/* terminal 1 */', '/* in terminal 2 */'],
    ['-- T1', '-- T2'],
    ['session1>', 'session2>'],
    ['', '-- Meanwhile, in another session'],
  ])('for %j and %j', async (first, second) => {
    expect(await read(`${first}\nBEGIN;\n${second}\nCOMMIT;`)).toEqual({
      runs: ['BEGIN', 'COMMIT'],
      isPreviewed: false,
      messages: [expect.stringContaining('Open another session')],
    });
  });

  it.each([
    '-- Session 1\nBEGIN;\n-- Session 1\nCOMMIT;',
    "INSERT INTO t VALUES ('Session 1'),\n('Session 2');",
    '-- the orders of client 1\nSELECT 1;\n-- the orders of client 2\nSELECT 2;',
    'SELECT * FROM\nt1;\nSELECT * FROM\nt2;',
    'SELECT * FROM\nt1\nWHERE a;\nSELECT * FROM\nt2\nWHERE a;',
    'SELECT\n  client_1,\n  client_2\nFROM t;',
  ])('but not for %j', async (text) => {
    expect((await read(text)).messages).toEqual([]);
  });
});

it('reports an error in a lone block at its line in the preview', async () => {
  const problem = expect.stringContaining('line 2, column');
  expect(await parseSql(block('SELECT *\nFRUM t;'))).toEqual({ ok: false, problem });
});

describe('a CSV file', () => {
  const plan = (text: string) => planFileImport({ name: 'a', format: 'csv', text });
  const ROWS = 'id,note\n1,tea\n2,rug';

  it.each([block(ROWS, 'csv'), block(ROWS, 'csv {1}'), `~~~\r\n${ROWS}\r\n~~~`])(
    'loses its fences in %j',
    async (text) => {
      expect((await plan(text)).tables).toEqual((await plan(`\n${ROWS}`)).tables);
      expect(formatFromText(text)).toBe('csv');
    },
  );

  it('keeps the fences in a cell', async () => {
    const { tables } = await plan(`${ROWS}\n3,"Run:\n${block('ls', 'sh')}"`);
    expect(JSON.stringify(tables)).toContain('```sh\\nls\\n```');
  });
});
