import { describe, expect, it } from 'vitest';
import { DatabaseHarness } from '../../../sim/database/database-harness.testkit.ts';
import { runSqlTexts } from '../../integration/run-sql.testkit.ts';
import { confirmed } from '../../text/preview.testkit.ts';
import { formatFromText } from '../file-format.ts';
import { decodeDump } from './decode-dump.ts';
import { importSqlDump } from './read-dump.ts';

/** Runs the plan for the file's last table, and returns the plan with that table's rows. */
async function load(text: string) {
  const plan = await importSqlDump(text);
  const { name, create, rows = [], changes = [], columns = [] } = plan.tables.at(-1) ?? {};
  const changesAfter = (count: number) =>
    changes.filter(({ afterRows }) => afterRows === count).map(({ sql }) => sql);
  const harness = new DatabaseHarness({ exact: true }).open(1);
  harness.runOk(1, { kind: 'set-foreign-key-checks', on: false, isImport: true });
  const outcomes = await runSqlTexts(harness, [
    create ?? '',
    ...changesAfter(0),
    ...rows.flatMap((row, i) => [row.join(' '), ...changesAfter(i + 1)]),
    `SELECT * FROM ${name}`,
  ]);
  return { ...plan, columns, rows: outcomes.at(-1) };
}

it.each([
  ['bit(1)', ["_binary '\x01'", "_binary '\\0'", '0x01', "b'0'"], [1, 0, 1, 0], 'TINYINT(1)'],
  ['bit(12)', ["_binary '\x01\\''", "X'0FA7'"], [295, 4007], 'BIGINT UNSIGNED'],
  ['text COLLATE NOCASE', ["'Zoë'", '0x41'], ['Zoë', 'A'], 'Ignored COLLATE NOCASE'],
  ["set('a','b')", ["'B,a'", "''"], ['a,b', ''], 'SET was converted'],
  ['time', ["'-838:59:59'", "'9:30'"], ['-838:59:59', '09:30:00'], 'VARCHAR(255)'],
  ['date NOT NULL', ["'0000-00-00'", "'2020-01-01'"], [null, '2020-01-01'], 'imported as NULL'],
  ['datetime(6)', ["'2020-05-00 00:00:00'"], ['2020-05-00 00:00:00'], 'not a valid date'],
  ['blob', ["_binary 'Zoë'", "_binary ''", 'NULL'], ['Zoë', '', null], 'TEXT'],
  ['blob', ['0xFF00', "'a'"], ['0xFF00', '0x61'], 'hexadecimal'],
  ['longblob', [`0x${'FF'.repeat(3_000)}`], [`0x${'F'.repeat(998)}…`], 'cut off'],
  ['point', ['POINT(1, 2)'], ['POINT(1, 2)'], 'TEXT'],
  ['bigint unsigned', ['18446744073709551615', '1'], ['18446744073709551615', '1'], 'every digit'],
  ['decimal(40,20)', ['1234567890.123456789'], ['1234567890.123456789'], 'every digit'],
  ['decimal(30,10)', ['0.0000000001'], ['0.0000000001'], 'DECIMAL(15,10)'],
  ['decimal(20,4)', ['1234567890123.5000'], ['1234567890123.50'], 'DECIMAL(15,2)'],
  ["enum('Low','High')", ['2', "'low'", "''"], ['High', 'Low', ''], 'empty values'],
])('a %s column keeps its table and gets a note', async (type, values, stored, note) => {
  const { rows, columns } = await load(
    `CREATE TABLE t (id int PRIMARY KEY, a ${type});
    INSERT INTO t VALUES ${values.map((value, i) => `(${i},${value})`)};`,
  );
  expect(rows).toEqual(stored.map((value, i) => [i, value]));
  expect(columns[1]?.note).toContain(note);
});

it('hides a generated column, whose values are not computed', async () => {
  const { rows, columns } = await load(
    `CREATE TABLE t (id int PRIMARY KEY, a int GENERATED ALWAYS AS ((id * 2)) VIRTUAL);
    INSERT INTO t VALUES (1,DEFAULT);`,
  );
  expect(rows).toEqual([[1]]);
  expect(columns[1]?.note).toMatch(/not computed.* SELECT \* leaves it out/);
});

it.each([
  ['int(5) unsigned zerofill', ['00042'], ['00042']],
  ['float', ['1e30', '2.5e0', '123456789012345680000'], [1e30, 2.5, 1.23457e20]],
  ["text DEFAULT 'x'", ['DEFAULT'], ['x']],
  [
    'json',
    [`'{"lat": 37.422408899999996, "e": 1e-7}'`, "'1.5'"],
    ['{"e": 1e-7, "lat": 37.422408899999996}', '1.5'],
  ],
  ['double(3,1)', ['1.25'], ['1.2']],
])('a %s column holds what it does in MySQL', async (type, values, stored) => {
  const { rows } = await load(
    `CREATE TABLE t (id int PRIMARY KEY, a ${type});
    INSERT INTO t VALUES ${values.map((value, i) => `(${i},${value})`)};`,
  );
  expect(rows).toEqual(stored.map((value, i) => [i, value]));
});

