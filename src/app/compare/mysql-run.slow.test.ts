import { beforeEach, expect, it } from 'vitest';
import { createMysqlTimeline } from '../../scenario/compare/mirrored.ts';
import { DEFAULT_RUN } from '../../scenario/presets.ts';
import { endOfInstant, millis, START_POSITION } from '../../sim/engine/time.ts';
import { createPlayer } from '../player/create-player.ts';
import { FakeFrames } from '../player/player.testkit.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { MirroredMysqlRun } from './mysql-run.ts';

let frames: FakeFrames;
let player: RunPlayer;
let mirrored: MirroredMysqlRun;
let notifications = 0;

beforeEach(() => {
  frames = new FakeFrames();
  player = createPlayer(frames, DEFAULT_RUN).player;
  mirrored = new MirroredMysqlRun({ player, frames });
  notifications = 0;
});

const subscribe = () => mirrored.subscribe(() => notifications++);
const seek = (ms: number): void => {
  player.seek(endOfInstant(millis(ms)));
  frames.advance(2_000);
};

/** Returns MySQL's commit count at the player's current time, computed on a new timeline. */
function recomputedCommitCount(): number {
  const timeline = createMysqlTimeline(player.run());
  timeline.seek(endOfInstant(player.shownUs()));
  const notes = timeline
    .eventsBetween(START_POSITION, timeline.position)
    .flatMap((event) => event.notes);
  return notes.filter(({ type }) => type === 'commit-returned').length;
}

it('computes only while it has a subscriber', () => {
  seek(50);
  expect(mirrored.view()).toBeNull();
  const unsubscribe = subscribe();
  frames.advance(500);
  expect(mirrored.isCaughtUp).toBe(true);
  expect(mirrored.timeUs).toBe(player.shownUs());
  unsubscribe();
  const before = mirrored.timeUs;
  seek(80);
  expect(mirrored.timeUs).toBe(before);
  expect(frames.pendingCount).toBe(0);
});

it('follows the player through forward and backward seeks', () => {
  subscribe();
  for (const ms of [120, 30, 200]) {
    seek(ms);
    expect(mirrored.isCaughtUp).toBe(true);
    expect(mirrored.timeUs).toBe(millis(ms));
    expect(commitsUntil(ms)).toBe(recomputedCommitCount());
  }
});

const commitsUntil = (ms: number): number =>
  mirrored.commits.all.filter(({ returnedUs }) => returnedUs <= millis(ms)).length;

it('keeps later commits after a backward seek', () => {
  subscribe();
  seek(200);
  const { length } = mirrored.commits.all;
  seek(20);
  expect(mirrored.commits.all.length).toBe(length);
});

const commitLabels = (): readonly string[] =>
  mirrored.commits.all.map(({ txn, returnedUs }) => `${txn} ${returnedUs}`);

it('forks when the run forks, and reverts on undo', () => {
  subscribe();
  seek(150);
  const before = commitLabels();
  seek(60);
  player.intervene({ op: 'slow', target: 'B1', on: true });
  seek(150);
  expect(commitLabels().length).toBeGreaterThan(0);
  expect(commitLabels().length).toBeLessThan(before.length);
  expect(commitsUntil(150)).toBe(recomputedCommitCount());
  player.undo();
  frames.advance(2_000);
  expect(commitLabels()).toEqual(before);
});

it('reports that writes stop while a volume of the standby is down', () => {
  subscribe();
  seek(60);
  player.intervene({ op: 'crash', target: 'B1' });
  seek(100);
  expect(mirrored.view()).toEqual({ isStopped: true, isReadable: true });
  seek(30);
  expect(mirrored.view()).toEqual({ isStopped: false, isReadable: true });
});

it('restarts when a run with another seed is opened', () => {
  subscribe();
  seek(100);
  player.open({ ...DEFAULT_RUN, seed: 5 });
  frames.advance(100);
  expect(mirrored.timeUs).toBe(0);
  expect(mirrored.commits.all).toEqual([]);
  seek(100);
  expect(mirrored.commits.all.length).toBeGreaterThan(5);
});

it('spreads a long seek over several frames and reports that it is behind', () => {
  seek(1_500);
  frames.costMs = 4;
  subscribe();
  expect(mirrored.isCaughtUp).toBe(false);
  const from = mirrored.timeUs;
  const notificationsBefore = notifications;
  frames.advance(40);
  expect(mirrored.timeUs).toBeGreaterThan(from);
  // Progress is reported now and then, and not after every slice.
  expect(notifications).toBe(notificationsBefore);
  frames.advance(1_500);
  expect(mirrored.isCaughtUp).toBe(false);
  expect(notifications).toBeGreaterThan(notificationsBefore);
  frames.costMs = 0;
  frames.advance(3_000);
  expect(mirrored.isCaughtUp).toBe(true);
  expect(mirrored.timeUs).toBe(millis(1_500));
});

it('does not report every slice while it runs ahead of a paused playhead', () => {
  seek(400);
  seek(0);
  frames.costMs = 4;
  subscribe();
  const [notificationsBefore, fromUs] = [notifications, mirrored.timeline!.edge.timeUs];
  frames.advance(200);
  expect(mirrored.timeline!.edge.timeUs).toBeGreaterThan(fromUs);
  expect(notifications).toBe(notificationsBefore);
  player.seek(endOfInstant(1));
  frames.advance(100);
  expect(notifications).toBeGreaterThan(notificationsBefore);
});

it('follows playback without requesting its own frames', () => {
  subscribe();
  player.play();
  frames.advance(320);
  expect(mirrored.timeUs).toBeGreaterThan(0);
  expect(player.shownUs() - mirrored.timeUs).toBeLessThan(millis(1));
  player.pause();
  frames.advance(100);
  expect(frames.pendingCount).toBe(0);
});
