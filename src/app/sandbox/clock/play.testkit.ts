import { createHomeRun, HOME_START_POSITION } from '../../../scenario/home-run.ts';
import { SANDBOX_SIM_US_PER_SECOND } from '../../../scenario/six-copies-run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { isWorthSkippingAhead } from '../../player/guided-pace.ts';
import type { SandboxScreen } from '../sandbox-screen.ts';
import { driveSandbox } from '../stepping.testkit.ts';

export const FRAME_MS = 100;

/** IDs to click, acts, caption links to follow, and seconds to wait. */
export type Script = readonly (string | Act | { readonly link: string } | number)[];

/** Plays the first screen on a fake clock. */
export async function play(script: Script, reducedMotion = false, run = createHomeRun()) {
  const screen = driveSandbox(run, HOME_START_POSITION, reducedMotion);
  const { player, presenter, frames } = screen;
  screen.setHooks({ skipsIdleTime: () => isWorthSkippingAhead(player.view()) });
  presenter.setPacing(true);
  player.setRate(SANDBOX_SIM_US_PER_SECOND);
  player.play();
  /** The frames since the last click, by headline. */
  let phases: { headline: string; shown: SandboxScreen[] }[] = [];
  const wait = (seconds: number): void => {
    for (let ms = 0; ms < seconds * 1_000; ms += FRAME_MS) {
      frames.advance(FRAME_MS, FRAME_MS);
      const shown = presenter.screen();
      const { headline } = shown.caption;
      if (phases.at(-1)?.headline !== headline) phases.push({ headline, shown: [] });
      phases.at(-1)?.shown.push(shown);
    }
  };
  const follow = (label: string): void => {
    const link = presenter.screen().links.find((each) => each[0] === label);
    if (typeof link !== 'object') throw new Error(`the caption has no link “${label}”`);
    link[1]();
  };
  for (const step of script) {
    phases = [];
    if (typeof step === 'number') wait(step);
    else if (typeof step === 'string') await screen.click(step);
    else if ('link' in step) follow(step.link);
    else await presenter.controls.act(step);
  }
  return { ...screen, phases, wait, follow };
}