it.each([
  ...['SYSDATE()', 'sysdate(3)', 'UTC_TIMESTAMP()', 'UTC_TIMESTAMP', 'UTC_DATE()', 'UTC_DATE'],
  ...['LOCALTIME()', 'LOCALTIME', 'LOCALTIMESTAMP()', 'LOCALTIMESTAMP'],
])('reads %s as the simulated time, as a value and as a default', async (clock) => {
  const { rows } = await load(
    `CREATE TABLE t (id int PRIMARY KEY, a date, b date DEFAULT (${clock}), c text);
    INSERT INTO t (id, a, c) VALUES (1, ${clock}, '${clock}');`,
  );
  expect(rows).toEqual([[1, '2000-01-01', '2000-01-01', clock]]);
});

it.each([
  [
    'CREATE TABLE jars (id INT PRIMARY KEY, grams INT);\nINSERT INTO jars VALUES (1, 250);\n\n--try it\nSTART TRANSACTION;\nUPDATE jars SET grams = 0;\nROLLBACK;\n',
    [[1, 250]],
  ],
  [
    'CREATE TABLE jars (id INT PRIMARY KEY, grams INT);\n\n--add rows\nINSERT INTO jars VALUES (1, 250), (2, 400);\n',
    [
      [1, 250],
      [2, 400],
    ],
  ],
  [
    'mysql> CREATE TABLE jars (id INT PRIMARY KEY, grams INT);\nQuery OK, 0 rows affected (0.02 sec)\n\nmysql> INSERT INTO jars VALUES (1, 250), (2, 400);\nQuery OK, 2 rows affected (0.01 sec)\n',
    [
      [1, 250],
      [2, 400],
    ],
  ],
  [
    'CREATE TABLE t (id INT KEY, 价格（元） INT); INSERT INTO t (id, 价格（元）) VALUES (1, 5--1)',
    [[1, 6]],
  ],
])('loses no statement of %j', async (text, rows) => {
  expect(formatFromText(text)).toBe('sql');
  expect(await load(await confirmed(text))).toMatchObject({ rows, warnings: [] });
});

it('keeps both the text and the bytes of a dump that is not valid UTF-8', async () => {
  const bytes = Buffer.concat([
    Buffer.from("CREATE TABLE t (a text, b blob);\nINSERT INTO t VALUES ('Zoë',_binary '"),
    Buffer.from([0xff, 0xd8]),
    Buffer.from("');"),
  ]);
  const text = decodeDump(bytes);
  expect((await load(text.ok ? text.value : '')).rows).toEqual([['Zoë', '0xFFD8']]);
});

it('reads what mysqldump puts in executable comments, and quoted names', async () => {
  const { rows, warnings } = await load(`
    /*!50001 CREATE ALGORITHM=UNDEFINED */ /*!50013 DEFINER=\`a\`@\`b\` SQL SECURITY DEFINER */ /*!50001 VIEW v AS select 1 */;
    CREATE TABLE t (\`order\` int PRIMARY KEY, hidden int /*!80023 INVISIBLE */, \`a\`\`b\` int, KEY k (hidden))
    /*!50100 PARTITION BY KEY () PARTITIONS 2 */;
    INSERT INTO t (\`order\`, hidden, \`a\`\`b\`) VALUES (1,2,3);`);
  expect(rows).toEqual([[1, 3]]);
  expect(warnings).toEqual([
    'CREATE VIEW … was skipped.',
    expect.stringContaining('t: Ignored KEY (hidden)'),
    expect.stringContaining('t: Ignored PARTITION BY'),
  ]);
});

// Each case gives the rows that MySQL 8.0.33 has afterward, as digits.
describe.each([
  ['a primary key', 'PRIMARY KEY (k)'],
  ['a composite key', 'PRIMARY KEY (k, c)'],
  ['a UNIQUE key', 'UNIQUE (k)'],
])('with %s, statements take effect in file order', (_, key) => {
  it.each([
    ['REPLACE INTO t VALUES (1, 0, 7), (3, 0, 8), (3, 0, 9)', '107 202 309'],
    ["INSERT IGNORE t VALUE ('1', 0, 7), (3, 0, 8)", '101 202 308'],
    ['INSERT INTO t VALUES (2, 0, 5) ON DUPLICATE KEY UPDATE n = n + VALUES(n)', '101 207'],
    ['INSERT INTO t VALUES (2, 0, 5) AS new ON DUPLICATE KEY UPDATE n = new.n', '101 205'],
    ['INSERT INTO t SET n = 3, c = 0, k = 3', '101 202 303'],
    ['DELETE FROM t WHERE k = 1; UPDATE t SET n = 5; REPLACE t VALUES (1, 0, 7)', '107 205'],
    ['TRUNCATE t; INSERT IGNORE INTO t VALUES (1, 0, 7)', '107'],
    ['BEGIN; DELETE FROM t; ROLLBACK', '101 202'],
    ['BEGIN; UPDATE t SET n = 5; SAVEPOINT s; DELETE FROM t; ROLLBACK TO s; COMMIT', '105 205'],
    ['DROP TABLE t; CREATE TABLE t (a INT); INSERT INTO t VALUES (4)', '4'],
    ['CREATE TABLE IF NOT EXISTS t (a INT)', '101 202'],
    ['ALTER TABLE t DROP c, CHANGE n m INT FIRST, ADD z INT NOT NULL', '110 220'],
    ['UPDATE t SET n = 5; RENAME TABLE t TO u; INSERT INTO u VALUES (3, 0, 3)', '105 205 303'],
  ])('%s', async (sql, expected) => {
    const { rows } = await load(
      `CREATE TABLE t (k INT, c INT, n INT, ${key}); INSERT INTO t VALUES (1, 0, 1), (2, 0, 2); ${sql}`,
    );
    const digits = typeof rows === 'string' ? [rows] : rows?.map((row) => row.join(''));
    expect(digits?.sort().join(' ')).toBe(expected);
  });
});

