import { useAppState, useRunSummary } from '../../kit/hooks/page.ts';
import { lazyComponent } from '../../kit/lazy-component.tsx';
import { useInlineUndoToast } from '../hooks/use-inline-undo-toast.ts';
import styles from './toasts.module.css';
import { UpdateNotice } from './update-notice.tsx';

const Toast = lazyComponent(async () => (await import('../panels.tsx')).ToastNotice);
const OlderEngineNotice = lazyComponent(
  async () => (await import('./older-engine.tsx')).OlderEngineNotice,
);

/**
 * The notification area: toasts for recent actions (shown for six seconds, often with "Undo"), the
 * older-engine warning and the update notice.
 */
export function Toasts() {
  const toasts = useAppState((state) => state.toasts);
  const inlineToast = useInlineUndoToast();
  const hasUpdate = useAppState((state) => state.updateAvailable);
  const olderEngine = useRunSummary((summary) => summary.checker.olderEngineNotice);
  const simple = useAppState((state) => state.isLanding);
  return (
    <div
      className={styles['toasts']}
      data-simple={simple || undefined}
      role="region"
      aria-label="Notices"
    >
      {olderEngine ? <OlderEngineNotice notice={olderEngine} /> : null}
      {toasts.map((toast) =>
        toast === inlineToast ? null : <Toast key={toast.id} toast={toast} />,
      )}
      {hasUpdate ? <UpdateNotice /> : null}
    </div>
  );
}
