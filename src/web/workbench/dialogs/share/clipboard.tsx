import { type RefObject, useEffect, useRef, useState } from 'react';
import styles from './share.module.css';

const COPIED_NOTICE_MS = 3_000;

/** What was copied last, or could not be. */
interface CopyResult {
  readonly text: string;
  readonly succeeded: boolean;
}

interface ClipboardState {
  /** Where the text stands. */
  readonly inputRef: RefObject<HTMLInputElement | null>;
  readonly lastCopy: CopyResult | null;
  copy(text: string): Promise<void>;
}

/** Copies what stands in a field. Where the browser refuses, the text is selected instead. */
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

/** The text to take away, as much of it as there is room for. */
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
