import { X } from 'lucide-react';
import { type PointerEvent, useEffect, useState } from 'react';
import type { Toast } from '../../app/store/app-store.ts';
import { TOAST_DURATION_SECONDS, type ToastButton } from '../../app/store/toasts.ts';
import { Button, IconButton } from '../kit/button.tsx';
import { useCommand, usePage } from '../kit/hooks/page.ts';
import styles from './toasts.module.css';

const ACTIONS = {
  undo: ['undo', 'Undo'],
  'switch back': ['switch-back', 'Switch back'],
  save: ['share', 'Save'],
} as const;

/**
 * Dismisses a toast after `TOAST_DURATION_SECONDS`, unless it is hovered or focused. Returns the
 * event handlers to spread onto the toast's element.
 */
function useToastAutoDismiss(id: number) {
  const { store } = usePage();
  const [paused, setPaused] = useState(false);
  useEffect(() => {
    if (paused) return;
    let secondsLeft = TOAST_DURATION_SECONDS;
    // Count one-second ticks instead of using a single timeout, so that the toast does not expire
    // while the page is unresponsive and the user cannot click "Undo".
    const timer = setInterval(() => {
      secondsLeft -= 1;
      if (secondsLeft <= 0) store.getState().dismissToast(id);
    }, 1_000);
    return () => clearInterval(timer);
  }, [paused, id, store]);
  return {
    // Only a mouse pauses the timer. On a touch screen, a toast can appear under a finger that
    // tapped something else.
    onPointerEnter: ({ pointerType }: PointerEvent) => setPaused(pointerType === 'mouse'),
    onPointerLeave: () => setPaused(false),
    onFocus: () => setPaused(true),
    onBlur: () => setPaused(false),
  };
}

/** Renders one toast, with its optional details and action button. */
export function ToastNotice({
  toast: { id, text, tone, action, details },
}: {
  readonly toast: Toast;
}) {
  const { store } = usePage();
  const pauseHandlers = useToastAutoDismiss(id);
  const dismiss = (): void => store.getState().dismissToast(id);
  return (
    <div
      className={styles['toast']}
      data-tone={tone}
      role={tone === 'problem' ? 'alert' : 'status'}
      {...pauseHandlers}
    >
      {details.length === 0 ? (
        <span>{text}</span>
      ) : (
        <details className={styles['details']}>
          <summary>{text}</summary>
          <ul>
            {details.map((each) => (
              <li key={each}>{each}</li>
            ))}
          </ul>
        </details>
      )}
      {typeof action === 'string' ? (
        <CommandButton action={action} onDone={dismiss} />
      ) : (
        action && <ActionButton {...action} onDone={dismiss} />
      )}
      <IconButton label="Dismiss" icon={X} onClick={dismiss} />
    </div>
  );
}

interface CommandButtonProps {
  readonly action: keyof typeof ACTIONS;
  onDone(): void;
}

function CommandButton({ action, onDone }: CommandButtonProps) {
  const [id, label] = ACTIONS[action];
  const command = useCommand(id);
  return <ActionButton label={label} run={() => command.run()} onDone={onDone} />;
}

function ActionButton({ label, run, onDone }: ToastButton & { onDone(): void }) {
  return (
    <Button
      onClick={() => {
        run();
        onDone();
      }}
    >
      {label}
    </Button>
  );
}
