import type { ComponentType, PropsWithChildren } from 'react';
import { useStore } from 'zustand';
import { NeedsAppNotice } from '../embed/embed-chrome.tsx';
import { EmbeddedSandbox } from '../embed/embedded-sandbox.tsx';
import { currentAppLink, needsApp } from '../embed/lesson-controls.ts';
import { useAppState, usePage } from '../kit/hooks/page.ts';
import { lazyComponent } from '../kit/lazy-component.tsx';
import { LiveRegions } from '../notices/live-regions.tsx';
import { Toasts } from '../notices/toasts.tsx';
import { SandboxConnections } from '../questions/sandbox-connections.tsx';
import { ActiveScreen } from './screens.tsx';
import { TourLayer } from './tour-layer.tsx';
import { useScreenModule } from './use-screen-module.ts';

const EncodingDialog = lazyComponent(
  async () => (await import('../kit/encoding/encoding-dialog.tsx')).EncodingDialog,
);

/** The root component of an embedded lesson. */
export function EmbeddedApp({ Header }: { readonly Header: ComponentType<PropsWithChildren> }) {
  const isUnsupported = useAppState(needsApp);
  const isSandbox = useScreenModule() === 'first';
  const asksForEncoding = useAppState(({ dialog }) => dialog === 'encoding');
  return (
    <>
      <TourLayer />
      {isSandbox && !isUnsupported ? (
        <EmbeddedSandbox Header={Header}>
          <SandboxConnections />
        </EmbeddedSandbox>
      ) : null}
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
  const place = useStore(page.links.tours.state);
  // A tour's bar has its own way back.
  const goBack =
    problem === undefined && !place ? () => page.store.getState().setHidesTools(true) : undefined;
  return (
    <NeedsAppNotice
      key={place?.index}
      getLink={() => currentAppLink(page.app)}
      message={problem}
      goBack={goBack}
    />
  );
}
