import { X } from 'lucide-react';
import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { pauseTemporarily } from '../../app/run/pause-temporarily.ts';
import { IconButton } from './button.tsx';
import { classNames } from './class-names.ts';
import styles from './dialog.module.css';
import { usePage } from './hooks/page.ts';

interface ModalProps {
  readonly title: string;
  readonly subtitle?: string;
  /** Names content that is only read. The keyboard scrolls it, and a click outside closes it. */
  readonly label?: string;
  readonly className: string | undefined;
  readonly children: ReactNode;
  onClose(): void;
}

/** A lesson's dialog, which pauses playback. It is the browser's own, so lessons need no Radix. */
export function Modal({ title, subtitle, label, className, children, onClose }: ModalProps) {
  const { player } = usePage();
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => pauseTemporarily(player), [player]);
  useLayoutEffect(() => {
    const element = dialog.current;
    element?.showModal();
    element?.lastElementChild?.querySelector<HTMLElement>('textarea, button')?.focus();
    // Closing the dialog before it is removed returns the focus to the button that opened it.
    return () => element?.close();
  }, []);
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: Escape closes a modal dialog.
    <dialog
      ref={dialog}
      className={classNames(styles['dialog'], styles['wide'])}
      aria-label={title}
      onCancel={onClose}
      // The content covers the whole dialog, so only a click on the backdrop has it as its target.
      onClick={({ target }) => label && target === dialog.current && onClose()}
    >
      <div className={styles['head']}>
        <h2 className={styles['title']}>{title}</h2>
        {subtitle ? <p>{subtitle}</p> : null}
        <IconButton label="Close" icon={X} onClick={onClose} />
      </div>
      <section
        className={classNames(styles['body'], className)}
        tabIndex={label ? 0 : undefined}
        aria-label={label}
      >
        {children}
      </section>
    </dialog>
  );
}
