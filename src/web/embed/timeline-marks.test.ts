import { expect, it, onTestFinished, vi } from 'vitest';
import { createPlayer } from '../../app/player/create-player.ts';
import { FakeFrames } from '../../app/player/player.testkit.ts';
import { createHomeRun } from '../../scenario/home-run.ts';
import { createWorld } from '../../scenario/open.ts';
import { createTerabyteRun } from '../../scenario/terabyte-run.ts';
import { endOfInstant, seconds } from '../../sim/engine/time.ts';
import { TimelineMarks } from './timeline-marks.ts';

function openAt(timeUs: number) {
  const handle = createPlayer(new FakeFrames(), createHomeRun());
  const { player } = handle;
  player.seek(endOfInstant(timeUs));
  return { player, marks: new TimelineMarks(handle) };
}

/** Simulates the player's run on its own. */
function expectedMarks({ player }: ReturnType<typeof openAt>) {
  const events = [...createWorld(player.run()).runUntil(player.edge().timeUs)];
  const countsOf = (matches: (event: (typeof events)[number]) => boolean) =>
    events.filter(matches).map(({ count }) => count);
  return {
    faults: countsOf(({ envelope }) => envelope.type === 'INTERVENTION'),
    commits: countsOf(({ notes }) => notes.some(({ type }) => type === 'commit-returned')),
  };
}

it('marks a long seek without simulating it again', () => {
  const opened = openAt(seconds(1));
  opened.player.intervene({ op: 'crash', target: 'B2' });
  opened.player.seek(endOfInstant(seconds(45)));
  const eventAt = vi.spyOn(opened.player, 'eventAt');
  onTestFinished(() => eventAt.mockRestore());
  expect(opened.marks.get(0)).toEqual(expectedMarks(opened));
  expect(eventAt).not.toHaveBeenCalled();
});

it('follows an earlier fault, Undo and another run', () => {
  const opened = openAt(seconds(0.5));
  const { player, marks } = opened;
  const seekTo = (s: number) => player.seek(endOfInstant(seconds(s)));
  for (const change of [
    () => seekTo(3),
    () => [seekTo(1), player.intervene({ op: 'crash', target: 'W' }), seekTo(1.001)],
    () => seekTo(2),
    () => player.undo(),
    () => seekTo(4),
    () => player.open(createTerabyteRun()),
    () => seekTo(0.5),
  ]) {
    change();
    const isPlayed = (count: number) => count <= player.cachedRange().to;
    const { faults, commits } = expectedMarks(opened);
    expect(marks.get(0)).toEqual({
      faults: faults.filter(isPlayed),
      commits: commits.filter(isPlayed),
    });
  }
});

it('leaves out the marks that would overlap', () => {
  const { player, marks } = openAt(seconds(5));
  const { commits } = marks.get(player.count() / 10);
  expect(commits.length).toBeGreaterThan(5);
  expect(commits.length).toBeLessThanOrEqual(10);
});
