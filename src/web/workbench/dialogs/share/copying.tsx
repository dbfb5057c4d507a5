import { type RefObject, useEffect, useRef, useState } from 'react';
import styles from './share.module.css';

const COPIED_MS = 3_000;

/** What was copied last, or could not be. */
interface Copied {
  readonly text: string;
  readonly done: boolean;
}

interface Copying {
  /** Where the text stands. */
  readonly field: RefObject<HTMLInputElement | null>;
  readonly copied: Copied | null;
  copy(text: string): Promise<void>;
}

/** Copies what stands in a field. Where the browser refuses, the text is selected instead. */
export function useCopying(): Copying {
  const field = useRef<HTMLInputElement>(null);
  const [copied, setCopied] = useState<Copied | null>(null);
  useEffect(() => {
    if (copied?.done === false) field.current?.select();
    if (!copied?.done) return;
    const timer = setTimeout(() => setCopied(null), COPIED_MS);
    return () => clearTimeout(timer);
  }, [copied]);
  const copy = async (text: string): Promise<void> => {
    try {
      await navigator.clipboard.writeText(text);
      setCopied({ text, done: true });
    } catch {
      setCopied({ text, done: false });
    }
  };
  return { field, copied, copy };
}

interface CopyTextProps extends Pick<Copying, 'field' | 'copied'> {
  readonly label: string;
  readonly value: string;
}

/** The text to take away, as much of it as there is room for. */
export function CopyText({ label, value, field, copied }: CopyTextProps) {
  return (
    <>
      <input
        ref={field}
        className={styles['text']}
        aria-label={label}
        readOnly
        value={value}
        onFocus={({ currentTarget }) => currentTarget.select()}
      />
      <p role="status" className={copied?.done === false ? styles['note'] : 'visually-hidden'}>
        {copied === null
          ? null
          : copied.done
            ? 'Copied.'
            : 'The browser blocked clipboard access. Press Ctrl+C to copy the selected text.'}
      </p>
    </>
  );
}
