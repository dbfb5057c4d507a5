import { describe, expect, it } from 'vitest';
import { formatFromText } from '../../import/file-format.ts';
import { planFileImport } from '../../import/plan-file.ts';
import { parseSql, toPlainSql } from '../../parse-sql.ts';
import { splitStatements } from '../split-sql.ts';
import { messagesOf } from '../sql-reading.ts';

const block = (code: string, label = 'sql'): string => `\`\`\`${label}\n${code}\n\`\`\`\n`;

async function read(text: string, answer = true) {
  const reading = await toPlainSql(text, () => answer);
  const runs = splitStatements(reading.sql).map(({ normalized }) => normalized);
  return { runs, questions: reading.doubts.length, messages: messagesOf(reading) };
}

describe('a change with a label', () => {
  const change = block('DELETE FROM t;');

  it.each([
    ...['Wrong:', '**Bad**', '## Incorrect', 'Don’t:', "__Don't do this__", '❌', 'Avoid:'],
    ...['1. The wrong way', 'Example 2 (bad):', 'This is wrong:', '<b>Bad example</b>'],
    ...['### Wrong\n\nIt changes every row.', 'Unsafe:\nIt has no condition.', 'Anti-pattern #1'],
  ])('asks below %j', async (label) => {
    expect(await read(`${label}\n\n${change}`, false)).toMatchObject({ runs: [], questions: 1 });
  });

  it.each([
    ...['Right:', 'Fix the wrong price:', 'Don’t forget to clean up:', '## Bad data'],
    ...['Wrong! Use this instead:', '## Wrong\nIt is slow.\n## Right', 'Avoid locks with this:'],
    'The value is wrong, so fix it:',
  ])('runs below %j', async (label) => {
    expect(await read(`${label}\n\n${change}`)).toMatchObject({ questions: 0 });
  });
});

describe('a caution beside a change', () => {
  const texts = (code: string) => [
    `${block(code)}> **Warning:** this deletes every row.`,
    `${block(code)}Do not run it in production.`,
    `Instead of this:\n${block(code)}`,
    `Be careful! If you omit the WHERE clause, all rows go:\n${block(code)}`,
  ];

  it.each(texts('DELETE FROM t;'))('asks if it changes every row: %j', async (text) => {
    expect(await read(text, false)).toMatchObject({ runs: [], questions: 1 });
  });

  it.each(texts('DELETE FROM t WHERE id = 1;'))('runs with a condition: %j', async (text) => {
    expect(await read(text)).toMatchObject({ runs: ['DELETE FROM t WHERE id = 1'], questions: 0 });
  });

  it('leaves a line that introduces the next block to that block', async () => {
    const text = `${block('DELETE FROM t;')}Do not run this:\n${block('DROP TABLE t;')}`;
    expect(await read(text, false)).toMatchObject({ runs: ['DELETE FROM t'], questions: 1 });
  });
});

it('takes no sentence that quotes a condition for the rest of a statement', async () => {
  const text = `${block('DELETE FROM t')}and then add \`WHERE id = 1\` before you run it.`;
  expect(await read(text)).toMatchObject({ runs: ['DELETE FROM t'], questions: 1 });
});

it.each([
  ...['WHERE id = 1', '`WHERE id = 1`', '- WHERE id = 1', '1. `WHERE id = 1`.', 'WHERE id = 1.'],
  ...['> WHERE id = 1', 'Add this:\n\n    WHERE id = 1;', '`WHERE id = 1` keeps the others.'],
])('no answer separates a DELETE from %j below its block', async (below) => {
  const text = `${block('DELETE FROM t')}${below}`;
  expect(await read(text)).toMatchObject({ runs: ['DELETE FROM t WHERE id = 1'], questions: 1 });
  expect((await read(text, false)).runs).toEqual([]);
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
      questions: 0,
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

it('reports an error in a lone block at its line', async () => {
  const problem = expect.stringContaining('line 3, column');
  expect(await parseSql(block('SELECT *\nFRUM t;'))).toEqual({ ok: false, problem });
});

describe('a CSV file', () => {
  const plan = (text: string) => planFileImport({ name: 'a', format: 'csv', text, warnings: [] });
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
