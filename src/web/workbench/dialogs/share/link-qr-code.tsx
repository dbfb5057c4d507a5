import { useEffect, useEffectEvent, useRef, useState } from 'react';
import { useAppState } from '../../../kit/hooks/page.ts';
import { isShortcut } from '../../../shell/keyboard-shortcuts.ts';
import styles from './share.module.css';

export function LinkQrCode({ link }: { readonly link: string }) {
  const container = useRef<HTMLDivElement>(null);
  const [isTooLong, setTooLong] = useState(false);
  useEffect(() => {
    let isCurrent = true;
    void import('../../../landing/qr-code.ts').then(({ createQrCodeSvg }) => {
      if (!isCurrent) return;
      const code = createQrCodeSvg(link);
      setTooLong(code === null);
      container.current?.replaceChildren(...(code ? [code] : []));
    });
    return () => {
      isCurrent = false;
    };
  }, [link]);
  return (
    <>
      <div ref={container} className={styles['qr']} role="img" aria-label="QR code of the link" />
      {isTooLong ? <p className={styles['note']}>This link is too long for a QR code.</p> : null}
    </>
  );
}

/** Calls `toggle` when the user presses S, the same key that opens the Share dialog. */
export function useQrCodeShortcut(toggle: () => void): void {
  const singleKeys = useAppState((state) => state.settings.singleKeys);
  const onKeyDown = useEffectEvent((event: KeyboardEvent): void => {
    const { target, repeat } = event;
    const isTyping = target instanceof HTMLInputElement && !target.readOnly;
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
