import { expect, it } from 'vitest';
import { createPausedTestApp } from '../app.testkit.ts';

/**
 * Runs each SQL text in order in the session with the given tab number. Returns each session's last
 * error message or outcome kind.
 */
async function runInSessions(
  texts: readonly (readonly [session: number, text: string, at?: string])[],
) {
  const { app } = await createPausedTestApp();
  const { player, store, sqlRunner } = app;
  store.getState().openSession('cluster');
  for (const [number, text, endpoint = 'cluster'] of texts) {
    store.getState().setEndpoint(100 + number, endpoint);
    store.getState().setDraft(100 + number, text);
    await sqlRunner.run(100 + number);
    player.seek({ timeUs: player.position().timeUs + 20_000, n: 0 });
    await player.settled();
  }
  return store.getState().sessions.map(({ history }) => {
    const outcome = history.at(-1)?.outcome;
    return outcome?.kind === 'problem' ? outcome.message : outcome?.kind;
  });
}

const INSERT_ROW = "INSERT INTO orders VALUES (901, 'pen')";
const lock = (id: number) => `UPDATE orders SET item = 'mine' WHERE id = ${id}`;

it('a failed script reports the failing statement, the earlier results, and its open transaction', async () => {
  expect((await runInSessions([[1, `BEGIN; ${INSERT_ROW}; ${INSERT_ROW}; COMMIT`]]))[0]).toBe(
    "Statement 3 of 4: Duplicate entry '901' for key 'orders.PRIMARY' (error 1062). Earlier statements: Transaction started. 1 row inserted. The remaining statements did not run. The transaction is still open: end it with COMMIT or ROLLBACK.",
  );
});

it('reports no open transaction after a DDL statement', async () => {
  const [message] = await runInSessions([
    [1, `BEGIN; ${INSERT_ROW}; CREATE DATABASE x; ${INSERT_ROW}`],
  ]);
  expect(message).toMatch(/^Statement 4 of 4: /);
  expect(message).not.toMatch(/still open|not run/);
});

it('a deadlock error names sessions by their tab numbers and reports no open transaction', async () => {
  const [first, second] = await runInSessions([
    [1, `BEGIN; ${lock(1010)}`],
    [2, `BEGIN; ${lock(1020)}; ${lock(1010)}`],
    [1, lock(1020)],
  ]);
  expect(second).toBe('result');
  expect(first).toContain(
    'session 1 is waiting for row 1020 of orders and session 2 is waiting for row 1010',
  );
  expect(first).toContain('began waiting last, in session 1, was rolled back');
  expect(first).not.toContain('still open');
});

it('switching instances during a transaction reports the open transaction, not a writer failure', async () => {
  const [message] = await runInSessions([
    [1, 'BEGIN', 'R1'],
    [1, INSERT_ROW],
  ]);
  expect(message).toBe(
    'This session has an open transaction on R1. End it there with COMMIT or ROLLBACK, or use another session.',
  );
});

it('a COMMIT that is retried after a lost connection does not claim to have committed', async () => {
  const { app } = await createPausedTestApp();
  const { player, store, sqlRunner } = app;
  const run = async (text: string, forUs: number) => {
    store.getState().setDraft(101, text);
    await sqlRunner.run(101);
    player.seek({ timeUs: player.position().timeUs + forUs, n: 0 });
    await player.settled();
    return JSON.stringify(store.getState().sessions[0]?.history.at(-1)?.outcome);
  };
  await run(`BEGIN; ${INSERT_ROW}`, 20_000);
  player.executeAct({ op: 'crash', target: 'W' });
  expect(await run('COMMIT', 20_000)).toContain('the open transaction was rolled back');
  player.executeAct({ op: 'restore', target: 'W' });
  expect(await run('COMMIT', 800_000)).toContain('nothing was committed');
});
