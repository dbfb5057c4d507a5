import { useStore } from 'zustand';
import { canPresent } from '../../../app/store/navigation/screen.ts';
import { focusRegion } from '../../kit/focus-region.ts';
import { type PageServices, useAppState, usePage } from '../../kit/hooks/page.ts';
import { PresenterBar } from '../../tours/presenter-bar.tsx';

export function exitPresentation({ store }: PageServices): void {
  store.getState().setPresenting(false);
  // The button that had the focus is gone.
  focusRegion(document.querySelector<HTMLElement>('#tour, #stage'));
}

/** The presenter's bar, for a lesson outside a tour. */
export function PresenterLayer() {
  const page = usePage();
  const isPresented = useAppState(({ presenting, screen }) => presenting && canPresent(screen));
  const isInTour = useStore(page.links.tours.state, Boolean);
  if (!isPresented || isInTour) return null;
  return (
    <PresenterBar
      move={(direction) => void page.director.remote(direction)}
      exit={() => exitPresentation(page)}
    />
  );
}
