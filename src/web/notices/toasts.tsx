import { X } from 'lucide-react';
import { type ComponentProps, useState } from 'react';
import {
  REPLAY_WITH_CURRENT_ENGINE_LABEL,
  replayWithCurrentEngine,
} from '../../app/run/current-engine.ts';
import { needsEngineNotice, OLDER_ENGINE_NOTICE } from '../../scenario/links/engine-notice.ts';
import { Button, IconButton } from '../kit/button.tsx';
import { classNames } from '../kit/class-names.ts';
import { useAppState, useCommand, usePage, useRunSummary } from '../kit/hooks/page.ts';
import { ToastNotice } from './toast.tsx';
import styles from './toasts.module.css';

/**
 * The notification area: toasts for recent actions (shown for six seconds, often with "Undo"), the
 * older-engine warning and the update notice.
 */
export function Toasts() {
  const { player, store } = usePage().app;
  const reload = useCommand('reload');
  const toasts = useAppState((state) => state.toasts);
  const hasUpdate = useAppState((state) => state.updateAvailable);
  const isOlderEngine = useRunSummary(() => needsEngineNotice(player.run()));
  const simple = useAppState((state) => state.hidesTools);
  const replay = (): void => {
    replayWithCurrentEngine(player);
    store.getState().toast('Replayed with the current engine', { action: 'undo' });
  };
  return (
    <div
      className={styles['toasts']}
      data-simple={simple || undefined}
      role="region"
      aria-label="Notices"
    >
      {isOlderEngine ? (
        <LastingNotice className={styles['long']} data-tone="problem" role="alert">
          <span>{OLDER_ENGINE_NOTICE}</span>
          <Button onClick={replay}>{REPLAY_WITH_CURRENT_ENGINE_LABEL}</Button>
        </LastingNotice>
      ) : null}
      {toasts.map((toast) => (
        <ToastNotice key={toast.id} {...toast} />
      ))}
      {hasUpdate ? (
        <LastingNotice role="status">
          <span>A new version of Redoscope is available</span>
          <Button onClick={() => void reload.run()}>Reload</Button>
        </LastingNotice>
      ) : null}
    </div>
  );
}

/** A notice that stays until the user dismisses it. */
function LastingNotice({ className, children, ...rest }: ComponentProps<'div'>) {
  const [isDismissed, setDismissed] = useState(false);
  if (isDismissed) return null;
  return (
    <div className={classNames(styles['toast'], className)} {...rest}>
      {children}
      <IconButton label="Dismiss" icon={X} onClick={() => setDismissed(true)} />
    </div>
  );
}
