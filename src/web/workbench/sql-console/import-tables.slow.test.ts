import { describe, expect, it } from 'vitest';
import { createPausedTestApp } from '../../../app/app.testkit.ts';
import { dropFile, importAndQuery, queryRows } from './import.testkit.ts';

const DUMP = `-- MySQL dump 10.13
/*!40101 SET NAMES utf8mb4 */;
SET @OLD_UNIQUE_CHECKS=@@UNIQUE_CHECKS, UNIQUE_CHECKS=0;
CREATE DATABASE /*!32312 IF NOT EXISTS*/ \`zoo\`;
USE \`zoo\`;
DROP TABLE IF EXISTS \`animal\`;
CREATE TABLE \`animal\` (
  \`id\` smallint unsigned NOT NULL AUTO_INCREMENT,
  \`name\` varchar(45) CHARACTER SET utf8mb4 COLLATE utf8mb4_unicode_ci NOT NULL,
  \`keeper\` int DEFAULT NULL,
  PRIMARY KEY (\`id\`),
  KEY \`by_keeper\` (\`keeper\`),
  CONSTRAINT \`kept\` FOREIGN KEY (\`keeper\`) REFERENCES \`keeper\` (\`id\`) ON UPDATE CASCADE
) ENGINE=InnoDB AUTO_INCREMENT=4 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci;
LOCK TABLES \`animal\` WRITE;
/*!40000 ALTER TABLE \`animal\` DISABLE KEYS */;
INSERT INTO \`animal\` VALUES (1,'Owl; (tawny), old',2),(2,'Przewalski\\'s horse',NULL);
INSERT INTO \`animal\` (\`id\`, \`name\`) VALUES (3,'Yak');
UNLOCK TABLES;
DELIMITER ;;
CREATE TRIGGER fed AFTER INSERT ON animal FOR EACH ROW BEGIN INSERT INTO animal VALUES (9,'x',1); END;;
DELIMITER ;
CREATE TABLE feeding (animal int, day date, PRIMARY KEY (animal, day));
INSERT INTO feeding VALUES (1,'2024-01-01');
CREATE VIEW all_animals AS SELECT * FROM animal;
`.replaceAll('\n', '\r\n');

it('imports the supported tables of a dump and lists what it skipped', async () => {
  const { report, rows } = await importAndQuery('zoo.sql', DUMP, 'SELECT * FROM animal');
  expect(rows).toEqual([
    [1, 'Owl; (tawny), old', 2],
    [2, "Przewalski's horse", null],
    [3, 'Yak', null],
  ]);
  expect(report).toMatchObject({
    tables: [
      { name: 'animal', rows: 3 },
      { name: 'feeding', rows: 1 },
    ],
    warnings: [
      'animal: kept 1 row with no parent row in keeper, such as keeper = 2.',
      'Triggers, procedures and any other statements with a custom DELIMITER were skipped.',
      'The trigger fed was skipped, so a typed INSERT on animal will be refused.',
      'CREATE VIEW … was skipped.',
      expect.stringMatching(/^animal: Ignored KEY \(keeper\)/),
      expect.stringMatching(/^feeding: Added the invisible column row_id/),
    ],
  });
});

it('refuses only the typed writes that would fire a skipped trigger', async () => {
  const { app } = await createPausedTestApp();
  await dropFile(
    app,
    'log.sql',
    `CREATE TABLE t (id int PRIMARY KEY, n int);
CREATE TRIGGER gone BEFORE INSERT ON t FOR EACH ROW SET NEW.n = 0;
CREATE DEFINER=root@localhost TRIGGER kept AFTER DELETE ON t FOR EACH ROW SET @n = 1;
DELIMITER ;;
/*!50003 CREATE*/ /*!50017 DEFINER=\`root\`@\`%\`*/ /*!50003 TRIGGER \`audit\` BEFORE UPDATE
ON \`t\` FOR EACH ROW BEGIN
  -- It's only a comment.
  SET @a = 'TRIGGER no BEFORE INSERT ON t';
END */;;
DROP TRIGGER gone;;
DELIMITER ;
INSERT INTO t VALUES (1,1),(2,2);
UPDATE t SET n = 5;
DELETE FROM t WHERE id = 2;`,
  );
  const outcome = async (sql: string) => JSON.stringify(await queryRows(app, sql));
  expect(await outcome('UPDATE t SET n = 6')).toContain('would fire the trigger audit');
  expect(await outcome('DELETE FROM t')).toContain('would fire the trigger kept');
  expect(await outcome('REPLACE INTO t VALUES (1,7)')).toContain('would fire the trigger kept');
  expect(await outcome('INSERT INTO t VALUES (1,7) ON DUPLICATE KEY UPDATE n = 7')).toContain(
    'trigger audit',
  );
  await outcome('INSERT INTO t VALUES (3,3)');
  expect(await outcome('SELECT * FROM t')).toBe('[[1,5],[3,3]]');
  await outcome('ALTER TABLE t DROP CHECK redoscope_kept_on_delete; DELETE FROM t WHERE id = 1');
  expect(await outcome('SELECT * FROM t')).toBe('[[3,3]]');
});

