import { expect, it, onTestFinished, vi } from 'vitest';
import type { TimelineData } from '../../analysis/history/timeline/timeline-history.ts';
import { Kernel } from '../../sim/engine/kernel/kernel.ts';
import { millis } from '../../sim/engine/time.ts';
import { createPausedTestApp } from '../app.testkit.ts';
import { positionAt } from '../player/player.testkit.ts';
import { TimelineDataReader } from './timeline-data-reader.ts';

const summarize = ({
  commits,
  keyEvents,
  incidents,
  availability,
  epochs,
  gaps,
}: TimelineData) => ({
  commits: [...commits.times],
  keyEvents: [...keyEvents.times],
  levels: availability.map(({ fromUs, writes, reads }) => `${fromUs} ${writes} ${reads}`),
  incidents,
  epochs,
  gaps,
});

it('keeps the data before a fork and rereads the rest', async () => {
  const { app } = await createPausedTestApp();
  const { player, timelineFeed } = app;
  player.seek(positionAt(millis(5)));
  player.intervene({ op: 'crash-zone', az: 'C' });
  player.seek(positionAt(millis(40)));
  expect(summarize(timelineFeed.data()!).incidents.length).toBeGreaterThan(3);
  player.seek(positionAt(millis(20)));
  player.intervene({ op: 'crash', target: 'B2' });
  player.seek(positionAt(millis(60)));
  const incremental = summarize(timelineFeed.data()!);
  expect(incremental).toEqual(summarize(new TimelineDataReader(player).data()));
  expect(incremental.levels.at(-1)).toMatch(/blocked available$/);
  expect(incremental.incidents).toContainEqual({
    kind: 'machine',
    id: 'B2',
    toUs: null,
    fromUs: expect.any(Number),
  });

  player.undo(2);
  expect(summarize(timelineFeed.data()!).incidents).toEqual([]);
  expect(summarize(timelineFeed.data()).levels).toEqual(['0 available available']);
});

it('simulates each event of a long seek once, however many fit in a time slice', async () => {
  const { app } = await createPausedTestApp();
  const step = vi.spyOn(Kernel.prototype, 'step');
  onTestFinished(() => step.mockRestore());
  app.player.seek(positionAt(millis(1_500)));
  expect(app.timelineFeed.data().gaps).toEqual([]);
  expect(app.player.count()).toBeGreaterThan(15_000);
  expect(step.mock.calls.length / app.player.count()).toBeLessThan(1.1);
});

it('reads a long seek as it progresses, and reports a gap for events it missed', async () => {
  const { app, frames } = await createPausedTestApp();
  const { player } = app;
  player.seek(positionAt(millis(5)));
  player.intervene({ op: 'crash', target: 'B2' });
  frames.costMs = 1;
  player.seek(positionAt(2_000_000));
  while (player.seekProgress()) frames.advance(16);
  frames.costMs = 0;
  expect(player.cachedRange().from).toBeGreaterThan(1);
  expect(summarize(app.timelineFeed.data()!).gaps).toEqual([]);
  expect(summarize(app.timelineFeed.data()!).commits.length).toBeGreaterThan(500);

  const lateReader = new TimelineDataReader(player);
  const { gaps, incidents } = lateReader.data();
  expect(gaps).toEqual([{ fromUs: 0, toUs: 2_000_000 }]);
  expect(incidents.map(({ id, fromUs }) => [id, fromUs])).toEqual([['B2', 2_000_000]]);

  // B2 went down during the gap of unread events. A reader that rewinds into the gap must still
  // report B2 as down.
  player.seek(positionAt(1_000_000));
  while (player.seekProgress()) frames.advance(16);
  player.intervene({ op: 'crash-zone', az: 'C' });
  player.seek(positionAt(1_010_000));
  expect(summarize(lateReader.data()).levels.at(-1)).toMatch(/blocked available$/);
});
