import { describe, expect, it } from 'vitest';
import { createSixCopiesRun, SIX_COPIES_START_POSITION } from '../../../scenario/six-copies-run.ts';
import { driveSandbox, type SandboxDriver } from '../stepping.testkit.ts';

const END_US = 20_000;

function openUntil(endUs = END_US): SandboxDriver {
  const screen = driveSandbox();
  screen.player.open(createSixCopiesRun(), SIX_COPIES_START_POSITION, endUs);
  screen.player.setRate(END_US);
  return screen;
}

function playOn({ player, frames }: SandboxDriver) {
  player.play();
  frames.advance(20_000, 50);
  return { isPlaying: player.isPlaying(), timeUs: Math.round(player.shownUs()) };
}

describe('an embed’s end time', () => {
  it.each(['forward', 'showRead'] as const)('holds after the statement of %s', async (step) => {
    const screen = openUntil();
    await screen.presenter.controls[step]();
    expect(screen.player.run().interventions).not.toEqual([]);
    expect(playOn(screen)).toEqual({ isPlaying: false, timeUs: END_US });
  });

  it('holds after the steps have passed it', async () => {
    const endUs = SIX_COPIES_START_POSITION.timeUs + 500;
    const screen = openUntil(endUs);
    await screen.press(4);
    expect(screen.player.position().timeUs).toBeGreaterThan(endUs);
    expect(playOn(screen)).toEqual({ isPlaying: false, timeUs: endUs });
  });

  it('is lifted by a fault', async () => {
    const screen = openUntil();
    await screen.press();
    await screen.click('C1');
    expect(playOn(screen).timeUs).toBeGreaterThan(END_US);
  });
});
