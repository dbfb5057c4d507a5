import { useCallback } from 'react';
import { performActWithToast } from '../../../app/commands/acts.ts';
import {
  milestonePosition,
  type WriteMilestone,
} from '../../../app/selectors/milestone-position.ts';
import { showView } from '../../../app/store/covered-view.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { type PageServices, usePage } from '../../kit/hooks/page.ts';
import type { MenuAction } from '../actions/power-action.ts';

/** Returns a function that applies an act to the run and shows a toast with an Undo button. */
export function useApplyAct(): (act: Act) => void {
  const { player, store } = usePage().app;
  return useCallback((act) => performActWithToast(player, store, act), [player, store]);
}

export function runMenuAction(page: PageServices, { effect, disabledReason }: MenuAction): void {
  const { toast, select, setFocusGroup, followTxn, setOpened } = page.store.getState();
  if (disabledReason) toast(disabledReason, { tone: 'problem' });
  else if ('select' in effect) select(effect.select);
  else if ('focusGroup' in effect) setFocusGroup(effect.focusGroup);
  else if ('follow' in effect) followTxn(effect.follow);
  else if ('goTo' in effect) seekToMilestone(page, effect.goTo);
  else if ('open' in effect) {
    showView(page.store, page.director, 'cluster');
    setOpened({ id: effect.open });
  } else if (effect.act) performActWithToast(page.app.player, page.store, effect.act);
}

function seekToMilestone({ player, director, store }: PageServices, goal: WriteMilestone): void {
  const at = milestonePosition(player, goal);
  const problem = 'That event happened before this run started, or has not happened yet.';
  if (at) director.seek(at);
  else store.getState().toast(problem, { tone: 'problem' });
}
