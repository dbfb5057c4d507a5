import { beforeAll, describe, expect, it } from 'vitest';
import { importSqlDump } from '../import/dump/read-dump.ts';
import { formatFromText } from '../import/file-format.ts';
import { runAndGetLastOutcome } from '../integration/run-sql.testkit.ts';
import { parseSql } from '../parse-sql.ts';
import { loadMarkdownFor } from './markdown/load-markdown.ts';
import { block, statementsOf } from './preview.testkit.ts';
import { readSql } from './read-sql.ts';
import { describeSkippedSql } from './sql-reading.ts';

/** Returns the statements that run, and those that the messages name. */
function read(text: string) {
  const reading = readSql(text, 'mysql');
  expect(reading.unclearDashes).toEqual([]);
  return {
    runs: statementsOf(reading.sql),
    names: describeSkippedSql(reading).map((message) => /“(.*)”/.exec(message)?.[1]),
  };
}

const ONE = 'DELETE FROM t WHERE id = 1';
const ALL = 'DELETE FROM t';
const BLOCK = block(`${ONE};`);
const TYPED = `mysql> ${ONE};\nQuery OK, 1 row affected (0.01 sec)\n\n`;
const DUPLICATE = "ERROR 1062 (23000): Duplicate entry '1' for key 'PRIMARY'";

beforeAll(() => loadMarkdownFor(BLOCK));

describe('a statement in prose is skipped and named', () => {
  it.each([
    [`${BLOCK}Never run it without a WHERE:\n${ALL};`, ALL],
    [`${BLOCK}**Niemals:**\n\n    DELETE\n    FROM t; -- weg\nDanke.`, `${ALL}; -- weg`],
    [`Don't run this:\n${ALL};\n\nRun this:\n${BLOCK}`, ALL],
    [`${BLOCK}COMMIT; makes it permanent.`, 'COMMIT'],
    [`${BLOCK}UPDATE t\nSET a = 0; is worse`, 'UPDATE t SET a = 0'],
    [`${BLOCK}Never run \`${ALL};\` here.`, ALL],
    [`${BLOCK}To undo it:\nROLLBACK;`, 'ROLLBACK'],
    [`${BLOCK}DELET FROM t;`, 'DELET FROM t'],
    [`${TYPED}Never run it without a WHERE:\n${ALL};`, ALL],
    [`${TYPED}Never run ${ALL};`, ALL],
    [`${TYPED}${ALL}; removes every row`, ALL],
  ])('%j', (text, name) => {
    for (const lineEnd of ['\n', '\r\n', '\r'])
      expect(read(text.replaceAll('\n', lineEnd))).toEqual({ runs: [ONE], names: [name] });
  });

  it('also in the rows of SQLite, which have no frame', () => {
    expect(read(`sqlite> SELECT a FROM t;\n${ALL};`)).toEqual({
      runs: ['SELECT a FROM t'],
      names: [ALL],
    });
  });
});

it.each([
  [`${BLOCK}COMMIT`, 'COMMIT'],
  [`${BLOCK}UPDATE t -- all rows\nSET a = 0;`, 'UPDATE t SET a = 0'],
  [`${BLOCK}DELETE FROM t\n\nWHERE a IN (1,\n\n2);`, 'DELETE FROM t WHERE a IN (1, 2)'],
  [`${BLOCK}SHOW TABLES;`, 'SHOW TABLES'],
  [`${BLOCK}It works.\n\nSELECT a\nFROM t`, 'SELECT a FROM t'],
  [`${TYPED}Now add a row:\nINSERT INTO t VALUES (1);`, 'INSERT INTO t VALUES (1)'],
  [`${TYPED}Now empty it:\n${ALL};\nQuery OK`, ALL],
])('SQL that is no part of the prose runs in %j', (text, sql) => {
  expect(read(text)).toEqual({ runs: [ONE, sql], names: [] });
});

describe('a statement that failed in a transcript is skipped and named', () => {
  it.each([
    `mysql> ${ALL};\n${DUPLICATE}\n${TYPED}`,
    `MariaDB [a]> ${ONE};\nMariaDB [a]> DELETE\n    -> FROM t;\nERROR 1451: No`,
    `mysql> ${ALL}; ${ONE};\n${DUPLICATE}\nQuery OK`,
    `mysql> ${ONE}; ${ALL};\nQuery OK\nRows matched: 1\n\n${DUPLICATE}`,
    `a=# ${ALL};\nERROR:  permission denied\nLINE 1: SELECT a FROM t;\n        ^\na=# ${ONE};`,
    `${ONE};\nDELETE 1\n${ALL};\nERROR:  permission denied\nDETAIL:  Key (id)=(1).`,
    `sqlite> ${ONE};\nsqlite> ${ALL};\nRuntime error: FOREIGN KEY constraint failed (19)`,
  ])('%j', (text) => {
    expect(read(text)).toEqual({ runs: [ONE], names: [ALL] });
  });

  it.each([
    [`mysql> BEGIN;\n${TYPED}mysql> ${ALL};\nERROR 1213 (40001): Deadlock found`, 'ROLLBACK'],
    [`mysql> BEGIN;\n${TYPED}mysql> DROP TABLE u;\nERROR 1051 (42S02): Unknown table`, 'COMMIT'],
    [`a=# BEGIN;\na=*# ${ONE};\na=*# ${ALL};\nERROR:  no\na=!# COMMIT;\nROLLBACK`, 'ROLLBACK'],
  ])('but still ends its transaction in %j', (text, end) => {
    expect(read(text).runs).toEqual(['BEGIN', ONE, end]);
  });

  it.each([
    `${ONE};\n${ALL};\n${DUPLICATE}`,
    `${BLOCK}Then:\n${block(`${ALL};`)}It fails:\n${block(DUPLICATE)}`,
  ])('also if the error may belong to another in %j', (text) => {
    expect(read(text)).toEqual({ runs: [ONE], names: [ALL] });
  });

  it('even if it has a dash that would be unclear', () => {
    expect(read(`mysql> UPDATE t SET a = a — b\n -> ;\nERROR 1064: No\n${TYPED}`).runs).toEqual([
      ONE,
    ]);
  });

  it('and makes a text file count as SQL, even if nothing else is left', () => {
    expect(formatFromText(`mysql> INSERT INTO t VALUES (1);\n${DUPLICATE}`)).toBe('sql');
  });
});

