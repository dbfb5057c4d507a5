import { useCallback } from 'react';
import { performActWithToast } from '../../../app/commands/acts.ts';
import { milestonePosition, type WriteMilestone } from '../../../app/reading/moment-of.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import type { Action } from '../actions/power-action.ts';
import { type PageParts, usePage } from './page.ts';

/** Applies an act to the run and says so, with a way back. */
export function useIntervene(): (act: Act) => void {
  const { player, store } = usePage();
  return useCallback((act) => performActWithToast(player, store, act), [player, store]);
}

/** Carries out what an action says, or says why it cannot be done. */
export function usePerform(): (action: Action) => void {
  const page = usePage();
  return useCallback(
    ({ does, blocked }) => {
      const { select, setFocusGroup, followTxn, toast } = page.store.getState();
      if (blocked) toast(blocked, { tone: 'problem' });
      else if ('select' in does) select(does.select);
      else if ('focusGroup' in does) setFocusGroup(does.focusGroup);
      else if ('follow' in does) followTxn(does.follow);
      else if ('goTo' in does) goTo(page, does.goTo);
      else if (does.act) performActWithToast(page.player, page.store, does.act);
    },
    [page],
  );
}

function goTo({ player, store }: PageParts, milestone: WriteMilestone): void {
  const at = milestonePosition(player, milestone);
  if (at) player.seek(at);
  else
    store
      .getState()
      .toast('That event happened before this run started, or has not happened yet.', {
        tone: 'problem',
      });
}
