import { expect, it, vi } from 'vitest';
import { createHomeRun } from '../../../scenario/home-run.ts';
import { EventCache } from '../../../sim/engine/event-cache.ts';
import { seconds } from '../../../sim/engine/time.ts';
import { driveSandbox, reopen } from '../stepping.testkit.ts';

it('a kill late in a run does not fill the event cache with its past', async () => {
  const screen = driveSandbox(createHomeRun(), { timeUs: seconds(8), n: 0 });
  for (let timeUs = seconds(8); timeUs <= seconds(13); timeUs += 500_000) {
    await screen.player.seek({ timeUs, n: 0 });
    screen.presenter.screen();
  }
  const cacheEvent = vi.spyOn(EventCache.prototype, 'set');
  await screen.click('A1');
  const { caption } = screen.presenter.screen();
  const cachedCount = cacheEvent.mock.calls.length;
  cacheEvent.mockRestore();
  expect(cachedCount).toBe(0);
  expect(reopen(screen).presenter.screen().caption).toEqual(caption);
});
