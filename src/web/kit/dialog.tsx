import { X } from 'lucide-react';
import { Dialog as Radix } from 'radix-ui';
import { type ComponentProps, type ReactNode, useState } from 'react';
import { IconButton } from './button.tsx';
import { classNames } from './class-names.ts';
import styles from './dialog.module.css';
import { usePage } from './hooks/page.ts';

interface FrameProps {
  readonly className: string | undefined;
  readonly overlayClassName: string | undefined;
  /** The ID of an element that takes the focus on close, if it exists, instead of the opener. */
  readonly returnFocusId?: string | undefined;
  /** True if the dialog holds edits, which a stray click beside it must not discard. */
  readonly holdsEdits?: boolean | undefined;
  /** Closes a dialog that is not the store's. */
  readonly onClose?: (() => void) | undefined;
  /** Must include exactly one `DialogTitle`. */
  readonly children: ReactNode;
}

/** The dialog's title, which is also its accessible name. */
export const DialogTitle = Radix.Title;

/** A menu item is gone by the time its dialog closes, so the menu's button stands in for it. */
function findOpener(): Element | null {
  const buttonId = document.activeElement?.closest('[role=menu]')?.getAttribute('aria-labelledby');
  return buttonId ? document.getElementById(buttonId) : document.activeElement;
}

/** An unstyled modal dialog. On close, it returns focus to the element that opened it. */
export function DialogFrame(props: FrameProps) {
  const { className, overlayClassName, returnFocusId, holdsEdits, onClose, children } = props;
  const { store } = usePage();
  const close = onClose ?? (() => store.getState().openDialog(null));
  // Capture the opener before the dialog takes focus.
  const [opener] = useState(findOpener);
  const restoreFocus = (event: Event): void => {
    event.preventDefault();
    // Leave focus alone if an action in the dialog has already moved it.
    if (document.activeElement !== document.body) return;
    const openerExists =
      opener instanceof HTMLElement && opener.isConnected && opener !== document.body;
    const requested = returnFocusId ? document.getElementById(returnFocusId) : null;
    (requested ?? (openerExists ? opener : document.getElementById('search')))?.focus();
  };
  return (
    <Radix.Root open onOpenChange={(open) => open || close()}>
      <Radix.Portal>
        <Radix.Overlay className={overlayClassName} />
        <Radix.Content
          className={className}
          aria-describedby={undefined}
          onCloseAutoFocus={restoreFocus}
          onInteractOutside={(event) => holdsEdits && event.preventDefault()}
        >
          {children}
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  );
}

export const DialogClose = Radix.Close;

interface DialogProps extends Pick<FrameProps, 'returnFocusId' | 'holdsEdits' | 'onClose'> {
  readonly title: string;
  readonly subtitle?: string | undefined;
  /** Replaces attributes of the part below the title. */
  readonly body?: ComponentProps<'div'>;
  readonly wide?: boolean;
  readonly children: ReactNode;
}

/** A centered modal dialog with a title and a close button. */
export function Dialog({ title, subtitle, body, wide = false, children, ...frame }: DialogProps) {
  return (
    <DialogFrame
      className={classNames(styles['dialog'], wide && styles['wide'])}
      overlayClassName={styles['overlay']}
      {...frame}
    >
      <div className={styles['head']}>
        <DialogTitle className={styles['title']}>{title}</DialogTitle>
        {subtitle ? <p>{subtitle}</p> : null}
        <DialogClose asChild>
          <IconButton label="Close" icon={X} />
        </DialogClose>
      </div>
      <div
        tabIndex={0}
        role="group"
        aria-label={title}
        {...body}
        className={classNames(styles['body'], body?.className)}
      >
        {children}
      </div>
    </DialogFrame>
  );
}
