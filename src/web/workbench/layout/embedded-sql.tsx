import { useContext, useLayoutEffect } from 'react';
import { createPortal } from 'react-dom';
import { useStore } from 'zustand';
import { useAppState } from '../../kit/hooks/page.ts';
import { RegionErrorBoundary } from '../../kit/region-boundary.tsx';
import { SmallPlayerPicture, useSmallPlayer } from '../../questions/first-screen.tsx';
import { SandboxPageContext } from '../../questions/sandbox-context.ts';
import { ActiveDialog } from '../dialogs/dialogs.tsx';
import styles from './embedded-sql.module.css';
import { SqlConsole } from './panels.tsx';
import { useFocusWhileHidden } from './use-focus-while-hidden.ts';
import { useSlots } from './use-slots.ts';

/** An embed of “Try your own”: the sandbox, with the SQL panel as its only tool. */
export function EmbeddedSql() {
  const { root, rendered } = useContext(SandboxPageContext)();
  const isStepping = useStore(rendered, (screen) => Boolean(screen?.steps));
  useLayoutEffect(() => {
    root.toggleAttribute('data-has-console', !isStepping);
    return () => root.removeAttribute('data-has-console');
  }, [root, isStepping]);
  useSmallPlayer();
  const slots = useSlots();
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
      <SmallPlayerPicture />
      {slots && createPortal(panel, slots.panel)}
      {hasPreview ? <ActiveDialog /> : null}
    </>
  );
}
