import { describe, expect, it } from 'vitest';
import { parseSql } from '../parse-sql.ts';
import { parseConfirmed } from '../text/preview.testkit.ts';

const CLEAN = "SELECT * FROM orders WHERE item = 'a pen'";
const TWO = `${CLEAN}; COMMIT`;

describe('pasted SQL parses the same as typed SQL', () => {
  it.each([
    ['curly quotes', 'SELECT * FROM orders WHERE item = ‘a pen’', CLEAN],
    ['two closing curly quotes', 'SELECT * FROM orders WHERE item = ’a pen’', CLEAN],
    ['German quotes', 'SELECT * FROM orders WHERE item = „a pen“', CLEAN],
    ['double curly quotes', 'SELECT * FROM orders WHERE item = “a pen”', CLEAN],
    ['an apostrophe', 'SELECT ‘it’s’', "SELECT 'it’s'"],
    ['Unicode spaces', "\ufeffSELECT\u00a0*\u2003FROM orders\u200b WHERE item = 'a pen'", CLEAN],
    ['a code fence', `\`\`\`sql\r\n${CLEAN};\r\n\`\`\`\r\n`, CLEAN],
    ['a one-line code fence', `\`\`\`${CLEAN}\`\`\``, CLEAN],
    ['\\G', `${CLEAN}\\G\nCOMMIT\\g`, TWO],
    [
      'terminal prompts and output',
      "mysql> SELECT * FROM orders\n    -> WHERE item = 'a pen';\n+----+\n| it's |\n1 row in set (0.00 sec)\n\nmysql> COMMIT;\nQuery OK",
      TWO,
    ],
    [
      'no continuation prompts',
      "MariaDB [shop]> SELECT * FROM orders\n  WHERE item = 'a pen';\nEmpty set",
      CLEAN,
    ],
    [
      'USE without a semicolon',
      'mysql> use shop\nDatabase changed\nmysql> SELECT * FROM orders WHERE id = 1010;\n',
      'USE shop; SELECT * FROM orders WHERE id = 1010',
    ],
    [
      'a comment above the prompt',
      '-- Terminal 1\nmysql> SELECT * FROM shop.orders WHERE id = 1010;\n',
      'SELECT * FROM shop.orders WHERE id = 1010',
    ],
    ['adjacent string literals', "SELECT 'a' 'b'\n'c''d'", "SELECT 'abc''d'"],
    [
      'dump boilerplate',
      `/*!40101 SET NAMES utf8 */;\nSET NAMES utf8mb4; SET @OLD=@@SQL_MODE, SQL_MODE=''; SET FOREIGN_KEY_CHECKS = 0;
      SET autocommit=1; LOCK TABLES \`orders\` WRITE; ALTER TABLE orders DISABLE KEYS; ${TWO}; UNLOCK TABLES;`,
      `SET foreign_key_checks = 0; ${TWO}`,
    ],
    [
      'only conditional comments around it',
      `/*!40101 SET NAMES utf8 */;\n${CLEAN};\n/*!40101 SET SQL_MODE=@OLD_SQL_MODE */;`,
      CLEAN,
    ],
    [
      'the executable comments of a dump',
      `/*!999999\\- enable the sandbox mode */
      /*!40103 SET @OLD_TIME_ZONE=@@TIME_ZONE */; /*!40103 SET TIME_ZONE='+00:00' */;
      /*!40101 SET @OLD_SQL_MODE=@@SQL_MODE, SQL_MODE='NO_AUTO_VALUE_ON_ZERO' */;
      SET @@GLOBAL.GTID_PURGED=/*!80000 '+'*/ '';
      CREATE DATABASE /*!32312 IF NOT EXISTS*/ zoo /*!40100 DEFAULT CHARACTER SET utf8mb4 */ /*!80016 DEFAULT ENCRYPTION='N' */;
      /*!40000 ALTER TABLE orders DISABLE KEYS */; /*!40103 SET TIME_ZONE=@OLD_TIME_ZONE */;`,
      'CREATE DATABASE IF NOT EXISTS zoo COLLATE utf8mb4_0900_ai_ci',
    ],
    [
      'comments that lack the space after --',
      "--Ann's query\nSELECT * --every column\nFROM orders WHERE item = 'a pen'; --done\nCOMMIT",
      TWO,
    ],
    [
      'two minus signs after a comment',
      '--first\n--second\nUPDATE t SET v = v --w',
      'UPDATE t SET v = v - (0 - w)',
    ],
    [
      'character sets',
      'CREATE TABLE t (id INT PRIMARY KEY, a VARCHAR(9) CHARACTER SET latin1 COLLATE latin1_swedish_ci NOT NULL) DEFAULT CHARSET=latin1',
      'CREATE TABLE t (id INT PRIMARY KEY, a VARCHAR(9) COLLATE latin1_swedish_ci NOT NULL) COLLATE latin1_swedish_ci',
    ],
  ])('with %s', async (_, pasted, typed) => {
    const clean = await parseSql(typed);
    expect(clean.ok).toBe(true);
    expect(await parseConfirmed(pasted)).toEqual(clean);
  });

  it.each(['BEGIN;', 'USE shop;', '-- A post.', '(1)'])(
    'ignores a code fence inside a string literal after %s',
    async (first) => {
      const read = await parseSql(
        `${first}\nINSERT INTO t VALUES ('Run:\n\`\`\`sql\nDELETE FROM t\n\`\`\`\n');`,
      );
      expect(read.ok ? read.value.map(({ kind }) => kind) : []).not.toContain('delete');
    },
  );

  it.each([`'`, '"'])('leaves text in the straight quotes %s unchanged', async (quote) => {
    const value = '‘a’\u00a0“b” mysql>\n```js\nx\n```\n';
    expect(await parseSql(`SELECT ${quote}${value}${quote}`)).toMatchObject({
      value: [{ columns: [{ value }] }],
    });
  });
});

