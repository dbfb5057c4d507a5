import { X } from 'lucide-react';
import { useState } from 'react';
import {
  REPLAY_WITH_CURRENT_ENGINE_LABEL,
  replayWithCurrentEngine,
} from '../../../app/run/current-engine.ts';
import { usePage } from '../hooks/page.ts';
import { Button, IconButton } from '../kit/button.tsx';
import styles from './toasts.module.css';

/** Says that the run shows a fault of the engine that made it. It stays until the user replays or dismisses it. */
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
