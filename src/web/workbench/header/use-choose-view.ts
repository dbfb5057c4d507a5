import { showView } from '../../../app/store/covered-view.ts';
import type { ViewTab } from '../../../app/store/views.ts';
import { usePage } from '../../kit/hooks/page.ts';

/** Returns a function that shows a view with its panels. Choosing Cluster therefore leaves the steps too. */
export function useChooseView(): (view: ViewTab) => void {
  const { store, director } = usePage();
  return (view) => {
    const { tab, setTab } = store.getState();
    if (view !== 'cluster') showView(store, director, view);
    else if (view === tab && director.hasSteps()) void director.leave(false);
    else setTab(view);
  };
}
