import { expect, it } from 'vitest';
import { createPausedTestApp } from '../../../app/app.testkit.ts';
import { MAX_IMPORT_ROWS } from '../../../sql/import/tables.ts';
import { importTables, planFileImport } from './import-tables.ts';

/** Imports a file and then runs a query. Returns the import's toast and the query's rows. */
async function importAndQuery(name: string, text: string, query: string) {
  const { app } = await createPausedTestApp();
  const { player, store, sqlRunner } = app;
  await importTables(app, name, text);
  const { toasts, activeSession, setDraft } = store.getState();
  setDraft(activeSession, query);
  await sqlRunner.run(activeSession);
  player.seek({ timeUs: player.position().timeUs + 100_000, n: 0 });
  await player.settled();
  const outcome = store.getState().sessions.at(-1)?.history.at(-1)?.outcome;
  return {
    toast: toasts.at(-1),
    rows: outcome?.kind === 'result' ? outcome.tables[0]?.rows : outcome,
  };
}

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
  const { toast, rows } = await importAndQuery('zoo.sql', DUMP, 'SELECT * FROM animal');
  expect(rows).toEqual([
    [1, 'Owl; (tawny), old', 2],
    [2, "Przewalski's horse", null],
    [3, 'Yak', null],
  ]);
  expect(toast).toMatchObject({
    text: 'zoo.sql: imported 2 tables with 4 rows. Some parts were changed or skipped.',
    details: [
      'Triggers and procedures were skipped.',
      'CREATE VIEW … was skipped.',
      'Foreign keys were skipped.',
      'A row_id key was added to each table that has no single-column primary key.',
    ],
  });
});

it('converts unsupported types and keys to the closest supported ones and reports the changes', async () => {
  const dump = `CREATE TABLE orders (
    id int NOT NULL AUTO_INCREMENT, year year DEFAULT NULL, note longtext COMMENT 'a float, unique',
    state enum('new','a)b') NOT NULL DEFAULT 'new', code char(2) COLLATE utf8mb4_bin UNIQUE,
    price decimal(19,4) DEFAULT '0.0000', weight float(7,2), photo longblob,
    PRIMARY KEY (id, code), UNIQUE KEY u (code), FULLTEXT KEY f (note), CONSTRAINT c CHECK (price > 0)
  ) ENGINE=MyISAM ROW_FORMAT=DYNAMIC;
  INSERT INTO orders VALUES (7,2006,'a\\r\\nb\\0','a)b','x',13.5000,1e-2,_binary '');`;
  const { toast, rows } = await importAndQuery('shop2.sql', dump, 'SELECT * FROM orders');
  expect(rows).toEqual([[7, 2006, 'a\r\nb\0', 'a)b', 'x', '13.5000', 0.01, '']]);
  expect(toast?.details).toEqual(
    expect.arrayContaining([
      'YEAR was converted to SMALLINT.',
      'UNIQUE and CHECK are not enforced.',
    ]),
  );
});

it('applies keys added by ALTER TABLE and does not silently drop columns or digits', async () => {
  const dump = `CREATE TABLE city (id int NOT NULL, keyé decimal(36,18), f double, note text);
    INSERT INTO city (id, keyé, f) VALUES (0, 1.5, 6.626e-34), (4, 2, 1);
    ALTER TABLE city ADD PRIMARY KEY (id), ADD KEY by_f (f);
    ALTER TABLE city MODIFY id int NOT NULL AUTO_INCREMENT, AUTO_INCREMENT=7;
    CREATE TABLE book (id int, note text); INSERT INTO book VALUES (1, '${'x'.repeat(4_000)}');`;
  const { toast, rows } = await importAndQuery('t.sql', dump, 'SELECT * FROM city');
  expect(rows).toEqual([
    [1, '1.500000', 6.626e-34, null],
    [4, '2.000000', 1, null],
  ]);
  expect(toast?.details).toEqual(
    expect.arrayContaining([
      expect.stringMatching(/^book: .* longer than 3,900 characters/),
      'city: the row with key 0 gets the next AUTO_INCREMENT value instead.',
    ]),
  );
});