it('keeps the rows that a character set would refuse', async () => {
  const dump = `CREATE TABLE t (
    id varchar(9) PRIMARY KEY, v varchar(9) UNIQUE, d double(3,1), j json, o text COLLATE "en_US.utf8"
  ) DEFAULT CHARSET=latin1 COLLATE=latin1_swedish_ci;
  INSERT INTO t VALUES ('a','😀',1.5,NULL,''),('a.','😀.',10,NULL,'');`;
  const { app } = await createPausedTestApp();
  await dropFile(app, 'old.sql', dump);
  const outcome = async (sql: string) => JSON.stringify(await queryRows(app, sql));
  expect(await outcome('SELECT id, v, d FROM t')).toBe('[["a","😀","1.5"],["a.","😀.","10.0"]]');
  expect(await outcome("INSERT INTO t (id, v) VALUES ('b','Ł')")).toContain('character set latin1');
  await outcome(`INSERT INTO t (id, j) VALUES ('b','"Ł"')`);
  expect(await outcome('SELECT COUNT(*) FROM t')).toBe('[[3]]');
});

it('converts unsupported types and keys to the closest supported ones and reports the changes', async () => {
  const dump = `CREATE TABLE orders (
    id int NOT NULL AUTO_INCREMENT, year year DEFAULT NULL, note longtext COMMENT 'a float, unique',
    state enum('new','a)b') NOT NULL DEFAULT 'new', code char(2) COLLATE utf8mb4_bin UNIQUE,
    price decimal(19,4) DEFAULT '0.0000', weight float(7,2), photo longblob,
    PRIMARY KEY (id, code), UNIQUE KEY u (code), FULLTEXT KEY f (note), CONSTRAINT c CHECK (price > 0)
  ) ENGINE=MyISAM ROW_FORMAT=DYNAMIC;
  INSERT INTO orders VALUES (7,2006,'a\\r\\nb\\0','a)b','x',13.5000,1e-2,_binary '');`;
  const { report, rows } = await importAndQuery('shop2.sql', dump, 'SELECT * FROM orders');
  expect(rows).toEqual([[7, 2006, 'a\r\nb\0', 'a)b', 'x', '13.5000', '0.01', '']]);
  expect(report?.warnings).toEqual(
    expect.arrayContaining([
      expect.stringMatching(/^orders: Ignored FULLTEXT \(note\)/),
      'orders: Made the AUTO_INCREMENT column id the primary key.',
    ]),
  );
  expect(report?.tables[0]?.columns[1]?.note).toBe('YEAR was converted to SMALLINT.');
});

