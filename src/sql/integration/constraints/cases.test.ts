import * as v from 'valibot';
import { expect, it } from 'vitest';
import { statementSchema } from '../../../scenario/statements/statement-schema.ts';
import { MIN_CACHE_PAGES } from '../../../sim/database/database.ts';
import { printStatement } from '../../../sim/database/statements/print-statement.ts';
import { parseStatement, SimulatedServer, sessionIdOf } from '../locking/simulator.testkit.ts';
import { stepOfLine } from '../locking/transcript.testkit.ts';
import { formatError, readCases } from './cases.testkit.ts';

it.each(readCases())('as in MySQL, $title', async ({ title, lines }) => {
  const server = await SimulatedServer.start({ cache: MIN_CACHE_PAGES });
  await server.run({ session: 'A', sql: 'DROP TABLE t' });
  server.formatFailure = (problem, sql) => {
    const [, message = '', number] = /^(.*) \(error (\d+)\)\.$/.exec(problem) ?? [];
    return formatError(title, sql, problem.startsWith('Deadlock') ? 1213 : Number(number), message);
  };
  const steps = lines.map(stepOfLine);
  const simulated: string[] = [];
  for (const step of steps) simulated.push(await server.run(step));
  expect(simulated).toEqual(lines);

  // Each statement survives a link or a file, and being printed.
  for (const { sql } of steps) {
    const statement = await parseStatement(sql);
    expect(v.parse(statementSchema, JSON.parse(JSON.stringify(statement)))).toEqual(statement);
    const printed = await parseStatement(printStatement(statement));
    expect({ ...printed, warnings: [] }).toEqual({ ...statement, warnings: [] });
  }
});

it('a value is still taken while recovery has yet to roll back its deletion', async () => {
  const server = await SimulatedServer.start();
  const { harness } = server;
  const script = [
    'ALTER TABLE t ADD UNIQUE (v)',
    'INSERT INTO t VALUES (1,7)',
    'BEGIN',
    'DELETE FROM t',
  ];
  for (const sql of script) await server.run({ session: 'A', sql });
  const [rollback = 0] = harness.crash();
  const id = sessionIdOf('A');
  const insert = await parseStatement('INSERT INTO t VALUES (2,7)');
  expect(harness.open(id).run(id, insert)).toMatchObject({ kind: 'wait', reason: 'row-lock' });
  harness.run(rollback);
  expect(harness.run(id)).toMatchObject({ kind: 'failed', code: 'duplicate-key' });
});

it.each([
  [
    'CREATE TABLE u (k INT NOT NULL UNIQUE); DROP INDEX k ON u',
    'Dropping k is not supported in Redoscope',
  ],
  [
    'CREATE TABLE u (id INT AUTO_INCREMENT, k INT, PRIMARY KEY (id, k)); REPLACE INTO u VALUES (1,1),(1,2)',
    'Repeating a value of the AUTO_INCREMENT column id is not supported in Redoscope',
  ],
  [
    'CREATE TABLE u (id INT AUTO_INCREMENT, KEY (id)); INSERT INTO u VALUES (1),(1)',
    'Repeating a value of the AUTO_INCREMENT column id is not supported in Redoscope',
  ],
  [
    'CREATE TABLE p (d DECIMAL(5,2) PRIMARY KEY); CREATE TABLE c (d DECIMAL(7,3), FOREIGN KEY (d) REFERENCES p (d))',
    'A foreign key from DECIMAL(7,3) to DECIMAL(5,2) is not supported in Redoscope',
  ],
])('refuses by name, without a number, what MySQL accepts: %s', async (script, refusal) => {
  const server = await SimulatedServer.start();
  server.formatFailure = (problem) => problem;
  let line = '';
  for (const sql of script.split('; ')) line = await server.run({ session: 'A', sql });
  expect(line).toContain(` -> ${refusal}`);
  expect(line).not.toContain('(error ');
});

it('rejects a column’s CHECK that names another column, as MySQL does', async () => {
  await expect(parseStatement('CREATE TABLE u (a INT CHECK (a < B), b INT)')).rejects.toThrow(
    'The CHECK of column a refers to b',
  );
});

it.each(['TABLES', 'COLUMNS FROM t', 'FIELDS IN t'])('refuses SHOW FULL %s', async (rest) => {
  await expect(parseStatement(`SHOW FULL ${rest}`)).rejects.toThrow(
    'is not supported in Redoscope: leave FULL out',
  );
});
