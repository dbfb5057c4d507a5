import type { ViewTab } from '../../../app/store/views.ts';
import { usePage } from '../../kit/hooks/page.ts';

/** Returns a function that shows a view. Choosing the one that the steps cover ends them. */
export function useChooseView(): (view: ViewTab) => void {
  const { store, playing } = usePage();
  return (view) => {
    const { tab, setTab } = store.getState();
    if (view === tab && playing.stepper.hasSteps()) playing.stepper.leave(false);
    else setTab(view);
  };
}
