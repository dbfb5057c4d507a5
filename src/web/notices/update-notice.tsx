import { X } from 'lucide-react';
import { useState } from 'react';
import { Button, IconButton } from '../kit/button.tsx';
import { useCommand } from '../kit/hooks/page.ts';
import styles from './toasts.module.css';

/**
 * Announces a new version of the app. The user can reload immediately or dismiss the notice and
 * keep working.
 */
export function UpdateNotice() {
  const reload = useCommand('reload');
  const [isDismissed, setDismissed] = useState(false);
  if (isDismissed) return null;
  return (
    <div className={styles['toast']} role="status">
      <span>A new version of Redoscope is available</span>
      <Button onClick={() => void reload.run()}>Reload</Button>
      <IconButton label="Dismiss" icon={X} onClick={() => setDismissed(true)} />
    </div>
  );
}
