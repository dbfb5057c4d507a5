import { useRef } from 'react';
import { BLOCKED_TEXT, useClipboard } from '../kit/hooks/use-clipboard.ts';
import styles from './share.module.css';

/** Returns a read-only field with the text to copy and the status of the last attempt. */
export function useCopyField(label: string, value: string) {
  const input = useRef<HTMLInputElement>(null);
  const { copy, copiedText, isBlocked } = useClipboard(() => input.current?.select());
  const field = (
    <>
      <input
        ref={input}
        className={styles['text']}
        aria-label={label}
        readOnly
        value={value}
        onFocus={({ currentTarget }) => currentTarget.select()}
      />
      <p role="status" className={isBlocked ? styles['note'] : 'visually-hidden'}>
        {isBlocked ? BLOCKED_TEXT : copiedText && 'Copied.'}
      </p>
    </>
  );
  return { field, copy, isCopied: copiedText === value };
}
