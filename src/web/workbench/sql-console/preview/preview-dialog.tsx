import { type KeyboardEvent, useId, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { describeUnclearDash } from '../../../../sql/text/preview.ts';
import { type DashAnswer, scanSql } from '../../../../sql/text/scan-sql.ts';
import { formatCount } from '../../../../text/format.ts';
import { Button } from '../../../kit/button.tsx';
import { Dialog, DialogClose } from '../../../kit/dialog.tsx';
import { usePage } from '../../../kit/hooks/page.ts';
import { editKeeper, findEdits } from './kept-edits.ts';
import { type OpenPreview, previewStore } from './open-preview.ts';
import styles from './preview.module.css';
import { MAX_MARKED_LENGTH, ScriptField } from './script-field.tsx';
import { summarizeScript } from './summary.ts';

/** Shows a pasted text or a dropped file as the script that will run, for the user to edit first. */
export function SqlPreviewDialog() {
  const preview = useStore(previewStore);
  const title = preview?.fileName ? `Preview of ${preview.fileName}` : 'Preview of what will run';
  return (
    <Dialog title={title} wide holdsEdits>
      {preview && <Preview key={preview.text} {...preview} />}
    </Dialog>
  );
}

function Preview({ notices, fileName, check, confirm, ...initial }: OpenPreview) {
  const { kept } = usePage();
  const { source = initial.text } = initial;
  const keepEdits = useMemo(() => editKeeper(kept, source), [kept, source]);
  const [earlierEdits] = useState(() => findEdits(kept, source));
  const [text, setText] = useState(earlierEdits ?? initial.text);
  /** A long file is scanned again only when it is submitted, and not on each key press. */
  const [scanned, setScanned] = useState(text);
  const [problem, setProblem] = useState(earlierEdits === undefined ? initial.problem : null);
  const { sql, unclearDashes } = useMemo(() => scanSql(scanned, 'standard'), [scanned]);
  const summary = useMemo(() => summarizeScript(sql, !!fileName), [sql, fileName]);
  const submitButton = useRef<HTMLButtonElement>(null);
  const id = useId();

  const edit = (edited: string): void => {
    setText(edited);
    keepEdits(edited === initial.text ? null : edited);
    setProblem(null);
    if (edited.length <= MAX_MARKED_LENGTH) setScanned(edited);
  };
  const replace = (replacement: string): void => {
    edit(replacement);
    setScanned(replacement);
    submitButton.current?.focus();
  };
  const answer = (meaning: DashAnswer): void =>
    replace(scanSql(text, 'standard', undefined, meaning).preview());
  const submit = async (): Promise<void> => {
    if (text === scanned && unclearDashes.length > 0)
      return setProblem('Choose first what the dash means.');
    const found = await check(text).catch(
      (error: unknown) => `The text could not be checked. ${error}`,
    );
    setProblem(found);
    setScanned(text);
    // An import can still be canceled or fail, so a file's edits stay.
    if (found === null && confirm(text) && !fileName) keepEdits(null);
  };
  // The key that opened the preview must not also confirm it.
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey || event.repeat)) return;
    event.preventDefault();
    if (!event.repeat) void submit();
  };

  return (
    <div className={styles['preview']} onKeyDown={onKeyDown}>
      <p id={`${id}-help`}>
        Nothing has run yet. Lines that start with <code translate="no">--</code> are skipped. You
        can edit any line.
      </p>
      {earlierEdits !== undefined && text !== initial.text ? (
        <div className={styles['row']}>
          <p className={styles['notice']}>This script has your earlier edits.</p>
          <Button onClick={() => replace(initial.text)}>Discard edits</Button>
        </div>
      ) : null}
      <ScriptField
        text={text}
        sql={sql}
        describedBy={['problem', 'dash', 'summary', 'help']
          .map((part) => `${id}-${part}`)
          .join(' ')}
        onChange={edit}
      />
      {notices.map((notice) => (
        <p key={notice} className={styles['notice']}>
          {notice}
        </p>
      ))}
      <p id={`${id}-problem`} role="alert" className={styles['problem']}>
        {problem}
      </p>
      <DashQuestion id={`${id}-dash`} dashes={unclearDashes} onAnswer={answer} />
      <div className={styles['row']}>
        <p id={`${id}-summary`} role="status" className={styles['summary']}>
          {text === scanned && !problem && unclearDashes.length === 0 ? summary : null}
        </p>
        <DialogClose asChild>
          <Button shortcut="Esc">Cancel</Button>
        </DialogClose>
        <Button
          ref={submitButton}
          kind="primary"
          shortcut="Ctrl+Enter"
          aria-keyshortcuts="Control+Enter Meta+Enter"
          onClick={() => void submit()}
        >
          {fileName ? 'Import' : 'Run'}
        </Button>
      </div>
    </div>
  );
}

interface DashQuestionProps {
  readonly id: string;
  readonly dashes: readonly string[];
  onAnswer(meaning: DashAnswer): void;
}

/** Neither reading of a dash is safe to assume, so the text does not run without an answer. */
function DashQuestion({ id, dashes: [first, ...more], onAnswer }: DashQuestionProps) {
  if (first === undefined) return null;
  const others =
    more.length > 0 ? ` Your answer also applies to ${formatCount(more.length, 'other')}.` : '';
  return (
    <div role="group" aria-labelledby={id} className={styles['row']}>
      <p id={id} className={styles['notice']}>
        {describeUnclearDash(first) + others}
      </p>
      <Button onClick={() => onAnswer('minus')}>It subtracts</Button>
      <Button onClick={() => onAnswer('comment')}>It starts a comment</Button>
    </div>
  );
}
