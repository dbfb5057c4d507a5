import { describe, expect, it } from 'vitest';
import { answerNow, skipWait } from './answer-now.ts';
import { openConsole } from './sql-console.testkit.ts';

const SELECT = 'SELECT * FROM orders WHERE id = 1010';
const UPDATE = "UPDATE orders SET item = 'tea' WHERE id = 1010";

describe('a typed statement', () => {
  it('is answered without playback, and a paused run stays paused at the reply', async () => {
    const { player, run } = await openConsole('writes-and-reads');
    const outcome = await run('SELECT * FROM shop.orders');
    expect(outcome).toMatchObject({ kind: 'result', tables: [{ message: '120 rows' }] });
    const latencyUs = outcome.kind === 'result' ? outcome.response.latencyUs : 0;
    expect([player.state(), player.position().timeUs]).toEqual(['paused', 1_000 + latencyUs]);
  });

  it('leaves a playing run playing, at its rate', async () => {
    const { player, run } = await openConsole('writes-and-reads');
    player.setRate(500);
    player.play();
    expect((await run(UPDATE)).kind).toBe('result');
    expect([player.state(), player.isWaiting(), player.rateUs()]).toEqual(['playing', false, 500]);
  });

  it('has the same events as one that is played', async () => {
    const [typed, played] = [await openConsole(), await openConsole()];
    await typed.run(`${UPDATE}; SELECT * FROM orders`);
    played.player.open(typed.player.run(), typed.player.position());
    expect(played.player.hash()).toBe(typed.player.hash());
    expect(played.outcomes()).toEqual(typed.outcomes());
  });

  it('is answered even if its script takes longer than any one wait may', async () => {
    const { player, run } = await openConsole();
    const updates = Array.from({ length: 20 }, (_, i) => UPDATE.replace('tea', `tea ${i}`));
    expect((await run(updates.join(';'))).kind).toBe('result');
    expect(player.position().timeUs).toBeGreaterThan(21_000);
  });

  it('yields to the page on a slow computer, and stops if the user pauses', async () => {
    const { player, frames, run, kinds } = await openConsole('writes-and-reads');
    await run(SELECT);
    frames.costMs = 20;
    const answered = run('SELECT * FROM orders;'.repeat(10));
    await expect.poll(() => player.state()).toBe('seeking');
    player.pause();
    await answered;
    expect([player.state(), kinds()]).toEqual(['paused', ['result', 'waiting']]);
  });

  it('stops at a breakpoint', async () => {
    const { player, store, run } = await openConsole();
    store.setState({ pauseOn: ['commit'] });
    player.play();
    expect([(await run(UPDATE)).kind, player.state()]).toEqual(['waiting', 'paused']);
  });

  it('is not answered behind the stepper, but a new one ends stepping', async () => {
    const { app, player, store, run, kinds } = await openConsole();
    store.getState().setDraft(101, UPDATE);
    await app.sqlRunner.run(101);
    await answerNow({ player, stepper: { isActive: () => true } });
    expect(kinds()).toEqual(['waiting']);
    await app.playing.stepper.forward();
    player.finishStep();
    expect(app.playing.stepper.isActive()).toBe(true);
    expect((await run(SELECT)).kind).toBe('result');
    expect(app.playing.stepper.isActive()).toBe(false);
  });
});

describe('a statement that must wait', () => {
  it('names the lock’s holder, and is answered with the statements behind it at the COMMIT', async () => {
    const { player, store, run, kinds, wait } = await openConsole();
    await run("BEGIN; UPDATE orders SET item = 'ink' WHERE id = 1010");
    const other = store.getState().openSession('cluster');
    const { timeUs } = player.position();
    await run(UPDATE, other);
    await run(SELECT, other);
    expect(kinds()).toEqual(['result', 'waiting', 'waiting']);
    expect(player.position().timeUs - timeUs).toBeLessThan(10_000);
    expect(wait(other)?.text).toBe(
      'Waiting for a row lock that session 1 holds. Run COMMIT or ROLLBACK in that session.',
    );
    await run('COMMIT', 101);
    expect(kinds()).toEqual(['result', 'result', 'result', 'result']);
  });

  it('skips to the lock wait timeout when asked', async () => {
    const { player, store, run, client, outcomes } = await openConsole();
    await run("BEGIN; UPDATE orders SET item = 'ink' WHERE id = 1010");
    await run(
      `SET innodb_lock_wait_timeout = 1; ${UPDATE}`,
      store.getState().openSession('cluster'),
    );
    await skipWait(player, client());
    expect(outcomes().at(-1)).toMatchObject({ message: expect.stringMatching(/timeout/i) });
  });

  it('names the lost quorum, which does not hold up a read', async () => {
    const { player, run, wait, client, kinds } = await openConsole('one-group');
    for (const target of ['A1', 'A2', 'B1']) player.intervene({ op: 'crash', target });
    player.seek({ timeUs: 10_000, n: 0 });
    expect((await run(SELECT)).kind).toBe('result');
    await run("INSERT INTO orders VALUES (901, 'pen')");
    expect(wait()).toEqual({
      kind: 'repair',
      text: 'Waiting for a write quorum: three nodes left. Restart or reconnect a storage node.',
    });
    expect(player.position().timeUs).toBeLessThan(25_000);
    player.intervene({ op: 'restore', target: 'B1' });
    await skipWait(player, client());
    expect(kinds()).toEqual(['result', 'result']);
  });

  it('names the group whose page it cannot read', async () => {
    const { player, run, wait } = await openConsole();
    for (const { id } of player.view().hosts) player.intervene({ op: 'crash', target: id });
    expect((await run('SELECT * FROM orders')).kind).toBe('waiting');
    expect(wait()?.text).toMatch(/^Waiting for a page, but no reachable copy of group \d/);
  });

  it('names the failover, and skips through it only when asked', async () => {
    const { player, run, wait, client, outcomes } = await openConsole();
    player.intervene({ op: 'crash', target: 'W' });
    expect((await run('SELECT * FROM orders')).kind).toBe('waiting');
    expect(player.position().timeUs).toBeLessThan(10_000);
    expect(wait()?.text).toBe('Waiting for a failover, because the writer is not responding.');
    await skipWait(player, client());
    expect(outcomes()).toMatchObject([{ response: { from: expect.stringMatching(/^R/) } }]);
    expect(player.state()).toBe('paused');
  });

  it('does not announce a failover for a writer that restarts', async () => {
    const { run, wait } = await openConsole();
    await run('ALTER SYSTEM CRASH');
    await run(SELECT);
    expect(wait()?.text).toBe('Waiting for the writer to restart.');
  });
});