describe('the constraints of a dump', () => {
  const problemOf = async (app: Parameters<typeof queryRows>[0], sql: string) =>
    JSON.stringify(await queryRows(app, sql));

  it('let children precede their parents, and hold after the import', async () => {
    const { app } = await createPausedTestApp();
    const report = await dropFile(
      app,
      'pets.sql',
      `CREATE TABLE pet (id int PRIMARY KEY, owner int, tag varchar(9) CHECK (length(tag) = 2),
        FOREIGN KEY (owner) REFERENCES owner, UNIQUE KEY by_tag (tag));
      INSERT INTO pet VALUES (1, 7, 'aa'), (2, 8, 'bb'), (3, NULL, 'AA');
      CREATE TABLE owner (id int PRIMARY KEY); INSERT INTO owner VALUES (7);`,
    );
    expect(report?.tables.map(({ rows }) => rows)).toEqual([2, 1]);
    expect(report?.tables[0]?.skipped[0]?.problem).toContain("Duplicate entry 'AA'");
    expect(report?.warnings).toContain(
      'pet: kept 1 row with no parent row in owner, such as owner = 8.',
    );
    expect(await problemOf(app, 'DELETE FROM owner')).toContain('error 1451');
    expect(await problemOf(app, "UPDATE pet SET tag = 'x'")).toContain('LENGTH() in a condition');
  });

  it('do not keep a file from replacing a parent, or from following a rename', async () => {
    const { app } = await createPausedTestApp();
    const dump = `DROP TABLE IF EXISTS p, c; CREATE TABLE draft (id int PRIMARY KEY);
      CREATE TABLE c (p int, FOREIGN KEY (p) REFERENCES draft (id)); RENAME TABLE draft TO p;
      INSERT INTO p VALUES (1); INSERT INTO c VALUES (1);`;
    await dropFile(app, 'twice.sql', dump);
    const report = await dropFile(app, 'twice.sql', dump);
    expect(report?.warnings.join()).not.toMatch(/not imported|no parent/);
    expect(await problemOf(app, 'DELETE FROM p')).toContain('error 1451');
  });

  it('apply only from the ALTER TABLE on, if the file corrects its rows before it', async () => {
    const dump = `CREATE TABLE t (id int PRIMARY KEY, v int); INSERT INTO t VALUES (1, 5), (2, 5);
      UPDATE t SET v = 6 WHERE id = 2; ALTER TABLE t ADD UNIQUE (v); INSERT IGNORE INTO t VALUES (3, 6);`;
    expect((await importAndQuery('late.sql', dump, 'SELECT v FROM t')).rows).toEqual([[5], [6]]);
  });

  it('cost no scan per row, in a table that is far larger than the cache', async () => {
    const rows = Array.from({ length: 599 }, (_, i) => `(${i + 1}, 'u${i}')`);
    const dump = `CREATE TABLE t (id int PRIMARY KEY, v char(9) UNIQUE); INSERT INTO t VALUES ${rows}, (600, 'U0');`;
    const { app } = await createPausedTestApp();
    const report = await dropFile(app, 'large.sql', dump);
    expect(report?.tables).toMatchObject([{ rows: 599, skipped: [{ number: 600 }] }]);
    expect(app.player.position().timeUs).toBeLessThan(1_000_000);
  });

  it('hold even if they do not fit in one statement', async () => {
    const checks = Array.from(
      { length: 40 },
      (_, i) => `CHECK (v <> ${i} ${'OR v < 0 '.repeat(10)})`,
    );
    const dump = `CREATE TABLE t (v int, ${checks}); INSERT INTO t VALUES (39), (40);`;
    expect((await importAndQuery('long.sql', dump, 'SELECT v FROM t')).rows).toEqual([[40]]);
  });
});

it('applies keys added by ALTER TABLE and does not silently drop columns or digits', async () => {
  const dump = `CREATE TABLE city (id int NOT NULL, keyé decimal(36,18), f double, note text);
    INSERT INTO city (id, keyé, f) VALUES (0, 1.5, 6.626e-34), (4, 2, 1);
    ALTER TABLE city ADD PRIMARY KEY (id), ADD KEY by_f (f);
    ALTER TABLE city MODIFY id int NOT NULL AUTO_INCREMENT, AUTO_INCREMENT=7;
    CREATE TABLE book (id int, note text); INSERT INTO book VALUES (1, '${'x'.repeat(4_000)}');`;
  const { report, rows } = await importAndQuery('t.sql', dump, 'SELECT * FROM city');
  expect(rows).toEqual([
    [4, '2.000000', 1, null],
    [7, '1.500000', 6.626e-34, null],
  ]);
  expect(report?.tables[1]?.skipped).toMatchObject([
    { number: 1, problem: 'It is longer than 3,900 characters.' },
  ]);
});

