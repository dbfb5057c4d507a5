import { expect, it } from 'vitest';
import type { Opened } from '../../../analysis/cluster/options.ts';
import { endOfInstant } from '../../../sim/engine/time.ts';
import { driveSandbox } from '../stepping.testkit.ts';

function open(opened: Opened) {
  const screen = driveSandbox();
  screen.presenter.opened.choose(opened);
  return screen;
}

it.each([
  [{ id: 'B1' }, 'opened.node'],
  [{ id: 'B1', page: 24 }, 'opened.page'],
  [{ id: 'W' }, 'opened.writer'],
  [{ id: 'R1' }, 'opened.replica'],
])('keeps one caption for %o during playback', (opened, id) => {
  const { player, presenter } = open(opened);
  const captions = new Set<string>();
  for (let timeUs = 5_000; timeUs < 15_000; timeUs += 250) {
    player.seek(endOfInstant(timeUs));
    player.play();
    captions.add(JSON.stringify(presenter.screen().caption));
  }
  expect([...captions]).toEqual([expect.stringContaining(id)]);
});

it('states the values in the log and on disk while paused', () => {
  const { player, presenter, seen } = open({ id: 'B1' });
  player.stepTo(({ notes }) =>
    notes.some((note) => note.type === 'persisted' && note.host === 'B1'),
  );
  const [, word] = /'(.*)'/.exec(presenter.screen().moment.write?.text ?? '') ?? [];
  expect(seen().detail).toContain(`“${word}”`);
});

it.each(['B1', 'C2', 'W', 'R1', 'a step'])('gives way to the caption about %s', async (subject) => {
  const screens = [open({ id: 'B1' }), driveSandbox()];
  for (const screen of screens)
    await (subject === 'a step' ? screen.press() : screen.click(subject));
  const [opened, closed] = screens.map(({ presenter }) => presenter.screen().caption);
  expect(opened).toEqual(closed);
});
