import { useEffect } from 'react';
import { ErrorBoundary } from 'react-error-boundary';
import { Dialogs } from './dialogs/dialogs.tsx';
import { previewPlacementOf } from './foresight/use-foresight.ts';
import { PageHeader } from './header/header.tsx';
import { useApp, usePage } from './hooks/page.ts';
import { useIdle } from './hooks/use-idle.ts';
import { loadedLater } from './kit/later.tsx';
import { PageFrame } from './layout/frame.tsx';
import { keepFocusInRegion } from './layout/regions.ts';
import { LiveRegions } from './notices/live-regions.tsx';
import { Toasts } from './notices/toasts.tsx';
import { resolvePrintSheetReady } from './print/sheet-ready.ts';
import { ActionMenu } from './stage/action-menu-loader.tsx';
import { ClusterStage } from './stage/stage.tsx';

// Their room is reserved, so nothing moves when they arrive.
const panels = () => import('./panels.tsx');
const LinkProblem = loadedLater(async () => (await panels()).LinkProblem);
const Playback = loadedLater(async () => (await panels()).Playback);
const CaptionBar = loadedLater(async () => (await panels()).CaptionBar);
const Description = loadedLater(async () => (await panels()).ScenarioDescription);
const Panels = loadedLater(async () => (await panels()).Panels);
const StageStory = loadedLater(async () => (await import('./story/stage-story.tsx')).StageStory);
const Idle = loadedLater(async () => (await import('./idle.tsx')).Idle);
const Foresight = loadedLater(
  async () => (await import('./foresight/foresight.tsx')).ForesightNote,
);

/** The whole page. */
export function App() {
  const { api, store } = usePage();
  const broken = useApp((state) => state.linkProblem !== null);
  const simple = useApp((state) => state.isLanding);
  const description = useApp((state) => state.describedScenario) && <Description />;
  const reads = useApp((state) => state.story !== null);
  // A link that cannot be read has no stage to wait for.
  useEffect(() => {
    if (broken) api.setReady();
  }, [broken, api]);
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
      {broken ? (
        <LinkProblem />
      ) : simple ? (
        <>
          {description}
          <ActionMenu />
          {reads ? <StageStory /> : null}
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
      <Dialogs />
      <ErrorBoundary fallback={null}>
        <Beside />
      </ErrorBoundary>
      <Toasts />
      <LiveRegions />
      {idle ? (
        <ErrorBoundary fallback={null} onError={() => resolvePrintSheetReady(false)}>
          <Idle />
        </ErrorBoundary>
      ) : null}
    </>
  );
}

/** What somebody is about to do, where no other part of the page says it: the page does without if it must. */
function Beside() {
  const isRequested = useApp(
    ({ preview }) => preview !== null && previewPlacementOf(preview.controlId) === 'beside',
  );
  return isRequested ? <Foresight /> : null;
}
