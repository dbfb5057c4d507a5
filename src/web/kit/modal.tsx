import { type ReactNode, useLayoutEffect } from 'react';
import { Dialog } from './dialog.tsx';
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

const focusFirstControl = (body: HTMLElement | null): void =>
  body?.querySelector<HTMLElement>('textarea, button')?.focus();

/** A lesson's dialog, which pauses playback. */
export function Modal({ label, className, ...rest }: ModalProps) {
  const { director } = usePage();
  useLayoutEffect(() => director.hold(), [director]);
  const body = { role: label && 'region', tabIndex: label ? 0 : undefined, 'aria-label': label };
  return (
    <Dialog
      wide
      holdsEdits={!label}
      body={{ ...body, className, ref: focusFirstControl }}
      {...rest}
    />
  );
}
