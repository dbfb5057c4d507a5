import { expect, it } from 'vitest';
import { createTestApp } from '../../app/app.testkit.ts';
import { createSixCopiesRun, SIX_COPIES_START_POSITION } from '../../scenario/six-copies-run.ts';
import { eventTimeline } from './event-timeline.ts';

it.each([null, 8_000])(
  'reaches every place and keeps its length, with the end %s',
  async (endUs) => {
    const { player, director } = (await createTestApp()).app;
    player.open(createSixCopiesRun(), SIX_COPIES_START_POSITION, endUs);
    const timeline = eventTimeline(player);
    const { max } = timeline.read();
    for (const value of [Math.round(max * 0.8), 0, max]) {
      timeline.seek(value, director);
      expect(timeline.read()).toMatchObject({ value, max });
    }
    expect(player.shownUs()).toBeLessThanOrEqual(endUs ?? Infinity);
  },
);
