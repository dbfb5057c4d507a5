import { X } from 'lucide-react';
import { Dialog as Radix } from 'radix-ui';
import { type ReactNode, useState } from 'react';
import { usePage } from '../hooks/page.ts';
import { IconButton } from './button.tsx';
import { classNames } from './class-names.ts';
import styles from './dialog.module.css';

interface FrameProps {
  readonly className: string | undefined;
  /** What lies between the page and the dialog. */
  readonly overlayClassName: string | undefined;
  /** One `DialogTitle` among it. */
  readonly children: ReactNode;
}

/** What the dialog is called, by those who do not see it as well. */
export const DialogTitle = Radix.Title;

/** What lies over the page until it is closed, and gives the focus back to where it came from. */
export function DialogFrame({ className, overlayClassName, children }: FrameProps) {
  const { store } = usePage();
  // Before the dialog takes focus. What opened it from a menu is gone by the time it closes.
  const [opener] = useState(() => document.activeElement);
  const restoreFocus = (event: Event): void => {
    event.preventDefault();
    // What was chosen in the dialog may have led the focus somewhere.
    if (document.activeElement !== document.body) return;
    const openerExists =
      opener instanceof HTMLElement && opener.isConnected && opener !== document.body;
    (openerExists ? opener : document.getElementById('search'))?.focus();
  };
  return (
    <Radix.Root open onOpenChange={(open) => open || store.getState().openDialog(null)}>
      <Radix.Portal>
        <Radix.Overlay className={overlayClassName} />
        <Radix.Content
          className={className}
          aria-describedby={undefined}
          onCloseAutoFocus={restoreFocus}
        >
          {children}
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  );
}

/** What closes the dialog around it. */
export const DialogClose = Radix.Close;

interface DialogProps {
  readonly title: string;
  readonly wide?: boolean;
  readonly children: ReactNode;
}

/** A dialog in the middle of the page, with its title and a way out. */
export function Dialog({ title, wide = false, children }: DialogProps) {
  return (
    <DialogFrame
      className={classNames(styles['dialog'], wide && styles['wide'])}
      overlayClassName={styles['overlay']}
    >
      <div className={styles['head']}>
        <DialogTitle className={styles['title']}>{title}</DialogTitle>
        <DialogClose asChild>
          <IconButton label="Close" icon={X} />
        </DialogClose>
      </div>
      <div className={styles['body']} tabIndex={0} role="group" aria-label={title}>
        {children}
      </div>
    </DialogFrame>
  );
}
