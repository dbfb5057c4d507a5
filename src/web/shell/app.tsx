import { useEffect } from 'react';
import { ErrorBoundary } from 'react-error-boundary';
import { useAppState, usePage } from '../kit/hooks/page.ts';
import { useIdle } from '../kit/hooks/use-idle.ts';
import { lazyComponent } from '../kit/lazy-component.tsx';
import { keepFocusInRegion } from '../kit/regions.ts';
import { previewPlacementOf } from '../workbench/action-preview/use-action-preview.ts';
import { ActiveDialog } from '../workbench/dialogs/dialogs.tsx';
import { PageHeader } from '../workbench/header/header.tsx';
import { PageFrame } from '../workbench/layout/frame.tsx';
import { LiveRegions } from '../workbench/notices/live-regions.tsx';
import { Toasts } from '../workbench/notices/toasts.tsx';
import { resolvePrintSheetReady } from '../workbench/print/sheet-ready.ts';
import { ActionMenu } from '../workbench/stage/action-menu-loader.tsx';
import { ClusterStage } from '../workbench/stage/stage.tsx';

// The layout reserves space for these components, so nothing shifts when they load.
const loadPanels = () => import('../workbench/panels.tsx');
const LinkProblem = lazyComponent(async () => (await loadPanels()).LinkErrorPage);
const Playback = lazyComponent(async () => (await loadPanels()).PlaybackBar);
const CaptionBar = lazyComponent(async () => (await loadPanels()).CaptionBar);
const Description = lazyComponent(async () => (await loadPanels()).ScenarioDescription);
const Panels = lazyComponent(async () => (await loadPanels()).SidePanels);
const LandingStory = lazyComponent(
  async () => (await import('../workbench/story/landing-story.tsx')).LandingStory,
);
const IdleTasks = lazyComponent(async () => (await import('./idle-tasks.tsx')).IdleTasks);
const PreviewPopover = lazyComponent(
  async () => (await import('../workbench/action-preview/preview-popover.tsx')).PreviewPopover,
);

/** The root component of the workbench. */
export function App() {
  const { api, store } = usePage();
  const hasLinkProblem = useAppState((state) => state.linkProblem !== null);
  const isLanding = useAppState((state) => state.isLanding);
  const description = useAppState(
    (state) => state.describedScenario !== null || state.linkTitle !== '',
  ) && <Description />;
  const isStoryOpen = useAppState((state) => state.story !== null);
  // An invalid link shows an error page instead of the stage, so there is no first frame to wait
  // for.
  useEffect(() => {
    if (hasLinkProblem) api.setReady();
  }, [hasLinkProblem, api]);
  useEffect(
    () =>
      store.subscribe(({ tab, selection }, before) => {
        if (tab !== before.tab || selection !== before.selection) keepFocusInRegion();
      }),
    [store],
  );
  const idle = useIdle();
  return (
    <>
      {hasLinkProblem ? (
        <LinkProblem />
      ) : isLanding ? (
        <>
          {description}
          <ActionMenu />
          {isStoryOpen ? <LandingStory /> : null}
        </>
      ) : (
        <PageFrame
          header={<PageHeader />}
          description={description}
          stage={<ClusterStage />}
          caption={<CaptionBar />}
          panels={<Panels />}
          playback={<Playback />}
        />
      )}
      <ActiveDialog />
      <ErrorBoundary fallback={null}>
        <PreviewPopoverHost />
      </ErrorBoundary>
      <Toasts />
      <LiveRegions />
      {idle ? (
        <ErrorBoundary fallback={null} onError={() => resolvePrintSheetReady(false)}>
          <IdleTasks />
        </ErrorBoundary>
      ) : null}
    </>
  );
}

/**
 * Shows the action preview popover for controls that have no inline place for the preview. The
 * popover is optional, so `App` ignores a failure to load it.
 */
function PreviewPopoverHost() {
  const isRequested = useAppState(
    ({ preview }) => preview !== null && previewPlacementOf(preview.controlId) === 'beside',
  );
  return isRequested ? <PreviewPopover /> : null;
}
