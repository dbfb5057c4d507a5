import { useEffect, useEffectEvent } from 'react';
import { useAppState } from '../kit/hooks/page.ts';
import { isShortcut } from '../kit/key-press.ts';
import { fitsInQrCode, QrCode } from '../kit/qr-code.tsx';
import styles from './share.module.css';

export function LinkQrCode({ link }: { readonly link: string }) {
  return (
    <>
      <div className={styles['qr']} role="img" aria-label="QR code of the link">
        <QrCode text={link} />
      </div>
      {fitsInQrCode(link) ? null : (
        <p className={styles['note']}>This link is too long for a QR code.</p>
      )}
    </>
  );
}

/** Calls `toggle` when the user presses S, the same key that opens the Share dialog. */
export function useQrCodeShortcut(toggle: () => void): void {
  const singleKeys = useAppState((state) => state.settings.singleKeys);
  const onKeyDown = useEffectEvent((event: KeyboardEvent): void => {
    const { target, repeat } = event;
    const isTyping = target instanceof Element && target.matches(':read-write');
    if (isTyping || repeat || !(isShortcut(event, 'S') || isShortcut(event, 'Shift+S'))) return;
    event.preventDefault();
    toggle();
  });
  useEffect(() => {
    if (!singleKeys) return;
    const listener = (event: KeyboardEvent): void => onKeyDown(event);
    document.addEventListener('keydown', listener);
    return () => document.removeEventListener('keydown', listener);
  }, [singleKeys]);
}
