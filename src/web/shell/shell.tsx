import { useEffect } from 'react';
import { ErrorBoundary } from 'react-error-boundary';
import { showLoadFailure } from '../frame/load-failure.ts';
import { type PageServices, useAppState, usePage } from '../kit/hooks/page.ts';
import { useIdle } from '../kit/hooks/use-idle.ts';
import { lazyComponent } from '../kit/lazy-component.tsx';
import { ErrorCard } from '../kit/region-boundary.tsx';
import { LiveRegions } from '../notices/live-regions.tsx';
import { Toasts } from '../notices/toasts.tsx';
import { SandboxConnections } from '../questions/sandbox-connections.tsx';
import { ActiveDialog } from '../workbench/dialogs/dialogs.tsx';
import { ScenarioDescription } from '../workbench/header/scenario-description.tsx';
import { ActionMenu } from '../workbench/views/cluster/action-menu-loader.tsx';
import { App, renderApp, type Shell } from './app.tsx';
import { CourseLayer } from './course-layer.tsx';
import { PresenterLayer } from './presenting/presenter-layer.tsx';
import { Wall } from './presenting/wall.tsx';
import { submitFormsByScript } from './sandboxed-forms.ts';
import { ActiveScreen } from './screens.tsx';
import { TourLayer } from './tour-layer.tsx';

const IdleTasks = lazyComponent(async () => (await import('./idle-tasks.tsx')).IdleTasks);

const Description = () =>
  useAppState((state) => state.linkProblem) ? null : <ScenarioDescription />;

/** Any screen but the sandbox, and what every screen can show on top of it. */
function Layers() {
  const { api } = usePage();
  const hasLinkProblem = useAppState((state) => state.linkProblem !== null);
  // An invalid link shows an error page instead of the stage, so there is no first frame to wait
  // for.
  useEffect(() => {
    if (hasLinkProblem) api.setReady();
  }, [hasLinkProblem, api]);
  const idle = useIdle();
  return (
    <>
      <ActiveScreen />
      <ErrorBoundary fallback={null} onError={showLoadFailure}>
        <ActionMenu />
      </ErrorBoundary>
      <CourseLayer />
      <ActiveDialog />
      <Toasts />
      <LiveRegions />
      <PresenterLayer />
      <Wall />
      {idle ? (
        <ErrorBoundary fallback={null}>
          <IdleTasks />
        </ErrorBoundary>
      ) : null}
    </>
  );
}

export const SHELL: Shell = { TourLayer, Description, SandboxConnections, ErrorCard, Layers };

export function renderPage(page: PageServices, tree = <App shell={SHELL} />): void {
  submitFormsByScript();
  renderApp(page.sandbox, page, tree);
}
