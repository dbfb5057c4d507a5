import { describe, expect, it } from 'vitest';
import type { Act } from '../../sim/aurora/intervention.ts';
import { createPausedTestApp } from '../app.testkit.ts';
import type { FakeFrames } from '../player/player.testkit.ts';

/** Advances the fake clock, then lets pending promise callbacks run. */
async function advanceAndFlush(frames: FakeFrames, ms: number): Promise<void> {
  frames.advance(ms);
  await new Promise((resolve) => setTimeout(resolve));
}

async function setUp() {
  const test = await createPausedTestApp();
  const command = test.app.commands.find(({ id }) => id === 'page-from-log')!;
  return { ...test, command };
}

describe('the page reconstruction command', () => {
  it('reads an uncached page on a replica and plays until the page arrives', async () => {
    const { app, api, frames, command } = await setUp();
    const { player, store } = app;
    const latestNotes = () => player.eventAt(player.count())?.notes ?? [];
    await api.seek(20_000);
    store.getState().setTab('metrics');
    expect(command.enabled()).toBe(true);
    const finished = command.run();
    await advanceAndFlush(frames, 0);
    expect(latestNotes()).toContainEqual(
      expect.objectContaining({ type: 'page-requested', instance: 'R1', hedged: false }),
    );
    expect(player.run().interventions).toMatchObject([{ act: { op: 'sql', endpoint: 'R1' } }]);
    expect(store.getState().tab).toBe('cluster');
    const rates = new Set<number>();
    for (let second = 0; second < 20 && player.state() === 'playing'; second++) {
      rates.add(player.rateUs());
      await advanceAndFlush(frames, 1_000);
    }
    await finished;
    // Reconstructing the page takes a few microseconds, but each network hop takes hundreds.
    expect([...rates]).toEqual([100, 5]);
    expect([player.state(), player.rateUs()]).toEqual(['paused', 1_000]);
    expect(latestNotes()).toContainEqual(
      expect.objectContaining({ type: 'page-admitted', instance: 'R1' }),
    );
    const notes = player.events().flatMap((event) => event.notes);
    expect(notes).toContainEqual(
      expect.objectContaining({ type: 'record-applied', instance: 'R1' }),
    );
  });

  it('stops controlling playback when the user changes the speed and pauses', async () => {
    const { app, api, frames, command } = await setUp();
    await api.seek(20_000);
    const finished = command.run();
    await advanceAndFlush(frames, 500);
    app.player.setRate(500);
    app.player.pause();
    await finished;
    expect([app.player.state(), app.player.rateUs()]).toEqual(['paused', 500]);
  });

  it('explains why no page can be reconstructed', async () => {
    const { app, api, command } = await setUp();
    expect(command.enabled()).toMatch(/no modified page to fetch/);
    await command.run();
    expect(app.store.getState().toasts.at(-1)?.text).toMatch(/no modified page to fetch/);
    const crashes: readonly Act[] = ['R1', 'R2'].map((target) => ({ op: 'crash', target }));
    for (const act of crashes) await api.intervene(act);
    await api.seek(1_000);
    expect(command.enabled()).toBe('No read replica is available.');
  });
});
