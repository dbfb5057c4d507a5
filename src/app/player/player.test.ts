import { describe, expect, it } from 'vitest';
import { STILL_FRAME_MS } from './playback.ts';
import { crashAct, createToyPlayer, positionAt } from './player.testkit.ts';

describe('playing', () => {
  it('advances the displayed time by wall-clock time multiplied by the rate', () => {
    const { player, frames } = createToyPlayer();
    player.setRate(1_000);
    player.play();
    // The first frame only records the start time.
    frames.advance(16);
    const from = player.shownUs();
    frames.advance(480);
    expect(player.shownUs() - from).toBeCloseTo(480, 6);
    frames.advance(480);
    expect(player.shownUs() - from).toBeCloseTo(960, 6);
  });

  it('displays a time between the current position and the next event', () => {
    const { player, frames } = createToyPlayer();
    player.play();
    for (let i = 0; i < 200; i++) {
      frames.advance(7, 7);
      expect(player.shownUs()).toBeGreaterThanOrEqual(player.position().timeUs);
      const [next] = player.events(player.position(), positionAt(1e9)).slice(1);
      expect(next?.timeUs ?? Infinity).toBeGreaterThanOrEqual(player.shownUs());
    }
    expect(player.count()).toBeGreaterThan(4);
  });

  it('does not catch up on a stalled frame', () => {
    const { player, frames } = createToyPlayer();
    player.play();
    frames.advance(16);
    frames.advance(5_000, 5_000);
    expect(player.shownUs()).toBe(100);
  });

  it('does not advance while the page is hidden, and does not catch up afterward', () => {
    const { player, frames } = createToyPlayer();
    player.play();
    frames.advance(160);
    const shown = player.shownUs();
    frames.setVisible(false);
    expect(frames.pendingCount).toBe(0);
    frames.advance(60_000);
    expect(player.state()).toBe('playing');
    frames.setVisible(true);
    frames.advance(16);
    expect(player.shownUs()).toBe(shown);
    frames.advance(16);
    expect(player.shownUs()).toBeCloseTo(shown + 16, 6);
  });

  it('reports the slowdown when the engine cannot keep up', () => {
    const { player, frames } = createToyPlayer();
    player.setRate(60_000_000);
    expect(player.slowBy()).toBe(1);
    player.play();
    frames.costMs = 9;
    frames.advance(2_000);
    expect(player.slowBy()).toBeGreaterThan(2);
    frames.costMs = 0;
    player.pause();
    expect(player.slowBy()).toBe(1);
  });

  it('calls its listeners once per frame', () => {
    const { player, frames } = createToyPlayer();
    player.play();
    let calls = 0;
    player.subscribe(() => calls++);
    frames.advance(160);
    expect(calls).toBe(10);
  });

  it('pauses after an event that matches the pause predicate', () => {
    const { player, frames } = createToyPlayer({
      pausePredicate: () => (event) => event.notes.some((n) => n.type === 'commit-returned'),
    });
    player.play();
    frames.advance(4_000);
    expect(player.state()).toBe('paused');
    expect(player.position()).toEqual({ timeUs: 1_750, n: 1 });
    expect(player.shownUs()).toBe(1_750);
  });

  it('requests no animation frames while paused', () => {
    const { player, frames } = createToyPlayer();
    player.play();
    frames.advance(100);
    player.pause();
    const { requestCount } = frames;
    frames.advance(2_000);
    player.setRate(100);
    player.seek(positionAt(400));
    player.intervene(crashAct('B2'));
    player.step('event', -1);
    expect([frames.requestCount, frames.pendingCount]).toEqual([requestCount, 0]);
  });

  it('advances by a fixed time per still frame at high rates with reduced motion', () => {
    const { player, frames } = createToyPlayer({ reducedMotion: () => true });
    player.setRate(50_000);
    player.play();
    frames.advance(STILL_FRAME_MS);
    expect(player.shownUs()).toBe(75_000);
    frames.advance(STILL_FRAME_MS);
    expect(player.shownUs()).toBe(150_000);
  });

  it('advances one key event per still frame with reduced motion, without animation frames', () => {
    const { player, frames } = createToyPlayer({ reducedMotion: () => true });
    player.play();
    frames.advance(STILL_FRAME_MS);
    expect(player.position()).toEqual({ timeUs: 750, n: 1 });
    frames.advance(STILL_FRAME_MS);
    expect(player.position()).toEqual({ timeUs: 1_750, n: 1 });
    expect(frames.requestCount).toBe(0);
  });
});

describe('the view', () => {
  it('is the same object until an event changes it', () => {
    const { player } = createToyPlayer();
    player.seek(positionAt(600));
    const view = player.view();
    player.seek(positionAt(700));
    expect(player.view()).toBe(view);
    player.seek(positionAt(750));
    expect(player.view()).not.toBe(view);
  });
});

describe('an engine error', () => {
  it('pauses the player and is reported until the position changes', () => {
    const { player, frames } = createToyPlayer({
      eventClassifier: {
        isKeyEvent: () => {
          throw new Error('VDL above VCL');
        },
        isCommit: () => false,
      },
    });
    player.play();
    player.step('beat', 1);
    expect([player.state(), player.fault()?.message]).toEqual(['paused', 'VDL above VCL']);
    expect(frames.pendingCount).toBe(0);
    player.seek(positionAt(0));
    expect(player.fault()).toBeNull();
    player.step('beat', 1);
    expect(player.fault()).not.toBeNull();
    player.step('event', -1);
    expect(player.fault()).toBeNull();
  });
});
