import type { Toast } from '../../app/store/app-store.ts';
import { useAppState, useRunSummary } from '../kit/hooks/page.ts';
import { OlderEngineNotice } from './older-engine.tsx';
import { ToastNotice } from './toast.tsx';
import styles from './toasts.module.css';
import { UpdateNotice } from './update-notice.tsx';

/**
 * The notification area: toasts for recent actions (shown for six seconds, often with "Undo"), the
 * older-engine warning and the update notice. `inlineToast` is shown elsewhere.
 */
export function Toasts({ inlineToast }: { readonly inlineToast: Toast | null }) {
  const toasts = useAppState((state) => state.toasts);
  const hasUpdate = useAppState((state) => state.updateAvailable);
  const olderEngine = useRunSummary((summary) => summary.checker.olderEngineNotice);
  const simple = useAppState((state) => state.isSimpleView);
  return (
    <div
      className={styles['toasts']}
      data-simple={simple || undefined}
      role="region"
      aria-label="Notices"
    >
      {olderEngine ? <OlderEngineNotice notice={olderEngine} /> : null}
      {toasts.map((toast) =>
        toast === inlineToast ? null : <ToastNotice key={toast.id} toast={toast} />,
      )}
      {hasUpdate ? <UpdateNotice /> : null}
    </div>
  );
}
