import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { pauseTemporarily } from '../../app/run/pause-temporarily.ts';
import buttonStyles from '../frame/button.module.css';
import { usePage } from '../kit/hooks/page.ts';
import { Icon } from '../screen/icon.tsx';
import styles from './incident-dialog.module.css';

interface IncidentDialogProps {
  readonly title: string;
  readonly subtitle: string;
  /** The accessible name of the content. */
  readonly label: string;
  readonly children: ReactNode;
  onClose(): void;
}

/** A modal dialog for evidence or code. It pauses playback. */
export function IncidentDialog({ title, subtitle, label, children, onClose }: IncidentDialogProps) {
  const { player } = usePage();
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    dialog.current?.showModal();
    return pauseTemporarily(player);
  }, [player]);
  // Closing the element before it is unmounted returns the focus to the button that opened it.
  const close = (): void => dialog.current?.close();
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: Escape closes a modal dialog.
    <dialog
      ref={dialog}
      className={styles['dialog']}
      aria-labelledby="incident-dialog-title"
      onClose={onClose}
      // The content covers the whole dialog, so only a click on the backdrop has it as its target.
      onClick={({ target }) => target === dialog.current && close()}
    >
      <div className={styles['head']}>
        <h2 id="incident-dialog-title">{title}</h2>
        <p>{subtitle}</p>
        <button type="button" className={buttonStyles['button']} aria-label="Close" onClick={close}>
          <Icon name="close" />
        </button>
      </div>
      {/* The keyboard must be able to scroll long content. */}
      <section className={styles['body']} tabIndex={0} aria-label={label}>
        {children}
      </section>
    </dialog>
  );
}
