import { expect, it } from 'vitest';
import { findPresetRun } from '../../scenario/preset-run.ts';
import { MAX_INTERVENTIONS } from '../../scenario/run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { START_POSITION } from '../../sim/engine/time.ts';
import { createPausedTestApp } from '../app.testkit.ts';
import { submitSqlDraft } from '../sql-console/answer-now.ts';
import { closeSqlSession, performActWithToast } from './acts.ts';

/** Creates a paused app, 1 ms into a run. The cluster has no workload unless `quiet` is false. */
async function setUp({ reduced: reducedMotion = false, quiet = true } = {}) {
  const { app, frames, api } = await createPausedTestApp({ reducedMotion });
  const { player, store } = app;
  if (quiet) player.open(findPresetRun('quiet')!.run);
  await api.seek(1_000);
  const act = (action: Act): void => performActWithToast(player, store, action);
  const commits = (): number => player.view().counters.commits;
  const toasts = (): readonly string[] => store.getState().toasts.map(({ text }) => text);
  const run = async (sql: string, session = store.getState().activeSession): Promise<void> => {
    store.getState().setDraft(session, sql);
    await submitSqlDraft(app, session);
  };
  const outcomes = (): readonly string[] =>
    store.getState().sessions.flatMap(({ history }) => history.map(({ outcome }) => outcome.kind));
  /** Advances the wall clock until playback stops, for at most 30 seconds. */
  const playUntilPaused = (): void => {
    for (let ms = 0; ms < 30_000 && player.isPlaying(); ms += 100) frames.advance(100);
  };
  return {
    app,
    player,
    store,
    frames,
    act,
    commits,
    toasts,
    run,
    answers: outcomes,
    pass: playUntilPaused,
  };
}

it('a write sent while paused plays until its reply arrives, then pauses again', async () => {
  const { player, frames, act, commits } = await setUp();
  act({ op: 'write', count: 1 });
  expect([player.state(), player.position().timeUs, commits()]).toEqual(['playing', 1_000, 0]);
  frames.advance(10_000);
  expect([player.state(), commits()]).toEqual(['paused', 1]);
  const { timeUs } = player.position();
  expect(timeUs).toBeLessThan(5_000);
  act({ op: 'read', target: 'R1' });
  frames.advance(10_000);
  expect(player.state()).toBe('paused');
  expect(player.view().clients.every(({ waitingSinceUs }) => waitingSinceUs === null)).toBe(true);
  expect(player.position().timeUs).toBeGreaterThan(timeUs);
});

it('waits for a burst of writes, even when the background workload is running', async () => {
  const { player, frames, act, commits } = await setUp({ quiet: false });
  const before = commits();
  act({ op: 'write', count: 20 });
  act({ op: 'write', count: 1 });
  frames.advance(20_000);
  expect(player.state()).toBe('paused');
  expect(commits() - before).toBeGreaterThanOrEqual(21);
  expect(player.position().timeUs).toBeLessThan(15_000);
});

it('shows a toast and pauses again when no reply arrives', async () => {
  const { player, frames, act, toasts } = await setUp();
  act({ op: 'crash-zone', az: 'A' });
  act({ op: 'crash', target: 'B1' });
  player.seek({ timeUs: 3_000, n: 0 });
  act({ op: 'write', count: 1 });
  frames.advance(10_000);
  expect(player.state()).toBe('paused');
  expect(toasts().at(-1)).toMatch(
    /^No reply yet\. Waiting for a write quorum: .* Then resume playback\.$/,
  );
});

it('with reduced motion, waits briefly so that the user can step, then jumps to the reply', async () => {
  const { player, frames, act, commits } = await setUp({ reduced: true });
  act({ op: 'write', count: 1 });
  frames.advance(1_000);
  expect([player.position().timeUs, commits()]).toEqual([1_000, 0]);
  frames.advance(1_000);
  expect([player.state(), commits()]).toEqual(['paused', 1]);
  expect(player.position().timeUs).toBeLessThan(5_000);
});

it('cancels the wait for a reply when the user plays, steps, seeks, or undoes', async () => {
  const { player, frames, act } = await setUp();
  act({ op: 'write', count: 1 });
  player.undo();
  expect([player.state(), player.isWaiting()]).toEqual(['paused', false]);
  act({ op: 'write', count: 1 });
  player.pause();
  player.play();
  frames.advance(10_000);
  expect(player.state()).toBe('playing');
  player.seek(START_POSITION);
  act({ op: 'write', count: 1 });
  player.step('event', 1);
  frames.advance(5_000);
  expect([player.state(), player.isWaiting()]).toEqual(['paused', false]);
});

