import { describe, expect, it } from 'vitest';
import { STILL_FRAME_MS } from './playback.ts';
import { crashAct, createToyPlayer, positionAt, toyRun } from './player.testkit.ts';

describe('a long seek', () => {
  /** Creates a player whose time slice has expired every time it checks the clock. */
  const slowPlayer = (parts = {}) => {
    const test = createToyPlayer(parts);
    test.frames.costMs = 9;
    return test;
  };
  const referenceHash = (timeUs: number): string => {
    const { player } = createToyPlayer();
    player.seek(positionAt(timeUs));
    return player.hash();
  };

  it('runs in slices, reports progress, and ends exactly at its target', async () => {
    const { player, frames } = slowPlayer();
    player.seek(positionAt(1_000_000));
    const settled = player.settled();
    expect(player.state()).toBe('seeking');
    const seen: number[] = [];
    const parts: number[] = [];
    player.subscribe(() => {
      seen.push(player.shownUs());
      parts.push(player.seekProgress()?.fraction ?? 1);
    });
    frames.advance(16_000);
    expect(seen.length).toBeGreaterThan(4);
    expect(seen).toEqual(seen.toSorted((a, b) => a - b));
    expect(parts).toEqual(parts.toSorted((a, b) => a - b));
    expect([player.state(), player.shownUs(), player.seekProgress()]).toEqual([
      'paused',
      1_000_000,
      null,
    ]);
    expect(player.hash()).toBe(referenceHash(1_000_000));
    expect(await settled).toBe(true);
    expect(frames.pendingCount).toBe(0);
  });

  const countPictures = (paintMs: number, forMs: number): number => {
    const { player, frames } = slowPlayer();
    let pictures = 0;
    player.seek(positionAt(50_000_000));
    const endMs = frames.nowMs + forMs;
    player.subscribe(() => {
      if (frames.nowMs < endMs) pictures++;
      frames.nowMs += paintMs;
      if (frames.nowMs >= endMs && player.state() === 'seeking') player.pause();
    });
    frames.advance(forMs);
    return pictures;
  };

  it('shows fewer pictures on a device that paints them slowly', () => {
    expect(countPictures(100, 4_000)).toBeGreaterThan(1);
    expect(countPictures(100, 4_000)).toBeLessThan(countPictures(0, 4_000) / 2);
  });

  it('shows pictures less often as it goes on, but at least every 3 s', () => {
    const [early, all] = [countPictures(0, 4_000), countPictures(0, 14_000)];
    expect(all - early).toBeLessThan(early);
    expect(all - early).toBeGreaterThanOrEqual(3);
  });

  it.each(['resolve', 'reject'] as const)(
    'waits for loading code until it can %s',
    async (outcome) => {
      const { player, frames } = slowPlayer();
      let settle = () => {};
      player.seek(positionAt(1_000_000));
      player.holdSeekUntil(
        new Promise<void>((resolve, reject) => {
          settle = { resolve, reject }[outcome];
        }),
      );
      frames.advance(500);
      const held = player.count();
      frames.advance(500);
      expect([player.state(), player.count()]).toEqual(['seeking', held]);
      settle();
      await Promise.resolve();
      frames.advance(100);
      expect(player.count()).toBeGreaterThan(held);
    },
  );

  it('is canceled by pause or play, and leaves the player at the position reached', async () => {
    const { player, frames } = slowPlayer();
    player.seek(positionAt(1_000_000));
    const settled = player.settled();
    frames.advance(64);
    const { timeUs } = player.position();
    player.pause();
    expect([player.state(), player.position().timeUs, frames.pendingCount]).toEqual([
      'paused',
      timeUs,
      0,
    ]);
    expect(timeUs).toBeGreaterThan(0);
    expect(await settled).toBe(false);
    player.seek(positionAt(1_000_000));
    player.play();
    expect([player.state(), player.seekProgress()]).toEqual(['playing', null]);
  });

  it('is superseded by a newer seek', async () => {
    const { player, frames } = slowPlayer();
    player.open(toyRun, positionAt(1_000_000));
    const first = player.settled();
    frames.advance(64);
    player.seek(positionAt(250));
    expect(await first).toBe(false);
    expect(await player.settled()).toBe(true);
    expect([player.state(), player.shownUs()]).toEqual(['paused', 250]);
  });

  it('continues while the page is hidden and after it becomes visible again', async () => {
    const { player, frames } = slowPlayer();
    player.seek(positionAt(400_000));
    frames.setVisible(false);
    frames.advance(320);
    const { timeUs } = player.position();
    expect(timeUs).toBeGreaterThan(0);
    frames.setVisible(true);
    frames.advance(16_000);
    expect([player.state(), player.shownUs()]).toEqual(['paused', 400_000]);
  });

  it('replays the run after an undo, then resumes playback', async () => {
    const { player, frames } = createToyPlayer();
    player.intervene(crashAct('B2'));
    player.seek(positionAt(1_000_000));
    const hashAfterAct = player.hash();
    player.play();
    frames.costMs = 9;
    player.undo();
    expect(player.state()).toBe('seeking');
    frames.advance(16_000);
    frames.costMs = 0;
    expect(player.state()).toBe('playing');
    player.pause();
    player.redo();
    player.seek(positionAt(1_000_000));
    expect(player.hash()).toBe(hashAfterAct);
  });

  it('does not reveal future events while it searches for the target of a step', () => {
    const missing: string[] = [];
    const { player, frames } = slowPlayer({
      eventClassifier: {
        isKeyEvent: () => false,
        isCommit: (event: { count: number }) => event.count === 2_000,
      },
      onNothingAhead: (grain: string) => missing.push(grain),
    });
    player.step('commit', 1);
    const seen = new Set<number>();
    player.subscribe(() => {
      if (player.state() === 'seeking')
        seen.add(player.position().timeUs).add(player.edge().timeUs);
    });
    expect(player.seekProgress()).toEqual({ toUs: null, fraction: 0 });
    // Repeated steps, as from a held key, must not restart the search.
    for (let i = 0; i < 60 && player.state() === 'seeking'; i++) {
      player.step('commit', 1);
      frames.advance(16);
    }
    expect([...seen]).toEqual([0]);
    expect(player.state()).toBe('stepping');
    frames.costMs = 0;
    frames.advance(2_000);
    expect([player.state(), player.count()]).toEqual(['paused', 2_000]);
    player.step('beat', 1);
    frames.advance(16_000);
    expect([missing, player.state(), player.count()]).toEqual([['beat'], 'paused', 2_000]);
  });

  it('still reaches the next key event in reduced-motion mode', () => {
    const { player, frames } = slowPlayer({
      reducedMotion: () => true,
      eventClassifier: {
        isKeyEvent: (event: { count: number }) => event.count % 1_000 === 0,
        isCommit: () => false,
      },
    });
    player.play();
    frames.advance(STILL_FRAME_MS + 1_000);
    expect([player.state(), player.count()]).toEqual(['playing', 1_000]);
    frames.advance(STILL_FRAME_MS + 1_000);
    expect(player.count()).toBe(2_000);
  });
});