it('continues after a table that the database rejects', async () => {
  const dump = `CREATE TABLE a (id INT PRIMARY KEY); INSERT INTO a VALUES (1), (1);
    CREATE TABLE b (id INT PRIMARY KEY); INSERT INTO b VALUES (2);`;
  const { toast, rows } = await importAndQuery('two.sql', dump, 'SELECT * FROM b');
  expect(rows).toEqual([[2]]);
  expect(toast).toMatchObject({
    text: 'two.sql: imported 1 table with 1 row. Some parts were changed or skipped.',
    details: [
      expect.stringMatching(/^Table a was not fully imported\. .*already has a row with id 1/),
    ],
  });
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
  await importTables(app, 'schema.sql', 'USE `zoo`; CREATE TABLE t (id INT PRIMARY KEY);');
  await importTables(app, 'data.sql', 'USE zoo; INSERT INTO t VALUES (1); INSERT u VALUES (1);');
  expect(app.store.getState().toasts.at(-1)).toMatchObject({
    text: expect.stringContaining('data.sql: imported 1 table with 1 row.'),
    details: [expect.stringContaining('Table u does not exist in database zoo')],
  });
});

it('uses a new database if a table in the file already exists', async () => {
  const dump = `DROP TABLE IF EXISTS orders; CREATE TABLE Orders (id INT PRIMARY KEY); INSERT INTO Orders VALUES (1);`;
  const { toast, rows } = await importAndQuery('shop.sql', dump, 'SELECT * FROM orders');
  expect([toast?.text, rows]).toEqual([
    'shop.sql: imported 1 table with 1 row into database shop_2.',
    [[1]],
  ]);
});

it('imports an edited CSV file into a new database and drafts a query for it', async () => {
  const { app } = await createPausedTestApp();
  for (const text of ['id\n1', 'id\n1\n2', 'id\n1\n2\n3'])
    await importTables(app, 'my t.csv', text);
  const { toasts, sessions } = app.store.getState();
  expect(toasts.at(-1)?.text).toBe('my t.csv: imported 1 table with 3 rows into database my t_3.');
  expect(sessions.at(-1)?.draft).toBe('SELECT * FROM `my t` LIMIT 10');
});

const csvWithRows = (rows: number): string =>
  ['id,word', ...Array.from({ length: rows }, (_, i) => `${i + 1},word ${i}`)].join('\n');

it('imports up to the row limit and reports the limit when it is exceeded', async () => {
  const { toast, rows } = await importAndQuery(
    't.csv',
    csvWithRows(MAX_IMPORT_ROWS),
    'SELECT COUNT(*) FROM t',
  );
  expect([toast?.text, rows]).toEqual([
    `t.csv: imported 1 table with ${MAX_IMPORT_ROWS} rows.`,
    [[MAX_IMPORT_ROWS]],
  ]);
  expect(await planFileImport('t.csv', csvWithRows(MAX_IMPORT_ROWS + 1))).toMatchObject({
    tables: [],
    warnings: [expect.stringContaining(`The limit is ${MAX_IMPORT_ROWS} rows per file`)],
  });
});

it('preserves row order and warns when a table is created twice', async () => {
  const create = 'CREATE TABLE t (id INT AUTO_INCREMENT PRIMARY KEY, a TEXT, n INT);';
  const dump = `${create} ${create} INSERT INTO t (a) VALUES ('x');
    INSERT INTO t (a, n) VALUES ('y', 1); INSERT INTO t (a) VALUES ('z');`;
  const { toast, rows } = await importAndQuery('t.sql', dump, 'SELECT a FROM t');
  expect(rows).toEqual([['x'], ['y'], ['z']]);
  expect(toast?.details).toEqual([expect.stringContaining('only the last')]);
});