it.each([
  ['team_id INT', 'id', '', 3780],
  ['team_id BIGINT UNSIGNED', 'code', '', 1822],
  ['team_id BIGINT UNSIGNED NOT NULL', 'id', ' ON DELETE SET NULL', 1830],
])(
  'keeps the rows of %s, whose foreign key to %s%s MySQL rejects',
  async (column, to, action, error) => {
    const dump = `CREATE TABLE teams (id BIGINT UNSIGNED PRIMARY KEY, code BIGINT UNSIGNED);
    CREATE TABLE players (id INT PRIMARY KEY, ${column}, FOREIGN KEY (team_id) REFERENCES teams (${to})${action});
    INSERT INTO teams VALUES (1, 1); INSERT INTO players VALUES (7, 1);`;
    const { report, rows } = await importAndQuery('key.sql', dump, 'SELECT * FROM players');
    expect(rows).toEqual([[7, 1]]);
    expect(report?.warnings).toEqual([
      expect.stringMatching(`^players: FOREIGN KEY \\(team_id\\) was skipped\\. .*error ${error}`),
    ]);
  },
);

it('continues after a row that the database rejects', async () => {
  const dump = `CREATE TABLE a (id INT PRIMARY KEY); INSERT INTO a VALUES (1), (1);
    CREATE TABLE b (id INT PRIMARY KEY); INSERT INTO b VALUES (2);`;
  const { report, rows } = await importAndQuery('two.sql', dump, 'SELECT * FROM b');
  expect(rows).toEqual([[2]]);
  const problem = "Duplicate entry '1' for key 'a.PRIMARY' (error 1062).";
  expect(report?.tables).toMatchObject([
    { name: 'a', rows: 1, skipped: [{ number: 2, excerpt: '(1)', problem }] },
    { name: 'b', rows: 1, skipped: [] },
  ]);
});

it.each([',', ';', '\t'])('preserves CSV cell values with the separator %j', async (separator) => {
  const csv =
    'name|zip|price|name\r\n"O\'Neil, \\ ""Jo"""|01234|1.50|\r\nÅsa|99999|20.25|x\r\n\r\n';
  const { rows } = await importAndQuery(
    'my list.csv',
    csv.replaceAll('|', separator),
    'SELECT * FROM `my list`',
  );
  expect(rows).toEqual([
    [1, 'O\'Neil, \\ "Jo"', '01234', '1.50', null],
    [2, 'Åsa', '99999', '20.25', 'x'],
  ]);
});

it('imports schema and data from two files that use the same database', async () => {
  const { app } = await createPausedTestApp();
  await dropFile(app, 'schema.sql', 'USE `zoo`; CREATE TABLE t (id INT PRIMARY KEY);');
  const report = await dropFile(
    app,
    'data.sql',
    'USE zoo; INSERT INTO t VALUES (1); INSERT u VALUES (1);',
  );
  expect(report).toMatchObject({
    tables: [{ name: 't', rows: 1 }],
    warnings: [
      expect.stringContaining('Table u was not imported. It does not exist in database zoo'),
    ],
  });
});

it('uses a new database if a table in the file already exists', async () => {
  const dump = `CREATE TABLE Orders (id INT PRIMARY KEY); INSERT INTO Orders VALUES (1);`;
  const { report, rows } = await importAndQuery('shop.sql', dump, 'SELECT * FROM orders');
  expect([report?.database, rows]).toEqual(['shop_2', [[1]]]);
});

it('drops an existing table if the file says to', async () => {
  const dump = `USE shop; DROP TABLE IF EXISTS orders; CREATE TABLE orders (id INT PRIMARY KEY); INSERT INTO orders VALUES (1);`;
  const { report, rows } = await importAndQuery('new.sql', dump, 'SELECT * FROM orders');
  expect([report?.database, rows]).toEqual(['shop', [[1]]]);
});

it('runs updates and deletions between the rows, and counts the rows that remain', async () => {
  const dump = `CREATE TABLE t (id INT PRIMARY KEY, n INT); INSERT INTO t VALUES (1, 1), (2, 2);
    UPDATE t SET n = n * 10; DELETE FROM t WHERE id = 1; UPDATE t SET nothing = 1;
    REPLACE INTO t VALUES (1, 3), (1, 4);`;
  const { report, rows } = await importAndQuery('t.sql', dump, 'SELECT * FROM t');
  expect(rows).toEqual([
    [1, 4],
    [2, 20],
  ]);
  expect(report).toMatchObject({
    tables: [{ rows: 2, skipped: [] }],
    warnings: [expect.stringMatching(/^Skipped UPDATE `t` SET nothing = 1: .*no column nothing/)],
  });
});

