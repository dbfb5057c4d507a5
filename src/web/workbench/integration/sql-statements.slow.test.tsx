import { screen, within } from '@testing-library/react';
import { expect, it } from 'vitest';
import { renderPage, user } from '../../../tests/kit/render.testkit.tsx';
import { runSql, sqlInput, submitSql } from '../../../tests/kit/sql.testkit.ts';
import {
  advanceMs,
  captionRegion,
  click,
  expectInvariantsHold,
  get,
  inspector,
  reopenLink,
  selectBySearch,
  textsOf,
} from '../../../tests/kit/workbench.testkit.ts';
import { SidePanels } from '../layout/panels.tsx';

const CREATE_PEOPLE = `CREATE TABLE people (id INT AUTO_INCREMENT PRIMARY KEY, name TEXT, born DATE, height DECIMAL(4,2),
  seen TIMESTAMP, nice BOOLEAN, code CHAR(2)) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4`;

/** Statements in execution order, each with a pattern that its result must match. */
const SUPPORTED: readonly (readonly [sql: string, answer: RegExp])[] = [
  ['SELECT id FROM orders ORDER BY id DESC LIMIT 2', /2190\s*2180/],
  ['SELECT id FROM orders WHERE id IN (1000, 1010) OR NOT id < 2190', /1000\s*1010\s*2190/],
  ["SELECT o.id AS number FROM orders o WHERE item LIKE 'boo_' LIMIT 1", /number\s*1000/],
  ['SELECT COUNT(id), MIN(id), MAX(id), SUM(id), AVG(id) FROM orders', /120\D*1000\D*2190.*1595/s],
  ['SELECT 1', /1 row/],
  ["SELECT item FROM orders WHERE id = '1000'", /book/],
  ['SELECT "id" FROM orders WHERE "id" = 1000', /1000/],
  [CREATE_PEOPLE, /Table people created/],
  [
    "INSERT INTO people (name, born, height, nice) VALUES ('Ada', '1815-12-10', 1.65, TRUE)",
    /1 row inserted/,
  ],
  ['SELECT id, born, height, nice FROM people', /1\s*1815-12-10\s*1\.65\s*1/],
  ['DESCRIBE people', /decimal\(4,2\)/],
  ['SHOW COLUMNS FROM people', /auto_increment/],
  ['SHOW CREATE TABLE people', /CREATE TABLE people/],
  ['CREATE TABLE notes (id SERIAL PRIMARY KEY, body TEXT)', /Table notes created/],
  ['START TRANSACTION', /started/],
  ['SELECT item FROM orders WHERE id = 1000 FOR UPDATE', /book/],
  ['SELECT item FROM orders WHERE id = 1010 LOCK IN SHARE MODE', /rug/],
  ['COMMIT WORK', /committed/],
  ['START TRANSACTION READ ONLY', /started/],
  ['COMMIT', /committed/],
  ['TRUNCATE TABLE people', /people/],
  ['SELECT COUNT(*) FROM people', /0/],
  ['DROP TABLE people', /people/],
  [
    'CREATE TABLE t (id INT PRIMARY KEY, o INT REFERENCES orders (id))',
    /Warning: Ignored FOREIGN KEY \(o\).*Table t created/s,
  ],
  ["SHOW DATABASES LIKE 'x'", /0 rows/],
  ['EXPLAIN SELECT * FROM orders WHERE id = 1230', /Page \d+.*group \d.*Cached on/s],
];

const UNSUPPORTED: readonly (readonly [sql: string, name: string])[] = [
  ['SELECT * FROM orders JOIN notes ON orders.id = notes.id', 'JOIN'],
  ['SELECT item, COUNT(*) FROM orders GROUP BY item', 'GROUP BY'],
  ['SELECT * FROM orders WHERE id = (SELECT MAX(id) FROM orders)', 'A subquery'],
  ["GRANT SELECT ON shop.* TO 'ada'", 'GRANT'],
  ["SELECT * FROM orders WHERE item = 'book' COLLATE utf8mb4_bin", 'COLLATE'],
];

it('common SQL statements succeed, and errors name the unsupported feature', async () => {
  await renderPage({ ui: <SidePanels />, run: 'quiet' });
  for (const [sql, answer] of SUPPORTED) expect(await runSql(sql)).toHaveTextContent(answer);
  for (const [sql, name] of UNSUPPORTED)
    expect(await submitSql(sql)).toHaveTextContent(
      new RegExp(`${name}.* not supported in Redoscope`, 'i'),
    );
});

it('ALTER TABLE adds a column instantly, and a page is converted on its next write', async () => {
  await renderPage({ run: 'quiet' });
  await selectBySearch('Add a column to a table');
  expect(sqlInput().value).toMatch(/^ALTER TABLE/);
  expect(await runSql(sqlInput().value)).toHaveTextContent('altered to schema version 2');
  await runSql('UPDATE orders SET quantity = quantity + 4 WHERE id = 1000');
  const rows = within(await runSql('EXPLAIN SELECT * FROM orders WHERE id < 1100')).getAllByRole(
    'row',
  );
  expect(textsOf(rows)).toEqual(
    [/Rows/, /6 in v2/, /4 in v1/].map((row) => expect.stringMatching(row)),
  );
  await user.click(within(rows[2]!).getByRole('button'));
  expect(inspector()).toHaveTextContent('stored without quantity');
  expect(screen.getByText('1 of 20')).toBeVisible();
  await expectInvariantsHold();
});

it('a fault injection query blocks writes for the specified interval', async () => {
  await renderPage({ run: 'one-group' });
  await selectBySearch('Inject a fault with a query');
  expect(sqlInput().value).toMatch(/^ALTER SYSTEM SIMULATE/);
  expect(await runSql(sqlInput().value)).toHaveTextContent('3 of 6 segments');
  const blocked = 'SQL injected a disk failure: writes stop.';
  expect(captionRegion()).toHaveTextContent(blocked);
  await advanceMs(2_500);
  expect(captionRegion()).not.toHaveTextContent(blocked);
  const lag = await runSql('SELECT * FROM information_schema.replica_host_status');
  expect(textsOf(within(lag).getAllByRole('row'))).toEqual(
    [/LAG/, /^W0\.000/, /^R1\d/, /^R2\d/].map((row) => expect.stringMatching(row)),
  );
  await expectInvariantsHold();
});

it('a replica read misses a forwarded write at eventual consistency and waits for it at session consistency', async () => {
  await renderPage();
  await selectBySearch('write forwarding');
  expect(sqlInput()).toHaveFocus();
  const eventual = await runSql(sqlInput().value);
  expect(eventual).toHaveTextContent('0 rows');
  expect(eventual).toHaveTextContent('before R1 had your write');

  await click('button', /^Try session/, eventual);
  const session = await runSql(sqlInput().value);
  expect(get('row', /902 ink/, session)).toBeVisible();
  expect(session).toHaveTextContent(/SELECT \(session consistency\) waited \d/);

  await runSql("SET aurora_replica_read_consistency = ''");
  const refused = await runSql('DELETE FROM orders WHERE id = 1010');
  await click('button', 'Forward it to the writer', refused);
  expect(await runSql(sqlInput().value)).toHaveTextContent('1 row deleted.');
  await expectInvariantsHold();

  // The link preserves the session's replica, so a later statement is still forwarded.
  await reopenLink({ ui: <SidePanels /> });
  expect(await runSql('DELETE FROM orders WHERE id = 1020')).toHaveTextContent(
    'DELETE on the writer',
  );
});
