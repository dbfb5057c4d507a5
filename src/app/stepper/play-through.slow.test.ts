import { describe, expect, it } from 'vitest';
import { nextTask } from '../clock/next-task.ts';
import { arrive, isTimeRunning } from '../director/traveler.ts';
import { driveSandbox, reopen } from '../sandbox/stepping.testkit.ts';

const FRAME_MS = 100;

/** The tenth press passes through minor steps. */
describe.each([3, 10])('press %i of a write, on its way to the step', (presses) => {
  async function pressPartWay() {
    const [screen, cutting] = [driveSandbox(undefined, undefined, false), driveSandbox()];
    const wait = (ms: number): void => screen.frames.advance(ms, FRAME_MS);
    await cutting.press(presses);
    for (let k = 0; k < presses; k++) {
      wait(60_000);
      await screen.press();
    }
    wait(5 * FRAME_MS);
    expect(screen.player.state()).toBe('stepping');
    return { screen, player: screen.player, wait, step: cutting.seen() };
  }

  it('stands still under a dialog with its line, and then goes on', async () => {
    const { screen, player, wait, step } = await pressPartWay();
    const look = () => [player.shownUs(), screen.presenter.screen().caption.headline];
    const before = look();
    const close = screen.director.hold();
    wait(60_000);
    expect(look()).toEqual(before);
    close();
    expect([...look(), player.state()]).toEqual([...before, 'stepping']);
    wait(60_000);
    expect(screen.seen()).toEqual(step);
  });

  it('arrives at a second press', async () => {
    const { screen, step } = await pressPartWay();
    await screen.press();
    expect(screen.seen()).toEqual(step);
  });

  it('can arrive under a dialog, at a step that its link opens', async () => {
    const { screen, player, step } = await pressPartWay();
    screen.director.hold();
    arrive(player);
    expect([screen.seen(), reopen(screen).seen()]).toEqual([step, step]);
  });

  it.each(['main', 'toggle'] as const)(
    'stops for Pause, and goes on to the same step at %s',
    async (press) => {
      const { screen, player, wait, step } = await pressPartWay();
      const shownUs = player.shownUs();
      player.pause();
      wait(60_000);
      expect([player.shownUs(), isTimeRunning(player)]).toEqual([shownUs, false]);
      void screen.director[press]();
      await nextTask();
      wait(60_000);
      expect(screen.seen()).toEqual(step);
    },
  );
});
