import { expect, it } from 'vitest';
import { MOST_ROWS } from '../../scenario/sql/import/tables.ts';
import { testApp } from '../../store/app.testkit.ts';
import { importTables, tablesIn } from './import-tables.ts';

/** What the page says of a file, and what a question is answered afterwards. */
async function dropped(name: string, text: string, question: string) {
  const { app } = await testApp();
  const { player, store, sqlRunner } = app;
  await importTables(app, name, text);
  const { toasts, activeSession, setDraft } = store.getState();
  setDraft(activeSession, question);
  await sqlRunner.run(activeSession);
  player.seek({ timeUs: player.position().timeUs + 100_000, n: 0 });
  await player.settled();
  const outcome = store.getState().sessions.at(-1)?.history.at(-1)?.outcome;
  return {
    said: toasts.at(-1),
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

it('takes the tables of a dump that fit, and names all else', async () => {
  const { said, rows } = await dropped('zoo.sql', DUMP, 'SELECT * FROM animal');
  expect(rows).toEqual([
    [1, 'Owl; (tawny), old', 2],
    [2, "Przewalski's horse", null],
    [3, 'Yak', null],
  ]);
  expect(said).toMatchObject({
    text: 'zoo.sql: 1 table with 3 rows. Not all of it fits.',
    details: [
      expect.stringMatching(/^feeding: A key of several columns/),
      'Triggers and procedures are left out.',
      'Foreign keys are left out.',
      'CREATE VIEW … is left out.',
    ],
  });
});

it.each([',', ';', '\t'])('gives the cells of a sheet back, separated by %j', async (separator) => {
  const sheet =
    'name|zip|price|name\r\n"O\'Neil, \\ ""Jo"""|01234|1.50|\r\nÅsa|99999|20.25|x\r\n\r\n';
  const { rows } = await dropped(
    'my list.csv',
    sheet.replaceAll('|', separator),
    'SELECT * FROM `my list`',
  );
  expect(rows).toEqual([
    [1, 'O\'Neil, \\ "Jo"', '01234', '1.50', null],
    [2, 'Åsa', '99999', '20.25', 'x'],
  ]);
});

const sheetOf = (rows: number): string =>
  ['id,word', ...Array.from({ length: rows }, (_, i) => `${i + 1},word ${i}`)].join('\n');

it('has room for as many rows as it says, and names the limit beyond', async () => {
  const { said, rows } = await dropped('t.csv', sheetOf(MOST_ROWS), 'SELECT COUNT(*) FROM t');
  expect([said?.text, rows]).toEqual([`t.csv: 1 table with ${MOST_ROWS} rows.`, [[MOST_ROWS]]]);
  expect(await tablesIn('t.csv', sheetOf(MOST_ROWS + 1))).toMatchObject({
    scripts: [],
    leftOut: [expect.stringContaining(`of the ${MOST_ROWS} that a file may bring`)],
  });
});

it('keeps rows in their order, and says when a table is made twice', async () => {
  const create = 'CREATE TABLE t (id INT AUTO_INCREMENT PRIMARY KEY, a TEXT, n INT);';
  const dump = `${create} ${create} INSERT INTO t (a) VALUES ('x');
    INSERT INTO t (a, n) VALUES ('y', 1); INSERT INTO t (a) VALUES ('z');`;
  const { said, rows } = await dropped('t.sql', dump, 'SELECT a FROM t');
  expect(rows).toEqual([['x'], ['y'], ['z']]);
  expect(said?.details).toEqual([expect.stringContaining('only the last')]);
});
