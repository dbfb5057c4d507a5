import { X } from 'lucide-react';
import { useState } from 'react';
import {
  REPLAY_WITH_CURRENT_ENGINE_LABEL,
  replayWithCurrentEngine,
} from '../../app/run/current-engine.ts';
import { Button, IconButton } from '../kit/button.tsx';
import { usePage } from '../kit/hooks/page.ts';
import styles from './toasts.module.css';

/**
 * Warns that the run shows a known bug in the older engine version that recorded it. Stays visible
 * until the user replays the run with the current engine or dismisses the notice.
 */
export function OlderEngineNotice({ notice }: { readonly notice: string }) {
  const { player, store } = usePage();
  const [isDismissed, setDismissed] = useState(false);
  if (isDismissed) return null;
  const replay = (): void => {
    replayWithCurrentEngine(player);
    store.getState().toast('Replayed with the current engine', { action: 'undo' });
  };
  return (
    <div className={`${styles['toast']} ${styles['long']}`} data-tone="problem" role="alert">
      <span>{notice}</span>
      <Button onClick={replay}>{REPLAY_WITH_CURRENT_ENGINE_LABEL}</Button>
      <IconButton label="Dismiss" icon={X} onClick={() => setDismissed(true)} />
    </div>
  );
}