it('does not pause a run that was already playing', async () => {
  const { player, frames, act } = await setUp();
  player.play();
  act({ op: 'write', count: 1 });
  frames.advance(10_000);
  expect(player.state()).toBe('playing');
});

it('also waits for a request sent during a step or a long seek', async () => {
  const { player, frames, act, commits, pass: playUntilPaused } = await setUp({ quiet: false });
  player.step('beat', 1);
  frames.advance(32);
  expect(player.state()).toBe('stepping');
  const before = commits();
  act({ op: 'write', count: 1 });
  playUntilPaused();
  expect([player.state(), commits() > before]).toEqual(['paused', true]);
  frames.costMs = 5;
  player.seek({ timeUs: 900_000, n: 0 });
  expect(player.state()).toBe('seeking');
  act({ op: 'read', target: 'R1' });
  expect(player.isWaiting()).toBe(true);
});

it('closing a session releases the locks of its open transaction', async () => {
  const { app, player, store, run, answers: outcomes, pass: playUntilPaused } = await setUp();
  const other = store.getState().openSession('cluster');
  await run("BEGIN; UPDATE orders SET item = 'ink' WHERE id = 1010", other);
  playUntilPaused();
  closeSqlSession(player, store, other);
  playUntilPaused();
  expect(app.player.view().transactions).toEqual([]);
  await run("UPDATE orders SET item = 'tea' WHERE id = 1010", 101);
  playUntilPaused();
  expect(outcomes()).toEqual(['result']);
});

it('waits longer when network latency is high', async () => {
  const { player, commits, act, pass: playUntilPaused } = await setUp();
  const { scenario, seed } = player.run();
  const config = { ...scenario.config, latencyPermille: 20_000 };
  player.open({ scenario: { ...scenario, config }, seed, interventions: [] });
  act({ op: 'write', count: 1 });
  player.setRate(10_000);
  playUntilPaused();
  expect([player.state(), commits()]).toEqual(['paused', 1]);
});

it('redoing a request plays until its reply, unless the reply has already arrived', async () => {
  const { app, player, frames, act, commits, pass: playUntilPaused } = await setUp();
  const redo = app.commands.find(({ id }) => id === 'redo')!;
  act({ op: 'write', count: 1 });
  frames.advance(200);
  player.undo();
  void redo.run();
  playUntilPaused();
  expect([player.state(), commits()]).toEqual(['paused', 1]);
  const { timeUs } = player.position();
  player.undo();
  void redo.run();
  playUntilPaused();
  expect([player.state(), player.position().timeUs]).toEqual(['paused', timeUs]);
});

it('plays until the reply to a request sent at the end of a scripted run or after seeking back', async () => {
  const { player, frames, act, commits, pass: playUntilPaused } = await setUp();
  const { run } = findPresetRun('quiet')!;
  const scenario = { ...run.scenario, lengthUs: 2_000 };
  player.open({
    ...run,
    scenario,
    interventions: [{ at: START_POSITION, act: { op: 'write', count: 1 } }],
  });
  player.play();
  frames.advance(5_000);
  expect(player.isAtScriptEnd()).toBe(true);
  const before = commits();
  act({ op: 'write', count: 1 });
  playUntilPaused();
  expect([player.state(), commits()]).toEqual(['paused', before + 1]);
  player.seek({ timeUs: 500, n: 0 });
  act({ op: 'write', count: 1 });
  playUntilPaused();
  expect([player.state(), commits()]).toEqual(['paused', 2]);
});

it('reports an error and keeps the SQL draft when the run has reached its action limit', async () => {
  const { player, store, run, answers: outcomes } = await setUp();
  const { scenario, seed } = player.run();
  const noOp = { at: START_POSITION, act: { op: 'loss', ppm: 0 } } as const;
  player.open({ scenario, seed, interventions: Array(MAX_INTERVENTIONS).fill(noOp) });
  player.seek({ timeUs: 10, n: 0 });
  await run('SELECT 1');
  expect([player.state(), outcomes()]).toEqual(['paused', ['problem']]);
  expect(store.getState().sessions[0]?.draft).toBe('SELECT 1');
});
