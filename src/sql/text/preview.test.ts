import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { importSqlDump } from '../import/dump/read-dump.ts';
import { parseSql, toPlainSql } from '../parse-sql.ts';
import { block, parseConfirmed, previewFor, statementsOf } from './preview.testkit.ts';
import { scanSql } from './scan-sql.ts';

const ALL = 'DELETE FROM orders;';
const QUERY = 'SELECT item FROM orders WHERE id = 1010;';
const OK = 'Query OK, 1 row affected (0.01 sec)';
const PROMPT_NOTE = '-- Skipped, because it looks like a prompt:\n';

/** The same text as other programs save it. */
const variantsOf = (text: string): readonly string[] => [
  text,
  text.replaceAll('\n', '\r\n'),
  text.replaceAll('\n', '\u2028'),
  `\ufeff${text}`,
  text.replace(/(?<=\w) (?=\w)/g, '\u00a0'),
  text.replaceAll("'tea'", '‘tea’'),
];

describe('a text runs at once', () => {
  it.each([
    ['only comments are dropped', `-- Wipe it\n/* all */ ${ALL} # now`, ALL],
    ['only prompts are dropped', 'mysql> DELETE\n    -> FROM orders;', ALL],
    ['one fence encloses it', block(`-- Bad\n${ALL}`), ALL],
    ['that fence has another label', block(ALL, 'sh'), ALL],
    ['it only queries', `Wrong:\n${block(QUERY)}${block('npm ci', 'sh')}`, QUERY],
    [
      'it only queries at a prompt',
      `Look up one order:\n\n${block(`mysql> ${QUERY}`, 'sh')}`,
      QUERY,
    ],
    ['it only queries in a transcript', `mysql> ${QUERY}\n+--+\n| update |\n1 row in set`, QUERY],
    ['a sentence only mentions a change', `Never run ${ALL}\n${block(QUERY)}`, QUERY],
  ])('if %s', async (_, text, sql) => {
    const typed = await parseSql(sql);
    expect(typed.ok).toBe(true);
    for (const variant of variantsOf(text)) expect(await parseSql(variant)).toEqual(typed);
  });
});

describe('a text opens a preview', () => {
  it.each([
    [
      'a change has prose',
      `This would wipe the whole table:\n${block(ALL)}`,
      `-- This would wipe the whole table:\n${ALL}`,
    ],
    [
      'its prose has a statement, as in the manual',
      `Try it in a transaction:\n${block(`BEGIN; ${ALL}`)}To undo it, run \`ROLLBACK\`.`,
      `-- Try it in a transaction:\nBEGIN; ${ALL}\n-- To undo it, run \`ROLLBACK\`.\n-- ROLLBACK;`,
    ],
    ['its prose has no word', `❌\n${block(ALL)}`, `-- ❌\n${ALL}`],
    ['a change has a reply', `mysql> ${ALL}\n${OK}`, `${ALL}\n-- ${OK}`],
    ['a change has a second block', block('BEGIN') + block(ALL), `BEGIN;\n${ALL}`],
    ['a change has a label', `Copy\n${ALL}`, `-- Copy\n${ALL}`],
    [
      'a dropped line starts with a verb',
      `${block(QUERY)}1. \`COMMIT\``,
      `${QUERY}\n-- 1. \`COMMIT\`\n-- COMMIT;`,
    ],
    ['a dropped line has a prompt', `${block(QUERY)}- mysql> x`, `${QUERY}\n-- - mysql> x`],
    [
      'a prompt stands beside a block',
      `Change the order:\n\nmysql> UPDATE orders SET item = 'tea'\n    -> WHERE id = 1010;\n${OK}\n\nThen look at it:\n\n${block(QUERY)}`,
      `-- Change the order:\n\nUPDATE orders SET item = 'tea'\n  WHERE id = 1010;\n-- ${OK}\n\n-- Then look at it:\n\n${QUERY}`,
    ],
    [
      'it quotes a form beside its example',
      `> \`\`\`sql\n> SELECT name1, ... FROM some_table;\n> \`\`\`\n\nAn example:\n\n${block(QUERY)}`,
      `-- Skipped, because it is in a quotation:\n-- SELECT name1, ... FROM some_table;\n\n-- An example:\n\n${QUERY}`,
    ],
    [
      'its prompt is unknown',
      `(student@db) [shop]> ${ALL}\n${OK}`,
      `${PROMPT_NOTE}-- (student@db) [shop]>\n${ALL}\n-- ${OK}`,
    ],
    ['an unknown prompt has no reply', `shop> ${QUERY}`, `${PROMPT_NOTE}-- shop>\n${QUERY}`],
  ])('if %s', async (_, text, preview) => {
    const typed = await parseSql(preview);
    expect(typed.ok).toBe(true);
    expect(await previewFor(text)).toBe(preview);
    for (const variant of variantsOf(text)) {
      expect(await parseSql(variant)).toMatchObject({ ok: false });
      expect(await importSqlDump(variant)).toMatchObject({ tables: [], toPreview: {} });
      expect(await parseConfirmed(variant)).toEqual(typed);
    }
  });
});

