import { describe, expect, it } from 'vitest';
import type { Run } from '../scenario/run.ts';
import type { Statement } from '../sim/database/statements/statement.ts';
import { err, ok } from '../sim/engine/result.ts';
import { createPausedTestApp, createTestApp } from './app.testkit.ts';
import type { AppServices } from './app.ts';

const SELECT: Statement = {
  kind: 'select',
  table: { database: null, table: 'orders' },
  columns: 'count',
  where: [],
  limit: null,
};

describe('opening the app without a link', () => {
  it('plays the default scenario', async () => {
    const { app, frames } = await createTestApp();
    frames.advance(5_000);
    const { summary } = app.store.getState();
    expect([app.player.state(), summary.scenarioId]).toEqual(['playing', 'first-write']);
    expect(summary.view?.counters.commits).toBeGreaterThan(0);
    expect(summary.eventRows.length).toBeGreaterThan(10);
    expect(summary.caption).not.toBe('');
  });

  it('stays paused with reduced motion', async () => {
    const { app, frames } = await createTestApp({ reducedMotion: true });
    frames.advance(5_000);
    expect([app.player.state(), app.player.count()]).toEqual(['paused', 0]);
  });
});

it('keeps a run that the user changes before the link decoder has loaded', async () => {
  const modifiedRuns: Run[] = [];
  const beforeStart = ({ player }: AppServices): void => {
    player.intervene({ op: 'crash', target: 'B2' });
    modifiedRuns.push(player.run());
  };
  const { app, address } = await createTestApp({ beforeStart });
  expect(address.hash).toContain('#v1.');
  expect(modifiedRuns).toContain(app.player.run());
});

describe('the player summary in the store', () => {
  it('refreshes at most ten times a second while playing, and immediately on pause', async () => {
    const { app, frames } = await createTestApp();
    let refreshCount = 0;
    app.store.subscribe((state, before) => {
      if (state.summary !== before.summary) refreshCount++;
    });
    frames.advance(2_000);
    expect(refreshCount).toBeGreaterThan(10);
    expect(refreshCount).toBeLessThanOrEqual(20);
    app.player.pause();
    const { position, state } = app.store.getState().summary;
    expect([state, position]).toEqual(['paused', app.player.position()]);
  });

  it('refreshes twice a second while no event happens, but the clock still ticks ten times', async () => {
    const { app, frames } = await createTestApp();
    app.player.seek({ timeUs: 10_000, n: 0 });
    app.store.getState().updateSettings({ pace: 'constant' });
    app.player.setRate(1);
    app.player.play();
    const count = app.player.count();
    let [refreshCount, tickCount] = [0, 0];
    app.store.subscribe((state, before) => {
      if (state.summary !== before.summary) refreshCount++;
    });
    app.onClockTick(() => tickCount++);
    frames.advance(2_000);
    expect(app.player.count()).toBe(count);
    expect([3, 4]).toContain(refreshCount);
    expect(tickCount).toBeGreaterThan(15);
    expect(tickCount).toBeLessThanOrEqual(20);
  });

  it('marks computed events after the current position as future', async () => {
    const { app, frames } = await createTestApp();
    frames.advance(4_000);
    app.player.seek({ timeUs: 1_500, n: 0 });
    const { eventRows } = app.store.getState().summary;
    expect(eventRows.some(({ future }) => future)).toBe(true);
    for (const { future, position } of eventRows) expect(future).toBe(position.timeUs >= 1_500);
  });

  it('lists only the events that match the filter', async () => {
    const { app, frames } = await createTestApp();
    frames.advance(4_000);
    app.store.getState().setFilter({ text: 'commit' });
    const { eventRows } = app.store.getState().summary;
    expect(eventRows.length).toBeGreaterThan(0);
    for (const { sentence } of eventRows) expect(sentence.toLowerCase()).toContain('commit');
  });
});

describe('the writer label', () => {
  it('refers to the instance that was the writer at the time, in both events and action descriptions', async () => {
    const { app, api } = await createPausedTestApp();
    await api.open('failover');
    await api.seek(3_100_000);
    const sentences = () => app.store.getState().summary.eventRows.map(({ sentence }) => sentence);
    expect(app.player.view().endpoint.writer).toBe('R1');
    expect(sentences().some((sentence) => sentence.startsWith('Writer (R1) '))).toBe(true);
    // Older events are listed only if they changed the cluster, and they use the names that applied
    // at the time.
    const [firstR1Index] = sentences().flatMap((sentence, i) =>
      sentence.startsWith('Writer (R1) ') ? i : [],
    );
    const later = sentences().slice(firstR1Index);
    expect(later.filter((sentence) => /\bWriter (?!\(R1\))/.test(sentence))).toEqual([]);
    expect(sentences()[0]).toMatch(/^Writer crashed/);
    expect(await api.intervene({ op: 'crash', target: 'R1' })).toMatch(/^Writer \(R1\) killed/);
    expect(await api.intervene({ op: 'restore', target: 'W' })).toMatch(/^W restarted/);
    await api.seek(201_000);
    expect(sentences().some((sentence) => sentence.startsWith('Writer crashed'))).toBe(true);
    expect(app.player.writerAt({ timeUs: 199_000, n: 0 })).toBe('W');
  });
});

