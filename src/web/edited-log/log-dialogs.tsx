import { type FormEvent, type SyntheticEvent, useId } from 'react';
import { MAX_GROUPS, MAX_RECORDS } from '../../analysis/edited-log/edited-log.ts';
import { EXAMPLES } from '../../analysis/edited-log/examples.ts';
import { findAnswers, isTooLarge, TOO_LARGE } from '../../analysis/edited-log/table.ts';
import type { LogEditor } from '../../app/edited-log/log-editor.ts';
import { FrameButton } from '../frame/frame-button.tsx';
import { Modal } from '../kit/modal.tsx';
import styles from './log.module.css';
import type { Draft } from './table-store.ts';
import type { TableInput } from './use-table-input.ts';

export function TableDialog({ input, draft }: { input: TableInput; draft: Draft }) {
  const [helpId, problemId] = [useId(), useId()];
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    input.take(draft.text);
  };
  const refuseOversize = (event: SyntheticEvent, data: DataTransfer): void => {
    if (!isTooLarge(data.getData('text'))) return;
    event.preventDefault();
    input.refuse(TOO_LARGE);
  };
  return (
    <Modal className={styles['dialog']} title="Type or paste a log" onClose={input.close}>
      <form onSubmit={submit}>
        <p id={helpId}>
          Give each record or each node a row, with <code>x</code> for held and <code>.</code> for
          missing. Or list each node’s records, as in <code>A1: 501-504</code>,{' '}
          <code>A1 lacks 503</code> or <code>A1 SCL 502</code>. Without <code>end</code> or a line
          such as <code>CPLs: 502, 504</code>, every record ends a mini-transaction.{' '}
          {`The limits are ${MAX_RECORDS} records and ${MAX_GROUPS} groups.`}
        </p>
        <textarea
          aria-label="Table"
          aria-describedby={`${problemId} ${helpId}`}
          aria-invalid={draft.problem !== ''}
          rows={11}
          wrap="off"
          autoCapitalize="none"
          autoCorrect="off"
          spellCheck={false}
          value={draft.text}
          onPaste={(event) => refuseOversize(event, event.clipboardData)}
          onDrop={(event) => refuseOversize(event, event.dataTransfer)}
          onChange={({ target }) => input.type(target.value)}
        />
        <p id={problemId} role="alert">
          {draft.problem}
        </p>
        <div className={styles['answers']}>
          {(draft.problem ? findAnswers(draft.text) : []).map(([line, text]) => (
            <FrameButton key={line} onClick={() => input.take(text)}>
              {line}
            </FrameButton>
          ))}
          <FrameButton type="submit" kind="filled">
            Use this log
          </FrameButton>
        </div>
      </form>
    </Modal>
  );
}

export const ExamplesDialog = ({ editor, onClose }: { editor: LogEditor; onClose(): void }) => (
  <Modal className={styles['dialog']} title="Examples" onClose={onClose}>
    <ul>
      {EXAMPLES.map(({ id, title, note, log, silent }) => (
        <li key={id}>
          <button
            type="button"
            onClick={() => {
              editor.replace(log, silent);
              onClose();
            }}
          >
            <b>{title}</b> <span>{note}</span>
          </button>
        </li>
      ))}
    </ul>
  </Modal>
);
