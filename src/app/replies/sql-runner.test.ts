import { expect, it } from 'vitest';
import { createPausedTestApp } from '../app.testkit.ts';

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
