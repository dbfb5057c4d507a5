import { spellCount } from '../../../text/format.ts';
import type { PlayerHandle } from '../../player/create-player.ts';
import type { ScreenContent } from '../sandbox-screen.ts';
import { countReplaced, findAddedAct } from './replaced-actions.ts';

/**
 * An act during the steps of an earlier write replaces the run's later actions, while their list is
 * hidden. Returns a function that says so in the caption of the first step after that act.
 */
export function trackReplacedWhileStepping({ player, stepper }: PlayerHandle) {
  let before = player.run();
  let shownAtCount: number | undefined;
  player.subscribe(() => {
    if (stepper.isActive() && !player.lastJump().openedAt) return;
    [before, shownAtCount] = [player.run(), undefined];
  });
  return (step: ScreenContent): ScreenContent => {
    if (!step.steps) return step;
    const run = player.run();
    const isBranch =
      findAddedAct(before, run) && player.branches().some((each) => each.run === before);
    const count = isBranch ? countReplaced(before, run) : 0;
    shownAtCount = count > 0 ? (shownAtCount ?? player.count()) : undefined;
    if (shownAtCount !== player.count()) return step;
    const note = `This replaced ${spellCount(count, 'later action')}, kept as a branch.`;
    return { ...step, caption: { ...step.caption, detail: `${step.caption.detail} ${note}` } };
  };
}
