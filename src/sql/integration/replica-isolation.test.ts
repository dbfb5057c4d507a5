import * as v from 'valibot';
import { describe, expect, it } from 'vitest';
import { statementSchema } from '../../scenario/statements/statement-schema.ts';
import { printStatement } from '../../sim/database/statements/print-statement.ts';
import { parseSql } from '../parse-sql.ts';
import { createScriptedCluster } from './cluster.testkit.ts';

const VARIABLE = 'aurora_read_replica_read_committed';
const ON = `SET ${VARIABLE} = ON`;
const READ_COMMITTED = 'SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED';
const READ = 'SELECT item FROM orders WHERE id = 7';

/**
 * Runs `setup` on replica R1, then reads a row twice in one transaction while the writer changes
 * the row.
 */
async function afterSetup(setup: string, engine: 6 | 7 = 7) {
  const { cluster, replies } = await createScriptedCluster(
    [
      [1, "INSERT INTO orders VALUES (7, 'tea')"],
      [50, setup, 102, 'R1'],
      [70, `BEGIN; ${READ}`, 102, 'R1'],
      [100, "UPDATE orders SET item = 'rum' WHERE id = 7"],
      [150, `${READ}; SELECT @@transaction_isolation`, 102, 'R1'],
    ],
    { engine },
  );
  cluster.runTo(200);
  return { replies, secondRead: String(replies.at(-2)), level: String(replies.at(-1)) };
}

describe('the isolation level on a replica', () => {
  it.each([
    [READ_COMMITTED, 'tea', 'REPEATABLE-READ'],
    [ON, 'tea', 'REPEATABLE-READ'],
    [`${ON}; ${READ_COMMITTED}`, 'rum', 'READ-COMMITTED'],
    [`${READ_COMMITTED}; ${ON}`, 'tea', 'REPEATABLE-READ'],
    [`${ON}; ${READ_COMMITTED}; SET ${VARIABLE} = OFF`, 'tea', 'REPEATABLE-READ'],
  ])('is correct after %s', async (setup, secondRead, level) => {
    expect(await afterSetup(setup)).toMatchObject({ secondRead, level });
  });

  it('stays unchanged on a READ COMMITTED request, and the reply names the variable that enables it', async () => {
    expect((await afterSetup(READ_COMMITTED)).replies[1]).toContain(`SET ${VARIABLE} = ON`);
  });

  it('can be READ COMMITTED in engine 6, which has no variable to enable it', async () => {
    expect(await afterSetup(READ_COMMITTED, 6)).toMatchObject({ secondRead: 'rum' });
    expect((await afterSetup(ON, 6)).replies[1]).toContain('older version of the simulator');
    expect((await afterSetup(`SELECT @@${VARIABLE}`, 6)).replies[1]).toContain('is not simulated');
  });

  it('cannot be READ COMMITTED with write forwarding', async () => {
    const forward = "SET aurora_replica_read_consistency = 'session'";
    const { replies } = await afterSetup(`${ON}; ${READ_COMMITTED}; ${forward}`);
    expect(replies[3]).toContain('requires REPEATABLE READ');
    expect((await afterSetup(`${forward}; ${ON}`)).replies[2]).toContain(
      'READ COMMITTED is allowed',
    );
  });
});

describe(VARIABLE, () => {
  it('is scoped to one session on one replica', async () => {
    const show = `SHOW VARIABLES LIKE '${VARIABLE}'`;
    const { cluster, replies } = await createScriptedCluster([
      [1, `${ON}; SELECT @@${VARIABLE}, @@GLOBAL.${VARIABLE}; ${show}`, 102, 'R1'],
      [20, show, 103, 'R1'],
      [40, `${ON}; ${show}`],
    ]);
    cluster.runTo(100);
    expect(replies.slice(1)).toEqual([
      [[1, 0]],
      [[VARIABLE, 'ON']],
      [[VARIABLE, 'OFF']],
      expect.stringContaining('no effect on the writer'),
      [[VARIABLE, 'OFF']],
    ]);
  });

  it.each([
    [ON, true],
    [`set session ${VARIABLE}='on'`, true],
    [`SET @@${VARIABLE} = 1`, true],
    [`SET @@SESSION.${VARIABLE} := TRUE`, true],
    [`SET ${VARIABLE} = 0`, false],
    [`SET ${VARIABLE} = false`, false],
    [`SET ${VARIABLE} = DEFAULT`, false],
  ])('%s is parsed, printed, and accepted by the file schema', async (text, on) => {
    const statement = { kind: 'set-read-committed', on } as const;
    const parsed = { ok: true, value: [statement] };
    expect(await parseSql(text)).toEqual(parsed);
    expect(await parseSql(printStatement(statement))).toEqual(parsed);
    expect(v.parse(statementSchema, statement)).toEqual(statement);
  });

  it.each([
    [`SET ${VARIABLE} = 2`, 'ON or OFF'],
    [`SET GLOBAL ${VARIABLE} = ON`, 'set it in each session'],
    ['SET sort_buffer_size = 1', VARIABLE],
  ])('rejects %s with an explanation', async (text, part) => {
    expect(await parseSql(text)).toEqual({ ok: false, problem: expect.stringContaining(part) });
  });
});
