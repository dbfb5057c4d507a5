import { useEffect, useEffectEvent, useRef, useState } from 'react';
import { useApp } from '../../hooks/page.ts';
import styles from './share.module.css';

/** A link as a code that cameras read. */
export function LinkCode({ link }: { readonly link: string }) {
  const place = useRef<HTMLDivElement>(null);
  const [isTooLong, setTooLong] = useState(false);
  useEffect(() => {
    let isCurrent = true;
    void import('../../../landing/qr-code.ts').then(({ qrCode }) => {
      if (!isCurrent) return;
      const code = qrCode(link);
      setTooLong(code === null);
      place.current?.replaceChildren(...(code ? [code] : []));
    });
    return () => {
      isCurrent = false;
    };
  }, [link]);
  return (
    <>
      <div ref={place} className={styles['code']} role="img" aria-label="QR code of the link" />
      {isTooLong ? <p className={styles['note']}>This link is too long for a QR code.</p> : null}
    </>
  );
}

/** The key that opened the card turns to the code, and back. */
export function useCodeKey(turn: () => void): void {
  const singleKeys = useApp((state) => state.settings.singleKeys);
  const press = useEffectEvent((event: KeyboardEvent): void => {
    const { key, target, repeat, ctrlKey, metaKey, altKey } = event;
    const isTyped = target instanceof HTMLInputElement && !target.readOnly;
    if (key.toLowerCase() !== 's' || isTyped || repeat || ctrlKey || metaKey || altKey) return;
    event.preventDefault();
    turn();
  });
  useEffect(() => {
    if (!singleKeys) return;
    const listen = (event: KeyboardEvent): void => press(event);
    document.addEventListener('keydown', listen);
    return () => document.removeEventListener('keydown', listen);
  }, [singleKeys]);
}
