import type { ComponentType, PropsWithChildren } from 'react';
import { EmbeddedSandbox } from '../../embed/embedded-sandbox.tsx';
import { useAppState } from '../../kit/hooks/page.ts';
import { useSandboxState } from '../../kit/hooks/sandbox.ts';
import { RegionErrorBoundary } from '../../kit/region-boundary.tsx';
import { SandboxConnections } from '../../questions/sandbox-connections.tsx';
import { ActiveDialog } from '../dialogs/dialogs.tsx';
import styles from './embedded-sql.module.css';
import { SqlConsole } from './panels.tsx';
import { useFocusWhileHidden } from './use-focus-while-hidden.ts';

/** An embed of “Try your own”: the sandbox, with the SQL panel as its only tool. */
export function EmbeddedSql({ Header }: { readonly Header: ComponentType<PropsWithChildren> }) {
  const isStepping = useSandboxState(({ screen }) => !!screen?.steps);
  const ref = useFocusWhileHidden(isStepping);
  // An embed has none of the app's other dialogs.
  const hasPreview = useAppState(({ dialog }) => dialog === 'sql-preview');
  const panel = (
    <aside
      ref={ref}
      id="panel"
      className={styles['panel']}
      aria-label="Console"
      tabIndex={-1}
      hidden={isStepping}
    >
      <RegionErrorBoundary name="Console">
        <SqlConsole />
      </RegionErrorBoundary>
    </aside>
  );
  return (
    <>
      <EmbeddedSandbox Header={Header} panel={panel} data-has-console={isStepping ? undefined : ''}>
        <SandboxConnections />
      </EmbeddedSandbox>
      {hasPreview ? <ActiveDialog /> : null}
    </>
  );
}
