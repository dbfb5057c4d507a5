import { expect, it } from 'vitest';
import { createPausedTestApp } from '../../../app/app.testkit.ts';

it.each([
  ['a write to a replica', 'R1', 'DELETE FROM orders WHERE id = 1010', true],
  ['another error on a replica', 'R1', 'DESCRIBE parcels', false],
  ['an error on the writer', 'cluster', 'DELETE FROM parcels', false],
])('records whether write forwarding would fix %s', async (_, endpoint, text, canForward) => {
  const { player, store, sqlRunner } = (await createPausedTestApp()).app;
  const { activeSession, setEndpoint, setDraft } = store.getState();
  setEndpoint(activeSession, endpoint);
  setDraft(activeSession, text);
  await sqlRunner.run(activeSession);
  player.seek({ timeUs: player.position().timeUs + 20_000, n: 0 });
  await player.settled();
  const outcome = store.getState().sessions[0]?.history.at(-1)?.outcome;
  expect(outcome?.kind).toBe('problem');
  expect(outcome?.kind === 'problem' && outcome.canForward === true).toBe(canForward);
});
