import { expect, it } from 'vitest';
import { recentLogEvents } from '../../analysis/recovery/recent-log-events.ts';
import { advancePageReadLifecycle } from '../../analysis/requests/read/page-read-lifecycle.ts';
import { advanceWriteLifecycle } from '../../analysis/requests/write/write-lifecycle.ts';
import { createHomeRun } from '../../scenario/home-run.ts';
import { createWorld } from '../../scenario/open.ts';
import { endOfInstant, millis } from '../../sim/engine/time.ts';
import { createPlayer } from './create-player.ts';
import { crashAct, FakeFrames } from './player.testkit.ts';

it('finds the same write, read and log as a pass over all events, after seeks and edits', () => {
  const { player } = createPlayer(new FakeFrames(), createHomeRun());
  const checkAt = (ms: number): void => {
    player.seek(endOfInstant(millis(ms)));
    const events = [...createWorld(player.run()).runUntil(millis(ms))];
    const { write, page } = player.lifecycles();
    expect(write).toEqual(events.reduce(advanceWriteLifecycle, null));
    expect(page).toEqual(events.reduce(advancePageReadLifecycle, null));
    const [found, expected] = [player.eventsNewestFirst(), events.toReversed()].map((each) =>
      recentLogEvents(each).map(({ count }) => count),
    );
    expect(found).toEqual(expected);
  };
  checkAt(700);
  checkAt(4_000);
  checkAt(2_500);
  player.executeAct(crashAct('W'));
  checkAt(8_000);
  checkAt(2_600);
  player.undo();
  checkAt(3_300);
});
