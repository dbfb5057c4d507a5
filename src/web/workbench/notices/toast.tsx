import { X } from 'lucide-react';
import { type PointerEvent, useEffect, useState } from 'react';
import type { Toast } from '../../../app/store/app-store.ts';
import { TOAST_DURATION_SECONDS } from '../../../app/store/toasts.ts';
import { useCommand, usePage } from '../hooks/page.ts';
import { Button, IconButton } from '../kit/button.tsx';
import styles from './toasts.module.css';

const ACTIONS = {
  undo: ['undo', 'Undo'],
  'switch back': ['switch-back', 'Switch back'],
  save: ['share', 'Save'],
} as const;

/** Takes a notice away after a while, unless somebody is reading it: what it is shown in gets these. */
export function useToastTime(id: number) {
  const { store } = usePage();
  const [held, setHeld] = useState(false);
  useEffect(() => {
    if (held) return;
    let left = TOAST_DURATION_SECONDS;
    // Second by second: while a busy machine keeps the page from answering, nobody can press "Undo".
    const timer = setInterval(() => {
      left -= 1;
      if (left <= 0) store.getState().dismissToast(id);
    }, 1_000);
    return () => clearInterval(timer);
  }, [held, id, store]);
  return {
    // A finger that pressed something else may leave a notice beneath it.
    onPointerEnter: ({ pointerType }: PointerEvent) => setHeld(pointerType === 'mouse'),
    onPointerLeave: () => setHeld(false),
    onFocus: () => setHeld(true),
    onBlur: () => setHeld(false),
  };
}

/** One notice, with what can be done about it. */
export function ToastNotice({
  toast: { id, text, tone, action, details },
}: {
  readonly toast: Toast;
}) {
  const { store } = usePage();
  const reading = useToastTime(id);
  const dismiss = (): void => store.getState().dismissToast(id);
  return (
    <div
      className={styles['toast']}
      data-tone={tone}
      role={tone === 'problem' ? 'alert' : 'status'}
      {...reading}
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
      {action ? <ActionButton action={action} after={dismiss} /> : null}
      <IconButton label="Dismiss" icon={X} onClick={dismiss} />
    </div>
  );
}

interface ActionButtonProps {
  readonly action: keyof typeof ACTIONS;
  after(): void;
}

function ActionButton({ action, after }: ActionButtonProps) {
  const [id, label] = ACTIONS[action];
  const command = useCommand(id);
  return (
    <Button
      onClick={() => {
        void command.run();
        after();
      }}
    >
      {label}
    </Button>
  );
}
