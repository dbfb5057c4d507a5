import { showView } from '../../../app/store/covered-view.ts';
import type { ViewTab } from '../../../app/store/views.ts';
import { usePage } from '../../kit/hooks/page.ts';

/** Returns a function that shows a view with its panels. Choosing Cluster therefore leaves the steps too. */
export function useChooseView(): (view: ViewTab) => void {
  const { store, playing } = usePage();
  const { stepper } = playing;
  return (view) => {
    const { tab, setTab } = store.getState();
    if (view !== 'cluster') showView(store, stepper, view);
    else if (view === tab && stepper.hasSteps()) stepper.leave(false);
    else setTab(view);
  };
}
