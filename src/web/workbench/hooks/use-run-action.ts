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

/** Performs a menu action, or shows an error toast if the action is disabled. */
export function runMenuAction(page: PageServices, { effect, disabledReason }: MenuAction): void {
  if (disabledReason) page.store.getState().toast(disabledReason, { tone: 'problem' });
  else runEffect(page, effect);
}

export function useRunMenuAction(): (action: MenuAction) => void {
  const page = usePage();
  return useCallback((action) => runMenuAction(page, action), [page]);
}

function runEffect(page: PageServices, effect: MenuAction['effect']): void {
  const { select, setFocusGroup, followTxn, setOpened } = page.store.getState();
  if ('select' in effect) select(effect.select);
  else if ('focusGroup' in effect) setFocusGroup(effect.focusGroup);
  else if ('follow' in effect) followTxn(effect.follow);
  else if ('goTo' in effect) seekToMilestone(page, effect.goTo);
  else if ('open' in effect) {
    showView(page.store, page.director, 'cluster');
    setOpened({ id: effect.open });
  } else if (effect.act) performActWithToast(page.app.player, page.store, effect.act);
}

function seekToMilestone(
  { player, director, store }: PageServices,
  milestone: WriteMilestone,
): void {
  const at = milestonePosition(player, milestone);
  if (at) director.seek(at);
  else
    store
      .getState()
      .toast('That event happened before this run started, or has not happened yet.', {
        tone: 'problem',
      });
}