describe('a “Pause on” breakpoint', () => {
  it.each(['fourth ack', 'commit'] as const)(
    'for %s pauses at the matching event',
    async (reason) => {
      const { app, frames } = await createPausedTestApp();
      app.store.getState().togglePauseOn(reason);
      app.player.play();
      frames.advance(20_000);
      expect(app.player.state()).toBe('paused');
      const notes = app.player.eventAt(app.player.count())?.notes.map(({ type }) => type);
      expect(notes).toContain(reason === 'commit' ? 'commit-returned' : 'acked');
    },
  );

  it('also pauses with reduced motion', async () => {
    const { app, frames } = await createPausedTestApp();
    app.store.getState().updateSettings({ motion: 'reduced' });
    app.store.getState().togglePauseOn('fourth ack');
    app.player.play();
    frames.advance(60_000);
    expect(app.player.state()).toBe('paused');
    expect(app.player.eventAt(app.player.count())?.notes).toContainEqual(
      expect.objectContaining({ type: 'acked', copies: 4 }),
    );
  });

  it('for a lost quorum pauses when writes become blocked', async () => {
    const { app, frames } = await createPausedTestApp();
    app.store.getState().togglePauseOn('quorum lost');
    app.player.play();
    frames.advance(1_000);
    for (const target of ['A1', 'A2', 'B1', 'B2']) app.player.intervene({ op: 'crash', target });
    frames.advance(5_000);
    expect(app.player.state()).toBe('paused');
  });
});

describe('SQL entered by the user', () => {
  it('appears with its result in the session of a reopened run, once playback reaches it', async () => {
    const { app } = await createPausedTestApp({ parse: async () => ok([SELECT]) });
    app.player.seek({ timeUs: 5_000, n: 0 });
    const { activeSession, setDraft } = app.store.getState();
    setDraft(activeSession, 'SELECT COUNT(*) FROM orders');
    await app.sqlRunner.run(activeSession);
    const reopened = await createPausedTestApp();
    const historyEntries = () =>
      reopened.app.store
        .getState()
        .sessions.flatMap(({ history }) => history.map((each) => [each.text, each.outcome.kind]));
    reopened.app.player.open(app.player.run());
    expect(historyEntries()).toEqual([]);
    reopened.app.player.seek({ timeUs: 50_000, n: 0 });
    expect(historyEntries()).toEqual([['SELECT COUNT(*) FROM orders', 'result']]);
  });

  it('gets its result in the history of its session', async () => {
    const { app, frames } = await createPausedTestApp({ parse: async () => ok([SELECT]) });
    app.player.play();
    frames.advance(500);
    const { activeSession, setDraft } = app.store.getState();
    setDraft(activeSession, 'SELECT COUNT(*) FROM orders');
    await app.sqlRunner.run(activeSession);
    const history = () => app.store.getState().sessions[0]!.history;
    expect(history()).toMatchObject([
      { text: 'SELECT COUNT(*) FROM orders', outcome: { kind: 'waiting' } },
    ]);
    frames.advance(10_000);
    expect(history()).toMatchObject([
      { outcome: { kind: 'result', tables: [{ rows: [[expect.any(Number)]] }] } },
    ]);
    app.player.undo();
    expect(history()).toMatchObject([
      {
        outcome: { kind: 'problem', message: expect.stringMatching(/^This statement was undone/) },
      },
    ]);
    app.player.redo();
    frames.advance(100);
    expect(history()).toMatchObject([{ outcome: { kind: 'result' } }]);
  });

  it('is parsed by the real parser and changes the table', async () => {
    const { app, frames } = await createPausedTestApp();
    app.player.setRate(50_000);
    app.player.play();
    const { activeSession, setDraft } = app.store.getState();
    setDraft(activeSession, "INSERT INTO orders VALUES (901, 'a blue pen')");
    await app.sqlRunner.run(activeSession);
    setDraft(activeSession, 'SELECT * FROM orders WHERE id = 901');
    await app.sqlRunner.run(activeSession);
    frames.advance(2_000);
    expect(app.store.getState().sessions[0]!.history).toMatchObject([
      { outcome: { kind: 'result' } },
      { outcome: { kind: 'result', tables: [{ rows: [[901, 'a blue pen']], message: '1 row' }] } },
    ]);
  });

  it('is restored to the input field if it cannot be parsed', async () => {
    const { app } = await createPausedTestApp({
      parse: async () => err('JOIN is not supported yet.'),
    });
    const { activeSession, setDraft } = app.store.getState();
    setDraft(activeSession, 'SELECT 1 JOIN');
    await app.sqlRunner.run(activeSession);
    const [session] = app.store.getState().sessions;
    expect(session).toMatchObject({
      draft: 'SELECT 1 JOIN',
      history: [{ outcome: { kind: 'problem', message: 'JOIN is not supported yet.' } }],
    });
    expect(app.player.run().interventions).toEqual([]);
  });

  it('is not lost when the parser cannot be loaded', async () => {
    const { app } = await createPausedTestApp({
      parse: () => Promise.reject(new Error('offline')),
    });
    const { activeSession, setDraft } = app.store.getState();
    setDraft(activeSession, 'SELECT 1');
    await app.sqlRunner.run(activeSession);
    expect(app.store.getState().sessions[0]).toMatchObject({
      draft: 'SELECT 1',
      history: [{ text: 'SELECT 1', outcome: { kind: 'problem' } }],
    });
  });
});

describe('screen readers', () => {
  it('receive at most one announcement every four seconds during playback', async () => {
    const { app, frames, announcements } = await createPausedTestApp();
    app.player.setRate(5_000);
    app.player.play();
    frames.advance(20_000);
    expect(announcements.length).toBeGreaterThan(2);
    expect(announcements.length).toBeLessThanOrEqual(6);
    for (const sentence of announcements)
      expect(sentence).toMatch(/^Simulation: \d+ commits?\. Group \d/);
  });

  it('receive an announcement immediately after a step', async () => {
    const { app, announcements } = await createPausedTestApp();
    app.player.step('beat', 1);
    app.player.finishStep();
    expect(announcements).toHaveLength(1);
  });
});
