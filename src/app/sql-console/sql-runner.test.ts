import { expect, it } from 'vitest';
import { createPausedTestApp } from '../app.testkit.ts';
import { openConsole } from './sql-console.testkit.ts';

it('truncates overlong text in the history and keeps the full text in the draft', async () => {
  const { store, sqlRunner } = (await createPausedTestApp()).app;
  const text = `SELECT '${'a'.repeat(1_200_000)}'`;
  const { activeSession, setDraft } = store.getState();
  setDraft(activeSession, text);
  await sqlRunner.run(activeSession);
  const [session] = store.getState().sessions;
  expect(session?.history).toMatchObject([
    { text: `${text.slice(0, 200)}…`, outcome: { kind: 'problem' } },
  ]);
  expect(session?.draft).toHaveLength(text.length);
});

it('a reopened run shows the session of its last statement, unless the user is typing', async () => {
  const sender = await openConsole();
  const first = sender.store.getState().activeSession;
  await sender.run('SELECT * FROM orders WHERE id = 1');
  const second = sender.store.getState().openSession('cluster');
  await sender.run('BEGIN');
  const sessionShown = async (draft: string) => {
    const { app, player, store } = await openConsole();
    store.getState().setDraft(first, draft);
    player.open(sender.player.run(), sender.player.position());
    app.sqlRunner.refresh();
    return store.getState().activeSession;
  };
  expect([await sessionShown(''), await sessionShown('SEL')]).toEqual([second, first]);
});
