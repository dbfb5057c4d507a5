import type { ComponentType } from 'react';
import { ErrorBoundary, type FallbackProps } from 'react-error-boundary';
import type { SandboxController } from '../../app/sandbox/sandbox-controller.ts';
import { renderRoot } from '../frame/root.tsx';
import { PageContext, type PageServices } from '../kit/hooks/page.ts';
import { SandboxContext, useSandbox } from '../kit/hooks/sandbox.ts';
import { Sandbox } from '../sandbox/sandbox.tsx';
import { useScreenModule } from './use-screen-module.ts';

/** The parts of the page that need the app's services. */
export interface Shell {
  readonly TourLayer: ComponentType;
  readonly Description: ComponentType;
  readonly SandboxConnections: ComponentType;
  readonly ErrorCard: ComponentType<FallbackProps & { readonly name: string }>;
  readonly Layers: ComponentType;
}

/**
 * The root component of the page. The sandbox needs only the player, so it appears first. The `shell`
 * brings all that needs the app's services, and joins the same tree when they have loaded.
 */
export function App({ shell }: { readonly shell?: Shell | undefined }) {
  const { app } = useSandbox();
  const module = useScreenModule();
  return (
    <>
      {shell && <shell.TourLayer />}
      {shell && <shell.Description />}
      {module === 'first' && app ? (
        <ErrorBoundary
          fallbackRender={(props) => shell && <shell.ErrorCard name="This screen" {...props} />}
        >
          <Sandbox actions={app}>{shell && <shell.SandboxConnections />}</Sandbox>
        </ErrorBoundary>
      ) : null}
      {shell && <shell.Layers />}
    </>
  );
}

export function renderApp(
  sandbox: SandboxController,
  page: PageServices | null = null,
  tree = <App />,
): void {
  renderRoot(
    <SandboxContext value={sandbox}>
      <PageContext value={page}>{tree}</PageContext>
    </SandboxContext>,
  );
}