it('imports an edited CSV file into a new database and drafts a query for it', async () => {
  const { app } = await createPausedTestApp();
  for (const text of ['id\n1', 'id\n1\n2', 'id\n1\n2\n3']) await dropFile(app, 'my t.csv', text);
  const { sessions } = app.store.getState();
  expect(sessions.at(-1)?.importReport).toMatchObject({
    database: 'my t_3',
    tables: [{ rows: 3 }],
  });
  expect(sessions.at(-1)?.draft).toBe('SELECT * FROM `my t` LIMIT 10');
});

it('preserves row order and warns when a table is created twice', async () => {
  const create = 'CREATE TABLE t (id INT AUTO_INCREMENT PRIMARY KEY, a TEXT, n INT);';
  const dump = `${create} ${create} INSERT INTO t (a) VALUES ('x');
    INSERT INTO t (a, n) VALUES ('y', 1); INSERT INTO t (a) VALUES ('z');`;
  const { report, rows } = await importAndQuery('t.sql', dump, 'SELECT a FROM t');
  expect(rows).toEqual([['x'], ['y'], ['z']]);
  expect(report?.warnings).toEqual([expect.stringContaining('only the last')]);
});

it('adds no setting to the run of a CSV file, whose list would show it as an action', async () => {
  const { app } = await createPausedTestApp();
  await dropFile(app, 'people.csv', 'id,name\n1,Ada\n2,Bo\n');
  const kinds = app.player
    .run()
    .interventions.flatMap(({ act }) => (act.op === 'sql' ? act.statements : []))
    .map(({ kind }) => kind);
  expect(kinds).toEqual(['create-database', 'use', 'create-table', 'insert']);
});

it.each([
  ['name varchar(40), UNIQUE KEY u (name)', 'COLLATE=utf8mb4_unicode_ci', 'Tromso', 'Tromsø'],
  ['name varchar(40), UNIQUE KEY u (name)', 'CHARSET=latin1', 'Muller', 'Müller'],
  ['name varchar(40), PRIMARY KEY (name)', 'CHARSET=latin1', 'Muller', 'Müller'],
  ['name varchar(40), PRIMARY KEY (n, name)', 'COLLATE=utf8mb4_turkish_ci', 'ilik', 'Ilik'],
  ['name varchar(40) UNIQUE', 'CHARSET=cp1251', 'еж', 'ёж'],
])('keeps both rows that only the collation can tell apart: %s %s', async (name, options, a, b) => {
  const { app } = await createPausedTestApp();
  const dump = `CREATE TABLE t (n int NOT NULL, ${name}) ${options};
    INSERT INTO t VALUES (1,'${a}'),(1,'${b}'),(1,'Bergen');`;
  const report = await dropFile(app, 'places.sql', dump);
  expect(report?.tables[0]).toMatchObject({ rows: 3, skipped: [] });
  expect(report?.warnings.join()).toMatch(
    /kept both .* only approximates \w+_ci, so the key on name is binary/,
  );
  expect(await queryRows(app, "SELECT name FROM t WHERE name = 'Bergen'")).toEqual([['Bergen']]);
});

it('compares a CSV column of prices as numbers, although one of them is text', async () => {
  const prices = [...Array.from({ length: 29 }, (_, i) => `${30 + 5 * i}.00`), 'on request'];
  const csv = `id,price\n${prices.map((price, i) => `${i + 1},${price}`).join('\n')}`;
  const { app } = await createPausedTestApp();
  await dropFile(app, 'prices.csv', csv);
  expect(await queryRows(app, 'SELECT COUNT(*) FROM prices WHERE price > 49.5')).toEqual([[25]]);
});

it.each([
  ["/*!40101 SET SQL_MODE='NO_AUTO_VALUE_ON_ZERO' */;", [[0], [5]]],
  ['', [[5], [6]]],
])('reads an AUTO_INCREMENT key of 0 as the SQL mode says: %j', async (mode, keys) => {
  const { app } = await createPausedTestApp();
  const dump = `${mode}\nCREATE TABLE t (id int AUTO_INCREMENT PRIMARY KEY);\nINSERT INTO t VALUES (5),(0);`;
  await dropFile(app, 'zero.sql', dump);
  expect(await queryRows(app, 'SELECT id FROM t')).toEqual(keys);
});
