import { describe, expect, it } from 'vitest';
import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { crashAct, createToyPlayer, positionAt, toyRun } from './player.testkit.ts';

/**
 * Treats only commits as key events. They occur every 2 ms of simulated time, which is every 2
 * seconds at the default speed.
 */
const isCommit = ({ notes }: AuroraEvent): boolean =>
  notes.some(({ type }) => type === 'commit-returned');
const sparseKeyEvents = { eventClassifier: { isKeyEvent: isCommit, isCommit } };

describe('guided pace', () => {
  it('shortens an idle period to 600 ms and reports the skipped range', () => {
    const { player, frames } = createToyPlayer({ ...sparseKeyEvents, skipsIdleTime: () => true });
    player.play();
    const commitTimesMs: number[] = [];
    const startMs = frames.nowMs;
    while (commitTimesMs.length < 3) {
      const before = player.view().timeUs;
      frames.advance(16);
      const { timeUs } = player.view();
      const commits = player.events(positionAt(before), positionAt(timeUs)).filter(isCommit);
      if (commits.length > 0) commitTimesMs.push(frames.nowMs - startMs);
    }
    for (const [i, ms] of commitTimesMs.entries())
      expect(ms - (commitTimesMs[i - 1] ?? 0)).toBeLessThan(650);
    const { fromUs, toUs } = player.skipped()!;
    // Of the 2-second idle period, 400 ms were played before the skip and 150 ms after it.
    expect(toUs - fromUs).toBeGreaterThan(1_300);
    expect(player.shownUs()).toBeGreaterThan(toUs);
  });

  it('affects only the display, not the simulated run', () => {
    const { player, frames } = createToyPlayer({ ...sparseKeyEvents, skipsIdleTime: () => true });
    player.play();
    frames.advance(3_000);
    player.pause();
    const reference = createToyPlayer().player;
    reference.seek(player.position());
    expect(player.hash()).toBe(reference.hash());
    expect(player.events()).toEqual(reference.events());
  });

  it('never skips in steady mode or when key events are close together', () => {
    const steady = createToyPlayer(sparseKeyEvents);
    steady.player.play();
    steady.frames.advance(3_000);
    expect(steady.player.skipped()).toBeNull();
    expect(steady.player.shownUs()).toBeCloseTo(2_984, 0);
    const near = createToyPlayer({
      skipsIdleTime: () => true,
      eventClassifier: { isKeyEvent: () => true, isCommit },
    });
    near.player.play();
    near.frames.advance(3_000);
    expect(near.player.skipped()).toBeNull();
  });

  it('keeps playing when there is no key event ahead', () => {
    const never = { isKeyEvent: () => false, isCommit: () => false };
    const { player, frames } = createToyPlayer({
      eventClassifier: never,
      skipsIdleTime: () => true,
    });
    player.play();
    frames.advance(2_000);
    expect([player.state(), player.skipped()]).toEqual(['playing', null]);
    expect(player.shownUs()).toBeGreaterThan(1_500);
  });

  it('pauses at a breakpoint inside the skipped range', () => {
    const { player, frames } = createToyPlayer({
      ...sparseKeyEvents,
      skipsIdleTime: () => true,
      pausePredicate: () => (event) => event.timeUs === 1_250,
    });
    player.play();
    frames.advance(1_000);
    expect([player.state(), player.position()]).toEqual(['paused', { timeUs: 1_250, n: 1 }]);
  });
});

describe('a loop', () => {
  it('repeats from its start', () => {
    const { player, frames } = createToyPlayer();
    player.seek(positionAt(600));
    player.setLoop({ fromUs: 1_000, toUs: 500 });
    expect(player.loop()).toEqual({ fromUs: 500, toUs: 1_000 });
    player.play();
    const shown: number[] = [];
    for (let i = 0; i < 100; i++) {
      frames.advance(16);
      shown.push(player.shownUs());
    }
    expect(Math.min(...shown)).toBe(500);
    expect(Math.max(...shown)).toBeLessThanOrEqual(1_000);
    expect(shown.filter((us) => us === 500).length).toBeGreaterThan(1);
    player.setLoop(null);
    frames.advance(1_000);
    expect(player.shownUs()).toBeGreaterThan(1_000);
  });

  it('restarts when playback begins after its end, and survives a fork', () => {
    const { player, frames } = createToyPlayer();
    player.seek(positionAt(3_000));
    player.setLoop({ fromUs: 500, toUs: 1_000 });
    player.play();
    expect(player.shownUs()).toBe(500);
    player.pause();
    player.intervene(crashAct('B2'));
    player.play();
    frames.advance(700);
    expect(player.loop()).toEqual({ fromUs: 500, toUs: 1_000 });
    expect(player.shownUs()).toBeLessThanOrEqual(1_000);
  });

  it('is cleared, along with the skipped range, when the run is replaced', () => {
    const { player, frames } = createToyPlayer({ ...sparseKeyEvents, skipsIdleTime: () => true });
    player.play();
    frames.advance(1_000);
    player.pause();
    expect(player.skipped()).not.toBeNull();
    player.setLoop({ fromUs: 500, toUs: 1_000 });
    player.replaceRun({ ...toyRun, seed: 8 });
    expect([player.loop(), player.skipped()]).toEqual([null, null]);
    player.setLoop({ fromUs: 500, toUs: 1_000 });
    player.undo();
    expect(player.loop()).toBeNull();
  });

  it('also works with reduced motion', () => {
    const { player, frames } = createToyPlayer({ reducedMotion: () => true });
    player.setLoop({ fromUs: 0, toUs: 2_000 });
    player.play();
    const shown = new Set<number>();
    for (let i = 0; i < 8; i++) {
      frames.advance(1_500, 1_500);
      shown.add(player.shownUs());
    }
    expect(Math.max(...shown)).toBe(2_000);
    expect(shown.has(0)).toBe(true);
  });
});

