import { expect, it, vi } from 'vitest';
import type { Act } from '../../sim/aurora/intervention.ts';
import { createPausedTestApp } from '../app.testkit.ts';

const CRASH: Act = { op: 'crash', target: 'B2' };
const REQUEST = { requesterId: 'a', act: CRASH, shouldAnnounce: false };

async function setUp() {
  const { app, frames, announcements, address } = await createPausedTestApp();
  frames.costMs = 1;
  await import('../dry-run/dry-run.ts');
  const { actionPreview, store, player } = app;
  const preview = () => store.getState().preview;
  /**
   * Advances the fake clock past the debounce delay `rounds` times, letting promises settle after
   * each round.
   */
  const advance = async (rounds: number): Promise<void> => {
    for (let i = 0; i < rounds; i++) {
      frames.advance(160);
      await new Promise((resolve) => setImmediate(resolve));
    }
  };
  const waitForResult = async (): Promise<void> => {
    for (let i = 0; i < 5_000 && preview()?.result?.done !== true; i++) await advance(1);
  };
  return {
    previewer: actionPreview,
    preview,
    advance,
    waitForResult,
    player,
    announcements,
    address,
  };
}

it('computes a preview after a delay and keeps it until the request is canceled', async () => {
  const { previewer, preview, waitForResult } = await setUp();
  previewer.request(REQUEST);
  expect(preview()).toEqual({ controlId: 'a', act: CRASH, result: null });
  await waitForResult();
  expect(preview()?.result?.sentences[0]).toMatch(
    /would have 5 of 6 segments: writes would continue\.$/,
  );
  previewer.cancel('b');
  expect(preview()?.controlId).toBe('a');
  previewer.cancel('a');
  expect(preview()).toBeNull();
});

it('stops computing and announces nothing when the request is canceled early', async () => {
  const { previewer, preview, advance, announcements } = await setUp();
  previewer.request({ ...REQUEST, shouldAnnounce: true });
  await advance(2);
  previewer.cancel('a');
  const before = announcements.length;
  await advance(50);
  expect(preview()).toBeNull();
  expect(announcements.length).toBe(before);
});

it('announces the preview when it was requested from the keyboard', async () => {
  const { previewer, preview, waitForResult, announcements } = await setUp();
  previewer.request({ ...REQUEST, shouldAnnounce: true });
  await waitForResult();
  expect(announcements).toContain(preview()?.result?.sentences.join(' '));
});

it('recomputes the preview when the run changes', async () => {
  const { previewer, preview, waitForResult, advance, player } = await setUp();
  previewer.request(REQUEST);
  await waitForResult();
  const first = preview()?.result;
  player.intervene({ op: 'crash', target: 'A1' });
  player.seek({ timeUs: player.position().timeUs + 100, n: 0 });
  await advance(2);
  for (let i = 0; i < 5_000 && preview()?.result === first; i++) await advance(1);
  expect(preview()?.result?.sentences[0]).toMatch(
    /would have 4 of 6 segments: writes would continue\.$/,
  );
});

it('computes a new preview during playback when the cached preview is for an earlier cluster state', async () => {
  const { previewer, preview, waitForResult, player } = await setUp();
  previewer.request(REQUEST);
  await waitForResult();
  previewer.cancel('a');
  player.intervene({ op: 'crash', target: 'A1' });
  player.play();
  previewer.request(REQUEST);
  await waitForResult();
  expect(player.state()).toBe('playing');
  expect(preview()?.result?.sentences[0]).toMatch(
    /would have 4 of 6 segments: writes would continue\.$/,
  );
});

it('checks for health changes during playback without serializing the cluster', async () => {
  const { previewer, waitForResult, advance, player } = await setUp();
  player.play();
  previewer.request(REQUEST);
  await waitForResult();
  const stringifySpy = vi.spyOn(JSON, 'stringify');
  const before = player.position();
  await advance(10);
  expect(player.position().timeUs).toBeGreaterThan(before.timeUs);
  expect(stringifySpy.mock.calls.length).toBe(0);
  stringifySpy.mockRestore();
});

it('recomputes the preview when a node fails during playback', async () => {
  const { previewer, preview, waitForResult, advance, player } = await setUp();
  player.play();
  previewer.request(REQUEST);
  await waitForResult();
  const first = preview()?.result;
  player.intervene({ op: 'crash', target: 'A1' });
  for (let i = 0; i < 5_000 && preview()?.result === first; i++) await advance(1);
  expect(player.state()).toBe('playing');
  expect(preview()?.result?.sentences[0]).toMatch(
    /would have 4 of 6 segments: writes would continue\.$/,
  );
});

it('does not change the run, its history, or the URL', async () => {
  const { previewer, waitForResult, advance, player, address } = await setUp();
  // The URL is updated after a delay, so wait for it to settle.
  await advance(80);
  const before = [player.run(), player.hash(), player.canUndo(), player.edge(), address.hash];
  previewer.request(REQUEST);
  await waitForResult();
  expect([player.run(), player.hash(), player.canUndo(), player.edge(), address.hash]).toEqual(
    before,
  );
});
