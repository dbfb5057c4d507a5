import { expect, it, vi } from 'vitest';
import type { Act } from '../../sim/aurora/intervention.ts';
import { createPausedTestApp } from '../app.testkit.ts';

const CRASH: Act = { op: 'crash', target: 'B2' };
const question = { requesterId: 'a', act: CRASH, shouldAnnounce: false };

async function asked() {
  const { app, frames, announcements, address } = await createPausedTestApp();
  frames.costMs = 1;
  await import('../dry-run/dry-run.ts');
  const { actionPreview, store, player } = app;
  const now = () => store.getState().preview;
  /** Lets so many pieces be done. */
  const go = async (pieces: number): Promise<void> => {
    for (let i = 0; i < pieces; i++) {
      frames.advance(160);
      await new Promise((resolve) => setImmediate(resolve));
    }
  };
  const answered = async (): Promise<void> => {
    for (let i = 0; i < 5_000 && now()?.result?.done !== true; i++) await go(1);
  };
  return { foresight: actionPreview, now, go, answered, player, said: announcements, address };
}

it('the answer to a question comes after a pause, and stays until the question goes', async () => {
  const { foresight, now, answered } = await asked();
  foresight.request(question);
  expect(now()).toEqual({ controlId: 'a', act: CRASH, result: null });
  await answered();
  expect(now()?.result?.sentences[0]).toMatch(
    /would have 5 of 6 segments: writes would continue\.$/,
  );
  foresight.cancel('b');
  expect(now()?.controlId).toBe('a');
  foresight.cancel('a');
  expect(now()).toBeNull();
});

it('whoever leaves before hears nothing, and nothing goes on being computed', async () => {
  const { foresight, now, go, said } = await asked();
  foresight.request({ ...question, shouldAnnounce: true });
  await go(2);
  foresight.cancel('a');
  const before = said.length;
  await go(50);
  expect(now()).toBeNull();
  expect(said.length).toBe(before);
});

it('it is said as well where it was asked for by key', async () => {
  const { foresight, now, answered, said } = await asked();
  foresight.request({ ...question, shouldAnnounce: true });
  await answered();
  expect(said).toContain(now()?.result?.sentences.join(' '));
});

it('when the run becomes another one, the same question has another answer', async () => {
  const { foresight, now, answered, go, player } = await asked();
  foresight.request(question);
  await answered();
  const first = now()?.result;
  player.intervene({ op: 'crash', target: 'A1' });
  player.seek({ timeUs: player.position().timeUs + 100, n: 0 });
  await go(2);
  for (let i = 0; i < 5_000 && now()?.result === first; i++) await go(1);
  expect(now()?.result?.sentences[0]).toMatch(
    /would have 4 of 6 segments: writes would continue\.$/,
  );
});

it('while time runs on, what was asked of another state of the cluster does not put an answer off', async () => {
  const { foresight, now, answered, player } = await asked();
  foresight.request(question);
  await answered();
  foresight.cancel('a');
  player.intervene({ op: 'crash', target: 'A1' });
  player.play();
  foresight.request(question);
  await answered();
  expect(player.state()).toBe('playing');
  expect(now()?.result?.sentences[0]).toMatch(
    /would have 4 of 6 segments: writes would continue\.$/,
  );
});

it('while time runs on, whether something broke is seen without writing the cluster down', async () => {
  const { foresight, answered, go, player } = await asked();
  player.play();
  foresight.request(question);
  await answered();
  const written = vi.spyOn(JSON, 'stringify');
  const before = player.position();
  await go(10);
  expect(player.position().timeUs).toBeGreaterThan(before.timeUs);
  expect(written.mock.calls.length).toBe(0);
  written.mockRestore();
});

it('while time runs on it is asked again when something breaks', async () => {
  const { foresight, now, answered, go, player } = await asked();
  player.play();
  foresight.request(question);
  await answered();
  const first = now()?.result;
  player.intervene({ op: 'crash', target: 'A1' });
  for (let i = 0; i < 5_000 && now()?.result === first; i++) await go(1);
  expect(player.state()).toBe('playing');
  expect(now()?.result?.sentences[0]).toMatch(
    /would have 4 of 6 segments: writes would continue\.$/,
  );
});

it('asking changes neither the run, nor its history, nor the address', async () => {
  const { foresight, answered, go, player, address } = await asked();
  // The address bar follows a moment later.
  await go(80);
  const before = [player.run(), player.hash(), player.canUndo(), player.edge(), address.hash];
  foresight.request(question);
  await answered();
  expect([player.run(), player.hash(), player.canUndo(), player.edge(), address.hash]).toEqual(
    before,
  );
});