describe('a scripted run', () => {
  const scripted: Run = {
    ...toyRun,
    interventions: [{ at: { timeUs: 99_500, n: 0 }, act: crashAct('B2') }],
  };

  it.each([false, true])(
    'pauses at the end of the scenario and replays from its opening position (reduced motion: %s)',
    (reduced) => {
      const { player, frames } = createToyPlayer({ reducedMotion: () => reduced });
      player.open(scripted, positionAt(99_000));
      player.play();
      frames.advance(5_000, reduced ? 500 : 16);
      expect([player.state(), player.isAtScriptEnd()]).toEqual(['paused', true]);
      expect(player.shownUs()).toBeCloseTo(100_000, 0);
      player.play();
      expect([player.shownUs(), player.state()]).toEqual([99_000, 'playing']);
    },
  );

  it('also pauses at the end when idle time is skipped', () => {
    const isBeyond = ({ timeUs }: AuroraEvent): boolean => timeUs > 101_000;
    const eventClassifier = { isKeyEvent: isBeyond, isCommit: isBeyond };
    const { player, frames } = createToyPlayer({ eventClassifier, skipsIdleTime: () => true });
    player.open(scripted, positionAt(97_000));
    player.play();
    frames.advance(1_000);
    expect([player.state(), player.isAtScriptEnd()]).toEqual(['paused', true]);
  });

  it('has no end once the user intervenes, and neither does a run without acts', () => {
    const { player, frames } = createToyPlayer();
    player.open(scripted, positionAt(99_900));
    player.play();
    frames.advance(500);
    expect(player.isAtScriptEnd()).toBe(true);
    player.intervene(crashAct('A1'));
    expect(player.isAtScriptEnd()).toBe(false);
    player.open(toyRun, positionAt(99_900));
    player.play();
    frames.advance(500);
    expect(player.shownUs()).toBeGreaterThan(100_100);
  });
});

it('a run opened with an end time pauses there and replays, until the user changes the run', () => {
  const { player, frames } = createToyPlayer();
  player.open(toyRun, positionAt(1_000), 2_000);
  player.play();
  frames.advance(60_000);
  expect([player.state(), player.shownUs(), player.isAtScriptEnd()]).toEqual([
    'paused',
    2_000,
    true,
  ]);
  player.play();
  frames.advance(16);
  expect(player.shownUs()).toBeLessThan(1_100);
  player.intervene(crashAct('A1'));
  frames.advance(60_000);
  expect(player.shownUs()).toBeGreaterThan(2_000);
});

describe('undo tracking', () => {
  it('reports which event a backward step undid, until the next command', () => {
    const { player } = createToyPlayer();
    player.seek(positionAt(750));
    const count = player.count();
    player.step('event', -1);
    expect(player.steppedBackFrom()).toBe(count);
    player.step('event', 1);
    expect(player.steppedBackFrom()).toBeNull();
  });

  it('can undo or redo several acts at once', () => {
    const { player } = createToyPlayer();
    for (const target of ['A1', 'B2', 'C3']) {
      player.seek(positionAt(player.position().timeUs + 500));
      player.intervene(crashAct(target));
    }
    player.undo(2);
    expect(player.run().interventions.map(({ act }) => act)).toEqual([crashAct('A1')]);
    player.redo(2);
    expect(player.run().interventions).toHaveLength(3);
  });
});

describe('suspending playback', () => {
  const waitUntil = (timeUs: number) => ({
    matches: () => false,
    deadlineUs: () => timeUs,
    onTimeout: () => {},
  });

  it('resumes toward the same goal', () => {
    const { player, frames } = createToyPlayer();
    player.playUntil(waitUntil(2_000));
    frames.advance(100);
    player.suspend();
    const shownUs = player.shownUs();
    frames.advance(1_000);
    expect([player.state(), player.shownUs(), player.isWaiting()]).toEqual([
      'paused',
      shownUs,
      true,
    ]);
    player.resume();
    frames.advance(60_000);
    expect([player.state(), player.shownUs()]).toEqual(['paused', 2_000]);
  });

  it.each<[string, (player: RunPlayer) => unknown]>([
    ['was already paused', (player) => player.suspend()],
    ['is paused meanwhile', (player) => [player.play(), player.suspend(), player.pause()]],
    [
      'is moved meanwhile',
      (player) => [player.play(), player.suspend(), player.seek(positionAt(600))],
    ],
  ])('does not resume a run that %s', (_, prepare) => {
    const { player } = createToyPlayer();
    prepare(player);
    player.resume();
    expect(player.state()).toBe('paused');
  });
});