it.each([
  ['SELECT TOP 3 * FROM orders', 'TOP is SQL Server syntax, not MySQL: write LIMIT at the end.'],
  ['SELECT * FROM [orders]', 'use backticks'],
  ['CREATE TABLE t (id INT IDENTITY(1,1) PRIMARY KEY)', 'IDENTITY is SQL Server syntax'],
  ["INSERT INTO orders VALUES (1, 'a') RETURNING id", 'RETURNING is PostgreSQL syntax'],
  ["SELECT * FROM orders WHERE id = '1'::int", 'A cast with :: is PostgreSQL syntax'],
  ['INSERT INTO orders VALUES (1) ON CONFLICT DO NOTHING', 'ON DUPLICATE KEY UPDATE'],
  ['SELECT * FROM orders FETCH FIRST 3 ROWS ONLY', 'write LIMIT'],
  ['CREATE TABLE t (id INTEGER PRIMARY KEY AUTOINCREMENT)', 'AUTOINCREMENT is SQLite syntax'],
  ["SELECT * FRUM orders WHERE item = 'select top 3 [a]'", 'Syntax error near'],
  ['SET NAMES utf8; BEGIN; SELECT 1 UNION SELECT 2', 'Statement 3: UNION'],
  ['SET NAMES utf8mb4', 'This statement is not needed'],
  ['SET FOREIGN_KEY_CHECKS=0, AUTOCOMMIT=0; COMMIT', 'SET with several variables is not supported'],
  ['/*!40101 SET x=1 */', 'SET x is not supported'],
  ['SELECT 1 /*! + 1', 'A comment is not closed'],
  ['LOCK TABLES orders WRITE', 'LOCK TABLES is not supported'],
  ['mysql> SELECT *\n    -> FRUM orders;', 'line 2, column'],
])('rejects %s with an explanation', async (text, part) => {
  expect(await parseSql(text)).toEqual({ ok: false, problem: expect.stringContaining(part) });
});
