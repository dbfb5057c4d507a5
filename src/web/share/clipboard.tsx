import { type RefObject, useEffect, useRef, useState } from 'react';
import styles from './share.module.css';

const COPIED_NOTICE_MS = 3_000;

/** The outcome of a copy attempt. */
interface CopyResult {
  readonly text: string;
  readonly succeeded: boolean;
}

interface ClipboardState {
  /** The input that shows the text to copy. */
  readonly inputRef: RefObject<HTMLInputElement | null>;
  readonly lastCopy: CopyResult | null;
  copy(text: string): Promise<void>;
}

/**
 * Copies text to the clipboard. If the browser denies access, selects the text in the input so that
 * the user can copy it manually.
 */
export function useClipboard(): ClipboardState {
  const inputRef = useRef<HTMLInputElement>(null);
  const [lastCopy, setLastCopy] = useState<CopyResult | null>(null);
  useEffect(() => {
    if (lastCopy?.succeeded === false) inputRef.current?.select();
    if (!lastCopy?.succeeded) return;
    const timer = setTimeout(() => setLastCopy(null), COPIED_NOTICE_MS);
    return () => clearTimeout(timer);
  }, [lastCopy]);
  const copy = async (text: string): Promise<void> => {
    try {
      await navigator.clipboard.writeText(text);
      setLastCopy({ text, succeeded: true });
    } catch {
      setLastCopy({ text, succeeded: false });
    }
  };
  return { inputRef, lastCopy, copy };
}

interface CopyFieldProps extends Pick<ClipboardState, 'inputRef' | 'lastCopy'> {
  readonly label: string;
  readonly value: string;
}

/**
 * A read-only, single-line field with the text to copy, and the status of the last copy attempt.
 */
export function CopyField({ label, value, inputRef, lastCopy }: CopyFieldProps) {
  return (
    <>
      <input
        ref={inputRef}
        className={styles['text']}
        aria-label={label}
        readOnly
        value={value}
        onFocus={({ currentTarget }) => currentTarget.select()}
      />
      <p
        role="status"
        className={lastCopy?.succeeded === false ? styles['note'] : 'visually-hidden'}
      >
        {lastCopy === null
          ? null
          : lastCopy.succeeded
            ? 'Copied.'
            : 'The browser blocked clipboard access. Press Ctrl+C to copy the selected text.'}
      </p>
    </>
  );
}
