import { listActions } from '../../../analysis/account/actions/list-actions.ts';
import { allActsOf } from '../../../scenario/acts/left-out.ts';
import { trailingGrowth } from '../../../scenario/acts/spaced-growth.ts';
import type { Run } from '../../../scenario/run.ts';
import { spellCount } from '../../../text/format.ts';
import type { PlayerHandle } from '../../player/create-player.ts';
import type { RunPlayer } from '../../run/run-player.ts';
import type { ScreenContent } from '../sandbox-screen.ts';

const actsOf = (run: Run) => new Set(allActsOf(run).map(({ act }) => act));

export const isEditOf = (before: Run, player: RunPlayer): boolean =>
  player.run() !== before &&
  player.run().scenario === before.scenario &&
  !player.lastJump().openedAt;

export function findAddedAct(before: Run, after: Run) {
  const known = actsOf(before);
  return after.interventions.find(({ act }) => !known.has(act));
}

function countReplaced(before: Run, after: Run): number {
  const kept = actsOf(after);
  return listActions(before).filter(
    ({ status, interventions }) =>
      status === 'applied' && interventions.some(({ act }) => !kept.has(act)),
  ).length;
}

/** The caption's Undo passes over the stepper's statements, and takes back the action before them. */
const endsWithWord = ({ interventions }: Run): boolean =>
  interventions.at(-1)?.act.op === 'sql' &&
  interventions.some(({ act }) => act.op === 'reserve-row');

function describeReplaced(before: Run, after: Run): string {
  const count = countReplaced(before, after);
  if (count === 0) return '';
  const [first] = trailingGrowth(before.interventions);
  return first && after.interventions.includes(first)
    ? 'Your action stopped the growth, which Undo resumes.'
    : `Your action replaced ${spellCount(count, 'later action')}, which Undo restores.`;
}

/** Returns a function that adds to a caption how many later actions the latest act has replaced. */
export function trackReplacedActions(player: RunPlayer, onChange: () => void) {
  let run = player.run();
  // Undo and Redo return to a known run, which keeps its note.
  const notes = new WeakMap([[run, '']]);
  player.subscribe(() => {
    const before = run;
    run = player.run();
    if (notes.has(run)) return;
    const isAct = isEditOf(before, player) && findAddedAct(before, run) && !endsWithWord(run);
    notes.set(run, isAct ? describeReplaced(before, run) : '');
    if (notes.get(run)) onChange();
  });
  return (live: ScreenContent): ScreenContent => {
    const note = notes.get(player.run());
    if (!note || !live.links.includes('undo')) return live;
    return { ...live, caption: { ...live.caption, detail: `${live.caption.detail} ${note}` } };
  };
}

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
