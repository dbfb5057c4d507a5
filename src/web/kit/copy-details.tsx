import { Check, Copy } from 'lucide-react';
import { useRef } from 'react';
import { Button } from './button.tsx';
import styles from './copy-details.module.css';
import { BLOCKED_TEXT, useClipboard } from './hooks/use-clipboard.ts';

/**
 * A button that copies `text`. If the browser denies clipboard access, shows the text selected so
 * that the user can copy it manually.
 */
export function CopyTextButton(props: { readonly text: string; readonly label?: string }) {
  const { text, label = 'Copy details' } = props;
  const field = useRef<HTMLTextAreaElement>(null);
  const { copy, copiedText, isBlocked } = useClipboard(() => field.current?.select());
  return (
    <>
      <Button icon={copiedText ? Check : Copy} onClick={() => void copy(text)}>
        {copiedText ? 'Copied' : label}
      </Button>
      {isBlocked ? (
        <label className={styles['text']}>
          {BLOCKED_TEXT}
          <textarea translate="no" ref={field} readOnly rows={4} value={text} />
        </label>
      ) : null}
    </>
  );
}
