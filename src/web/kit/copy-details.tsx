import { Check, Copy } from 'lucide-react';
import { useRef, useState } from 'react';
import { Button } from './button.tsx';
import styles from './copy-details.module.css';

/**
 * A button that copies `text`. If the browser denies clipboard access, shows the text selected so
 * that the user can copy it manually.
 */
export function CopyTextButton({
  text,
  label = 'Copy details',
}: {
  readonly text: string;
  readonly label?: string;
}) {
  const [copied, setCopied] = useState<'no' | 'yes' | 'refused'>('no');
  const field = useRef<HTMLTextAreaElement>(null);
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(text);
      setCopied('yes');
    } catch {
      setCopied('refused');
      setTimeout(() => field.current?.select());
    }
  };
  return (
    <>
      <Button icon={copied === 'yes' ? Check : Copy} onClick={() => void copy()}>
        {copied === 'yes' ? 'Copied' : label}
      </Button>
      {copied === 'refused' ? (
        <label className={styles['text']}>
          The browser blocked clipboard access. Press Ctrl+C to copy the selected text.
          <textarea translate="no" ref={field} readOnly rows={4} value={text} />
        </label>
      ) : null}
    </>
  );
}