describe('autocommit', () => {
  const changesOf = async (sql: string) => {
    const { tables, warnings } = await importSqlDump(`CREATE TABLE t (id INT KEY); ${sql}`);
    return [tables[0]?.changes?.length ?? 0, ...warnings];
  };

  it.each([
    ...['autocommit = 0', 'AUTOCOMMIT=OFF', "autocommit = 'off'", 'autocommit := false'],
    ...['SESSION autocommit = 0', 'LOCAL `autocommit` = 0', '@@autocommit = 0'],
    ...[
      '@@SESSION.autocommit = 0',
      '@@local.autocommit = 0',
      '@old = @@autocommit, autocommit = 0',
    ],
  ])('SET %s starts a transaction, and commits nothing', async (off) => {
    expect(await changesOf(`SET ${off}; DELETE FROM t; ROLLBACK`)).toEqual([0]);
    expect(await changesOf(`BEGIN; DELETE FROM t; SET ${off}; ROLLBACK`)).toEqual([0]);
    expect(await changesOf(`SET ${off}; DELETE FROM t; SET ${off}; ROLLBACK`)).toEqual([0]);
  });

  it.each([
    ['SET autocommit = 0; DELETE FROM t; SET autocommit = 1; ROLLBACK', [1]],
    ['SET autocommit = 0; DELETE FROM t; SET autocommit = @old', [1]],
    ['BEGIN; DELETE FROM t; SET autocommit = 1; ROLLBACK', [0]],
    ['SET GLOBAL autocommit = 0, @autocommit = 0; DELETE FROM t; ROLLBACK', [1]],
    ['SET autocommit = 0; DELETE FROM t', [1, expect.stringContaining('does not commit')]],
  ])('%s', async (sql, expected) => {
    expect(await changesOf(sql)).toEqual(expected);
  });
});

it('keeps tables of the same name in two databases apart, and drops only in the first', async () => {
  const table = 'DROP TABLE IF EXISTS t; CREATE TABLE t (id INT PRIMARY KEY);';
  expect(await importSqlDump(`USE a; ${table} USE b; ${table}`)).toMatchObject({
    database: 'a',
    tables: [
      { name: 't', dropsExisting: true },
      { name: 'b_t', dropsExisting: false },
    ],
    warnings: [expect.stringContaining('b.t is imported as b_t')],
  });
});

it('leaves out a table that the file creates and then drops', async () => {
  expect((await importSqlDump('CREATE TABLE t (a INT); DROP TABLE t')).tables).toEqual([]);
});

it.each([
  ['CREATE TABLE t (a INT oops)', 'CREATE TABLE t … was skipped. Syntax error near “oops)”.'],
  ['BEGIN\nUPDATE t SET a = 1;', 'UPDATE … was skipped, because a semicolon is missing'],
  ['SET NAMES utf8\nINSERT INTO t VALUES (1);', 'INSERT INTO … was skipped, because'],
  ['INSERT INTO t SELECT 1', 'INSERT … SELECT is not supported'],
  ['ALTER TABLE t ADD a INT', 'The file does not create this table.'],
  ['CREATE TABLE t (a INT KEY, b INT KEY)', 'more than one PRIMARY KEY'],
])('says why it skips %s', async (sql, reason) => {
  expect((await importSqlDump(sql)).warnings).toEqual([expect.stringContaining(reason)]);
});

it.each(['\n', '\r\n'])(
  'names the line of an unclosed quote (line break %j)',
  async (lineBreak) => {
    const lines = [
      "CREATE TABLE t (id int PRIMARY KEY, name text); -- Ann's table",
      "INSERT INTO t VALUES (1, 'Ann');",
      "INSERT INTO t VALUES (2, 'O'Brien');",
      "INSERT INTO t VALUES (3, 'Cy');",
    ];
    const { rows, warnings } = await load(lines.join(lineBreak));
    expect(rows).toEqual([[1, 'Ann']]);
    expect(warnings).toContainEqual(expect.stringContaining('A quote on line 3 is not closed'));
  },
);
