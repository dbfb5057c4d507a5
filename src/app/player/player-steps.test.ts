import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createToyPlayer, openToyTimeline, positionAt } from './player.testkit.ts';

describe('stepping forward', () => {
  it('animates the interval, then pauses at the event', () => {
    const { player, frames } = createToyPlayer();
    player.seek(positionAt(0));
    player.step('event', 1);
    expect(player.state()).toBe('stepping');
    frames.advance(16);
    frames.advance(128);
    expect(player.shownUs()).toBeCloseTo(128, 6);
    expect(player.count()).toBe(1);
    frames.advance(200);
    expect(player.state()).toBe('paused');
    expect([player.shownUs(), player.position()]).toEqual([250, { timeUs: 250, n: 1 }]);
    expect(frames.pendingCount).toBe(0);
  });

  it.each([
    [60_000_000, 120],
    [10, 900],
  ])('at %i µs per second takes %i ms', (rate, ms) => {
    const { player, frames } = createToyPlayer();
    player.seek(positionAt(0));
    player.setRate(rate);
    player.step('event', 1);
    frames.advance(1, 1);
    frames.advance(ms - 1, 1);
    expect(player.state()).toBe('stepping');
    frames.advance(1, 1);
    expect(player.state()).toBe('paused');
  });

  it('completes immediately on a second key press', () => {
    const { player, frames } = createToyPlayer();
    player.seek(positionAt(0));
    player.step('event', 1);
    frames.advance(32);
    player.step('event', 1);
    expect([player.state(), player.position()]).toEqual(['paused', { timeUs: 250, n: 1 }]);
  });

  it('goes to the next key event and the next commit', () => {
    const { player, frames } = createToyPlayer();
    player.step('beat', 1);
    frames.advance(2_000);
    expect(player.position()).toEqual({ timeUs: 750, n: 1 });
    player.step('commit', 1);
    expect(player.edge()).toEqual({ timeUs: 750, n: 1 });
    frames.advance(2_000);
    expect(player.position()).toEqual({ timeUs: 1_750, n: 1 });
  });

  it('reports when there is no matching event ahead', () => {
    const missing: string[] = [];
    const { player } = createToyPlayer({
      eventClassifier: { isKeyEvent: () => false, isCommit: () => false },
      onNothingAhead: (grain) => missing.push(grain),
    });
    player.seek(positionAt(600));
    const hash = player.hash();
    player.step('beat', 1);
    expect(missing).toEqual(['beat']);
    expect([player.state(), player.hash(), player.shownUs()]).toEqual(['paused', hash, 600]);
  });

  it('stops between events when paused mid-step', () => {
    const { player, frames } = createToyPlayer();
    player.seek(positionAt(0));
    player.step('event', 1);
    frames.advance(16);
    frames.advance(96);
    player.pause();
    expect(player.shownUs()).toBeCloseTo(96, 6);
    expect([player.state(), frames.pendingCount]).toEqual(['paused', 0]);
  });

  it('interrupts playback', () => {
    const { player, frames } = createToyPlayer();
    player.play();
    frames.advance(100);
    player.step('event', 1);
    frames.advance(1_000);
    expect(player.state()).toBe('paused');
  });
});

describe('stepping back', () => {
  it('snaps to just before the last event', () => {
    const { player, frames } = createToyPlayer();
    player.seek(positionAt(600));
    const before = frames.requestCount;
    player.step('event', -1);
    expect([player.position(), player.state()]).toEqual([{ timeUs: 500, n: 1 }, 'paused']);
    expect(frames.requestCount).toBe(before);
  });

  it('goes to the previous key event and the previous commit', () => {
    const { player } = createToyPlayer();
    player.seek(positionAt(4_100));
    player.step('commit', -1);
    expect(player.position()).toEqual({ timeUs: 3_750, n: 1 });
    player.step('beat', -1);
    expect(player.position()).toEqual({ timeUs: 2_750, n: 1 });
    player.step('commit', -1);
    player.step('commit', -1);
    expect(player.position()).toEqual({ timeUs: 0, n: 0 });
  });

  it('after stepping forward restores the same hash, time, and position', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: 9_000 }), fc.integer({ min: 1, max: 4 }), (us, k) => {
        const { player } = createToyPlayer();
        player.seek(positionAt(us));
        const before = [player.hash(), player.shownUs(), player.position()];
        for (let i = 0; i < k; i++) {
          player.step('event', 1);
          player.finishStep();
        }
        for (let i = 0; i < k; i++) player.step('event', -1);
        const after = [player.hash(), player.shownUs(), player.position()];
        expect(after).toEqual(before);
      }),
    );
  });
});

describe('stepping back by key events', () => {
  it('needs no recomputation after stepping forward by key events', () => {
    let keyframeRestores = 0;
    const { player } = createToyPlayer({
      open: (run) => {
        return new Proxy(openToyTimeline(run), {
          get(timeline, name) {
            if (name === 'restoreKeyframe') keyframeRestores++;
            const value: unknown = Reflect.get(timeline, name);
            return typeof value === 'function' ? value.bind(timeline) : value;
          },
        });
      },
    });
    const forward = (): void => {
      player.step('beat', 1);
      player.finishStep();
    };
    const here = () => [player.hash(), player.shownUs(), player.position()];
    forward();
    const before = here();
    for (let i = 0; i < 3; i++) forward();
    const after = here();
    for (let i = 0; i < 3; i++) player.step('beat', -1);
    expect(here()).toEqual(before);
    expect(keyframeRestores).toBe(0);
    for (let i = 0; i < 3; i++) forward();
    expect(here()).toEqual(after);
    // After a seek there is no saved checkpoint, so stepping back must restore a keyframe.
    player.seek(positionAt(4_100));
    player.step('beat', -1);
    expect(keyframeRestores).toBe(2);
  });
});
