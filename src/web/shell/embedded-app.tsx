import { createNeedsAppNotice } from '../embed/embed-chrome.ts';
import { currentAppLink, needsApp } from '../embed/lesson-controls.ts';
import { useAppState, usePage } from '../kit/hooks/page.ts';
import { lazyComponent } from '../kit/lazy-component.tsx';
import { LiveRegions } from '../notices/live-regions.tsx';
import { Toasts } from '../notices/toasts.tsx';
import { ActiveScreen } from './screens.tsx';

const EncodingDialog = lazyComponent(
  async () => (await import('../kit/encoding/encoding-dialog.tsx')).EncodingDialog,
);

/** The root component of an embedded lesson. */
export function EmbeddedApp() {
  const isUnsupported = useAppState(needsApp);
  const asksForEncoding = useAppState(({ dialog }) => dialog === 'encoding');
  return (
    <>
      {isUnsupported ? <NeedsApp /> : <ActiveScreen />}
      {asksForEncoding ? <EncodingDialog /> : null}
      <Toasts />
      <LiveRegions />
    </>
  );
}

function NeedsApp() {
  const page = usePage();
  const problem = useAppState((state) => state.linkProblem?.message);
  // A tour's bar has its own way back.
  const canGoBack = problem === undefined && page.links.tours.state.getState() === null;
  const goBack = canGoBack ? () => page.store.getState().setHidesTools(true) : undefined;
  const show = (element: HTMLElement | null): void =>
    element?.replaceChildren(createNeedsAppNotice(() => currentAppLink(page), problem, goBack));
  return <div ref={show} />;
}