it.each([
  'id   | item\n1010 | rug',
  '| id | item |\n|----|------|\n| 1 | DELETE FROM t; |',
  ' id | item\r\n----+-----\r\n  1 | rug\r\n(1 row)',
])('the result %j in a code block is skipped', (table) => {
  expect(read(`Run this:\n${BLOCK}Output:\n\`\`\`\n${table}\n\`\`\``).runs).toEqual([ONE]);
});

it('a statement with a bar on each line is not taken for a result', () => {
  const sql = 'SELECT a | 1\nFROM t WHERE a | 2';
  expect(read(`Run this:\n${block(sql)}`).runs).toEqual([sql.replace('\n', ' ')]);
});

describe('a long dash', () => {
  it.each([...'‐‑‒–—―−﹘﹣－'])('%s subtracts', async (dash) => {
    const outcome = await runAndGetLastOutcome(
      `CREATE TABLE t (id INT KEY, a INT); INSERT INTO t VALUES (1, 300 ? 50), (2, ?4);
      UPDATE t SET a = a ? 50
      WHERE id = 1;
      UPDATE t SET a = 250?50 WHERE id = 2; SELECT SUM(a) FROM t`.replaceAll('?', dash),
    );
    expect(outcome).toEqual([[400]]);
  });

  it.each([
    ['UPDATE t SET a = a — b WHERE id = 1', 'UPDATE t SET a = a - b WHERE id = 1'],
    ['UPDATE t SET a = a — 5 — take some\nWHERE b', 'UPDATE t SET a = a - 5 WHERE b'],
    ['UPDATE t SET a = a — 5, b = "c d"\nWHERE b', 'UPDATE t SET a = a - 5, b = "c d" WHERE b'],
    ['UPDATE t SET a = 0 — only one, for now\nWHERE b', 'UPDATE t SET a = 0 WHERE b'],
    [
      'SELECT a — 50 grams less\nFROM t — 650\nORDER BY a DESC — 2',
      'SELECT a FROM t ORDER BY a DESC',
    ],
    ["SELECT a — step 2: update\nFROM t WHERE b = 'c' — Ann", "SELECT a FROM t WHERE b = 'c'"],
    ['INSERT INTO t VALUES (1), — 1\n(2) — Ann', 'INSERT INTO t VALUES (1), (2)'],
    ['CREATE TABLE t (a INT DEFAULT —1 — 2\n)', 'CREATE TABLE t (a INT DEFAULT -1 )'],
  ])('in %j is clear', (text, sql) => {
    expect(read(text).runs).toEqual([sql]);
  });
});

it.each([
  [`${BLOCK}${ALL};\nwould remove every row.`, '“would remove every row.” is not SQL'],
  [`${BLOCK}# Never\n${ALL};`, '“# Never” is not SQL'],
  [`First:\nBEGIN;\n${block(`${ALL}; ROLLBACK;`)}`, '“First:” is not SQL'],
  [`${block(ALL)}Add this:\nWHERE id = 1`, '“Add this:” is not SQL'],
  ['UPDATE t SET a = a — fee\nWHERE id = 1', 'dash in “a — fee”'],
  ['UPDATE t SET a = a — 50 grams\nWHERE id = 1', 'dash in “a — 50 grams”'],
  ['SELECT a — 50 rest\nFROM t', 'dash in “a — 50 rest”'],
  ['DELETE FROM t WHERE id = 3 — 1', 'dash in “3 — 1”'],
  ['UPDATE t SET a = 0 — WHERE id = 1', 'dash in “0 — WHERE id = 1”'],
  [`mysql> ${ONE}; ${ALL};\n${DUPLICATE}`, '“ERROR 1062'],
  [`${ALL};\nSELECT 1;\n${DUPLICATE}`, '“ERROR 1062'],
])(
  '%j is unclear, so neither a paste nor a file runs without a preview',
  async (text, question) => {
    const message = expect.stringContaining(question);
    expect(await parseSql(text)).toEqual({ ok: false, problem: message });
    expect(await importSqlDump(text)).toMatchObject({ tables: [], toPreview: {} });
  },
);
