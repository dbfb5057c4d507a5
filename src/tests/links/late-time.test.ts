import { assert, expect, it, vi } from 'vitest';
import { createTestApp } from '../../app/app.testkit.ts';
import { encodeLink } from '../../scenario/links/link.ts';
import { DEFAULT_RUN } from '../../scenario/presets.ts';
import { endOfInstant, seconds } from '../../sim/engine/time.ts';

it('opens a link with a time beyond the limit at its last action, and offers to go further', async () => {
  const interventions = [
    { at: { timeUs: 5_000, n: 0 }, act: { op: 'crash', target: 'B2' } },
  ] as const;
  const [run, at] = [{ ...DEFAULT_RUN, interventions }, endOfInstant(seconds(999_999_999))];
  const { app } = await createTestApp({
    hash: encodeLink({ run, at, play: false, title: '', ui: {} }),
  });
  await app.player.settled();
  expect(app.player.position().timeUs).toBe(5_000);
  expect(app.player.view().hosts.find(({ id }) => id === 'B2')).toMatchObject({ state: 'down' });
  const { text, action } = app.store.getState().toasts.at(-1)!;
  expect(text).toContain('opens at its last action');
  assert(action && typeof action === 'object');
  const seek = vi.spyOn(app.player, 'seek').mockReturnValue();
  action.run();
  expect(seek).toHaveBeenCalledWith(endOfInstant(seconds(60) + 5_000));
});
