import { useEffect } from 'react';
import { ErrorBoundary } from 'react-error-boundary';
import { showLoadFailure } from '../frame/load-failure.ts';
import { useAppState, usePage } from '../kit/hooks/page.ts';
import { useIdle } from '../kit/hooks/use-idle.ts';
import { lazyComponent } from '../kit/lazy-component.tsx';
import { LiveRegions } from '../notices/live-regions.tsx';
import { Toasts } from '../notices/toasts.tsx';
import { ActiveDialog } from '../workbench/dialogs/dialogs.tsx';
import { ScenarioDescription } from '../workbench/header/scenario-description.tsx';
import { ActionMenu } from '../workbench/views/cluster/action-menu-loader.tsx';
import { CourseLayer } from './course-layer.tsx';
import { ActiveScreen } from './screens.tsx';

const IdleTasks = lazyComponent(async () => (await import('./idle-tasks.tsx')).IdleTasks);

/** The open screen, and what every screen can show on top of it. */
export function App() {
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
      {hasLinkProblem ? null : <ScenarioDescription />}
      <ActiveScreen />
      <ErrorBoundary fallback={null} onError={showLoadFailure}>
        <ActionMenu />
      </ErrorBoundary>
      <CourseLayer />
      <ActiveDialog />
      <Toasts />
      <LiveRegions />
      {idle ? (
        <ErrorBoundary fallback={null}>
          <IdleTasks />
        </ErrorBoundary>
      ) : null}
    </>
  );
}
