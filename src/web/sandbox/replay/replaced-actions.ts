import { listActions } from '../../../analysis/account/actions/list-actions.ts';
import type { RunPlayer } from '../../../app/run/run-player.ts';
import { allActsOf } from '../../../scenario/acts/left-out.ts';
import type { Run } from '../../../scenario/run.ts';
import { spellCount } from '../../../text/format.ts';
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

export function countReplaced(before: Run, after: Run): number {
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

/** Returns a function that adds to a caption how many later actions the latest act has replaced. */
export function trackReplacedActions(player: RunPlayer, onChange: () => void) {
  let run = player.run();
  // Undo and Redo return to a known run, which keeps its count.
  const counts = new WeakMap([[run, 0]]);
  player.subscribe(() => {
    const before = run;
    run = player.run();
    if (counts.has(run)) return;
    const isAct = isEditOf(before, player) && findAddedAct(before, run) && !endsWithWord(run);
    counts.set(run, isAct ? countReplaced(before, run) : 0);
    if (counts.get(run)) onChange();
  });
  return (live: ScreenContent): ScreenContent => {
    const count = counts.get(player.run());
    if (!count || !live.links.includes('undo')) return live;
    const note = `Your action replaced ${spellCount(count, 'later action')}, which Undo restores.`;
    return { ...live, caption: { ...live.caption, detail: `${live.caption.detail} ${note}` } };
  };
}
