import { useApp, useSummary } from '../hooks/page.ts';
import { useDoneBelow } from '../hooks/use-done-below.ts';
import { loadedLater } from '../kit/later.tsx';
import { Newer } from './newer.tsx';
import styles from './toasts.module.css';

const Toast = loadedLater(async () => (await import('../panels.tsx')).ToastNotice);
const OlderEngine = loadedLater(async () => (await import('./older-engine.tsx')).OlderEngine);

/** What was just done, for six seconds, with the way back. */
export function Toasts() {
  const toasts = useApp((state) => state.toasts);
  const inlineToast = useDoneBelow();
  const newer = useApp((state) => state.updateAvailable);
  const olderEngine = useSummary((summary) => summary.checker.olderEngineNotice);
  const simple = useApp((state) => state.isLanding);
  return (
    <div
      className={styles['toasts']}
      data-simple={simple || undefined}
      role="region"
      aria-label="Notices"
    >
      {olderEngine ? <OlderEngine notice={olderEngine} /> : null}
      {toasts.map((toast) =>
        toast === inlineToast ? null : <Toast key={toast.id} toast={toast} />,
      )}
      {newer ? <Newer /> : null}
    </div>
  );
}
