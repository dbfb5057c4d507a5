import { expect, it } from 'vitest';
import { createPausedTestApp } from '../../app/app.testkit.ts';
import { PUZZLES } from '../../lessons/puzzles/puzzles.ts';
import { endOfInstant, millis } from '../../sim/engine/time.ts';
import { sandboxHeadline } from '../../web/share/tours/moment-headline.ts';

async function openFirstPuzzle(killed: readonly string[]) {
  const { app, frames } = await createPausedTestApp();
  const { run, at } = PUZZLES[0]!.opening;
  app.player.open(run, at);
  for (const target of killed) app.player.executeAct({ op: 'crash', target });
  /** Returns the headline and the focused group at a series of later times. */
  const sample = () =>
    Array.from({ length: 20 }, (_, k) => {
      app.player.seek(endOfInstant(at.timeUs + millis(5 * (k + 1))));
      frames.advance(200);
      return { headline: sandboxHeadline(app), group: app.store.getState().focusGroup };
    });
  return { ...app, sample };
}

it.each(['A1 B1 C1', 'A3 B3 C3', 'B3'])(
  'shows the group that the headline names with %s down',
  async (killed) => {
    const { sample } = await openFirstPuzzle(killed.split(' '));
    for (const { headline, group } of sample())
      expect(headline).toMatch(new RegExp(`groups? (\\d+ and )?${group}\\b`));
  },
);

it('follows the latest write while all groups are equally healthy', async () => {
  const { sample, player } = await openFirstPuzzle([]);
  player.executeAct({ op: 'crash-zone', az: 'C' });
  expect(new Set(sample().map(({ group }) => group)).size).toBeGreaterThan(1);
});

it('keeps a group that the user chose', async () => {
  const { sample, store } = await openFirstPuzzle(['A1', 'B1', 'C1']);
  store.getState().setFocusGroup(1);
  for (const { group } of sample()) expect(group).toBe(1);
});
