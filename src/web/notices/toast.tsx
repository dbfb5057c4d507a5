import { X } from 'lucide-react';
import { type PointerEvent, useEffect, useState } from 'react';
import type { Command } from '../../app/commands/command.ts';
import type { Toast } from '../../app/store/app-store.ts';
import { TOAST_DURATION_SECONDS, type ToastButton } from '../../app/store/toasts.ts';
import { Button, IconButton } from '../kit/button.tsx';
import { usePage } from '../kit/hooks/page.ts';
import styles from './toasts.module.css';

const ACTIONS = {
  undo: ['undo', 'Undo'],
  'switch back': ['switch-back', 'Switch back'],
  save: ['share', 'Save'],
} as const;

/** Returns the handlers that keep the toast open while it is hovered or focused. */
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

export function ToastNotice({ id, text, tone, action, details }: Toast) {
  const { store, commands } = usePage();
  const button = typeof action === 'string' ? commandButton(commands, action) : action;
  const pauseHandlers = useToastAutoDismiss(id);
  const dismiss = (): void => store.getState().dismissToast(id);
  const press = (): void => {
    button?.run();
    dismiss();
  };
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
      {button ? <Button onClick={press}>{button.label}</Button> : null}
      <IconButton label="Dismiss" icon={X} onClick={dismiss} />
    </div>
  );
}

function commandButton(commands: readonly Command[], action: keyof typeof ACTIONS): ToastButton {
  const [id, label] = ACTIONS[action];
  const command = commands.find((each) => each.id === id);
  if (!command) throw new Error(`Unknown command: ${id}`);
  return { label, run: () => command.run() };
}
