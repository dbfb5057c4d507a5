/** The small elements that the import form and the report share. */
import { Copy } from 'lucide-react';
import { type ComponentProps, useRef } from 'react';
import { LargeButton } from '../incidents/operations-frame.tsx';
import { useClipboard } from '../kit/hooks/use-clipboard.ts';
import { Icon } from '../kit/icon.tsx';
import styles from './drill.module.css';
import { displayName } from './report-text.ts';

/** A button that looks like a link. */
export function TextButton(props: ComponentProps<'button'>) {
  return <button {...props} type="button" className={styles['link']} />;
}

/**
 * One of the user's names. Set `translate="no"` on the whole block around it too, because a
 * translator may send all of a sentence to its server.
 */
export function Name({ name }: { readonly name: string | null | undefined }) {
  return (
    <span className={styles['name']} translate="no">
      {displayName(name)}
    </span>
  );
}

/** A command. Each word is a box, so that lines do not break at the hyphens of an option. */
function Code({ command }: { readonly command: string }) {
  const parts = [...command.matchAll(/(\S+)|\s/g)].map(({ 0: text, 1: word, index }) =>
    word ? <span key={index}>{word}</span> : text,
  );
  return <code translate="no">{parts}</code>;
}

/** Text in which the quoted AWS CLI commands are shown as code. */
export function TextWithCommands({ text }: { readonly text: string }) {
  return [...text.matchAll(/"(aws [^"]+)"|.[^"]*/gs)].map(({ 0: part, 1: command, index }) =>
    command ? <Code key={index} command={command} /> : part,
  );
}

/** A command with a Copy button. If the clipboard is refused, the button selects the command. */
export function Command({ command, label }: { readonly command: string; readonly label: string }) {
  const root = useRef<HTMLDivElement>(null);
  const { copy, copiedText, isBlocked } = useClipboard(() => {
    const code = root.current?.querySelector('code');
    if (code) getSelection()?.selectAllChildren(code);
  });
  const outcome = isBlocked ? 'Selected' : copiedText && 'Copied';
  return (
    <div ref={root} className={styles['command']}>
      <Code command={command} />
      <LargeButton onClick={() => void copy(command)}>
        {outcome ? <Icon name="done" /> : <Copy />}
        <span aria-live="polite">{outcome ?? 'Copy'}</span>
        <span className="visually-hidden"> {label}</span>
      </LargeButton>
    </div>
  );
}
