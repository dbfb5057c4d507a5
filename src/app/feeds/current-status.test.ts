import { expect, it } from 'vitest';
import { createPausedTestApp } from '../app.testkit.ts';

async function setUp() {
  const { app, frames } = await createPausedTestApp();
  const { player, store } = app;
  player.intervene({ op: 'write', count: 1 });
  const status = () => store.getState().summary.status;
  return { player, store, frames, situation: status };
}

it('reports the progress of the latest write, and names the selected node', async () => {
  const { player, store, situation: status } = await setUp();
  while (!status().headline.startsWith('Three')) {
    player.step('event', 1);
    player.finishStep();
  }
  expect(status()).toEqual({
    headline: 'Three acks received. The write quorum needs one more.',
    detail: '',
    action: null,
    isAwaiting: false,
    awaited: null,
  });
  const last = player.eventAt(player.count())?.notes.find(({ type }) => type === 'acked');
  if (last?.type !== 'acked') throw new Error('expected an acked note');
  store.getState().select({ kind: 'node', id: last.host });
  expect(status().headline).toBe(
    `${last.host} sent the third ack. The write quorum needs one more.`,
  );
});

it('shows a fixed headline when writes are too frequent to follow', async () => {
  const { player, frames, situation: status } = await setUp();
  const { workload } = player.run().scenario.config;
  player.intervene({ op: 'workload', workload: { ...workload, on: true, perSecond: 900 } });
  player.setRate(50_000);
  player.play();
  const headlines = new Set<string>();
  for (let i = 0; i < 20; i++) {
    frames.advance(100);
    headlines.add(status().headline);
  }
  expect([...headlines]).toEqual(['Writes continue. All six segments are available.']);
});
