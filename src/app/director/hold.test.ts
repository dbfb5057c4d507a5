import { expect, it } from 'vitest';
import { createPausedTestApp } from '../app.testkit.ts';

it('ends a key’s step at its target, and stays paused afterward', async () => {
  const positions = [];
  for (const isInterrupted of [false, true]) {
    const { app, frames } = await createPausedTestApp({ reducedMotion: false });
    app.player.step('commit', 1);
    expect(app.player.state()).toBe('stepping');
    if (isInterrupted) {
      const release = app.director.hold();
      expect(app.player.state()).toBe('paused');
      release();
    }
    for (let frame = 0; frame < 100; frame++) frames.advance(50);
    expect(app.player.state()).toBe('paused');
    positions.push(app.player.position());
  }
  expect(positions[1]).toEqual(positions[0]);
});

it('holds playback until it is released, even if another caller resumes it', async () => {
  const { player, director } = (await createPausedTestApp()).app;
  player.play();
  const release = director.hold();
  player.resume();
  expect(player.state()).toBe('paused');
  release();
  expect(player.state()).toBe('playing');
});