it.each([
  "The users' orders:",
  "Show the users' orders:",
  "Plan B's orders of the '90s:",
  "Show Ann's 'tea', and what's left;",
  'A 5" disk:',
  'One ` backtick:',
])('the quote in %j above a block opens no string', async (prose) => {
  expect(await previewFor(`${prose}\n${block(ALL)}`)).toBe(`-- ${prose}\n${ALL}`);
});

it.each(['SELECT a>start FROM t', 'SELEC (a)> start', '/* a> delete */ SELECT 1'])(
  'takes no comparison or comment for a prompt in %j',
  async (text) => {
    expect((await toPlainSql(text)).dropped).toEqual([]);
  },
);

it.each([
  [`${block(QUERY)}Then:\nDELETE FROM orders`, ALL],
  [`${block('BEGIN;')}To undo it, run \`ROLLBACK\`.\n${block(QUERY)}`, 'ROLLBACK;'],
  [`<!--\n${block('mysql> DELETE FROM orders')}-->\n${block(QUERY)}`, ALL],
  [`mysql> ${ALL} ${QUERY}\nERROR 1451: No\nEmpty set`, ALL],
  [`${block('DELETE FROM orders')}Is that all?`, ALL],
])('removing the marker runs the change that was dropped from %j', async (text, change) => {
  const preview = (await previewFor(text)) ?? '';
  const runs = async (script: string) => statementsOf((await toPlainSql(script)).sql);
  expect(await runs(preview)).not.toContain(change.slice(0, -1));
  const edited = preview.replace(`\n-- ${change}`, `\n${change}`);
  expect(await runs(edited)).toContain(change.slice(0, -1));
  expect(await parseSql(edited)).toMatchObject({ ok: true });
});

it('keeps a carriage return in a string, which a text field would lose', async () => {
  const insert = "INSERT INTO t VALUES ('a\r\nb\\\r\\\\\r');";
  const text = `Run:\n${block(insert)}`;
  expect(await previewFor(text)).not.toContain('\r');
  expect(await parseConfirmed(text)).toEqual(await parseSql(insert));
  expect(await parseSql(`${insert}\r\n\`\`\``)).toEqual(await parseSql(insert));
});

it.each(["SELECT 'a", 'SELECT 1 /* a', '/*! SELECT 1'])(
  'does not let the unclosed %j turn later prose into SQL',
  async (code) => {
    const { sql } = await toPlainSql(`${block(code)}It's */; ${ALL}\n${block(QUERY)}`);
    expect(statementsOf(sql)).toEqual(statementsOf(QUERY));
  },
);

it.each([
  ['minus', 'UPDATE t SET n = n - fee'],
  ['comment', 'UPDATE t SET n = n'],
] as const)('keeps the question about a long dash until the answer is %s', async (answer, sql) => {
  const preview =
    (await previewFor(`Run:\n${block('UPDATE t SET n = n — fee')}${block(QUERY)}`)) ?? '';
  expect(await parseSql(preview)).toEqual({
    ok: false,
    problem: expect.stringContaining('“n — fee”'),
  });
  const answered = scanSql(preview, 'standard', undefined, answer).preview();
  expect(await parseSql(answered)).toEqual(await parseSql(`${sql}; ${QUERY}`));
});

const STATEMENTS = [
  'BEGIN',
  "UPDATE t\nSET a = 'it''s' -- new\nWHERE id = 1",
  'SELECT 5--1',
  '/*! SELECT 1 */',
];
const PROSE = [
  "It's",
  'a */ b',
  '/*! DROP TABLE t */',
  'see ```',
  'x; ```',
  'a\u2028DROP TABLE t',
  '"',
  OK,
];
const statement = fc.constantFrom(...STATEMENTS);
const paste = fc
  .array(
    fc.oneof(
      statement.map((sql) => block(sql)),
      statement.map((sql) => block(`mysql> ${sql};\n${OK}`)),
      statement.map((sql) => `${sql};\n`),
      fc.constantFrom(...PROSE).map((line) => `Note: ${line}\n`),
    ),
  )
  .map((parts) => `${block('SELECT 1;')}${parts.join('')}`);

it('a preview runs what the reader kept, and needs no second preview', () =>
  fc.assert(
    fc.property(paste, fc.constantFrom('\n', '\r\n'), async (text, lineEnd) => {
      const reading = await toPlainSql(text.replaceAll('\n', lineEnd));
      const again = await toPlainSql(reading.preview());
      expect(statementsOf(again.sql)).toEqual(statementsOf(reading.sql));
      expect(again.dropped).toEqual([]);
    }),
    { numRuns: 300, seed: 1 },
  ));
