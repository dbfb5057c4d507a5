import { expect, it } from 'vitest';
import { createPausedTestApp } from '../app.testkit.ts';
import type { PauseReason } from '../store/event-filter.ts';

/**
 * Plays until the breakpoint triggers. Returns the note types of the event that triggered it, plus
 * "lost" if its message was lost.
 */
async function notesAtPause(reason: PauseReason, source: object): Promise<readonly string[]> {
  const { app, api, frames } = await createPausedTestApp();
  await api.open(source);
  const { store, player } = app;
  store.getState().setFilter({ text: 'gossip' });
  store.getState().togglePauseOn(reason);
  player.setRate(50_000);
  player.play();
  for (let frameCount = 0; frameCount < 400 && player.state() !== 'paused'; frameCount++)
    frames.advance(16);
  expect(player.state()).toBe('paused');
  const event = player.eventAt(player.count())!;
  return [...event.notes.map(({ type }) => type), ...(event.envelope.lost ? ['lost'] : [])];
}

const crash = { at: { timeUs: 3_000, n: 0 }, act: { op: 'crash', target: 'B2' } };

it('pauses playback on a gap, on any failure, and on a filter match', async () => {
  const lossy = { scenario: 'lossy', seed: 3, interventions: [] };
  expect(await notesAtPause('gap', lossy)).toContain('gap-found');
  expect(await notesAtPause('failure', lossy)).toContain('lost');
  expect(await notesAtPause('filter', lossy)).toContainEqual(expect.stringMatching(/gossip/));
  const crashing = { scenario: 'first-write', seed: 3, interventions: [crash] };
  expect(await notesAtPause('failure', crashing)).toContain('node');
});
