import { useStore } from 'zustand';
import type { EditedLog } from '../../analysis/edited-log/edited-log.ts';
import type { LogEditor } from '../../app/edited-log/log-editor.ts';
import { LinkButton } from '../kit/link-button.tsx';
import styles from './log.module.css';
import { readingOf, tableStore } from './table-store.ts';

/** Says how the user's table was read, until they change the log. */
export function TableSummary({
  editor,
  log,
}: {
  readonly editor: LogEditor;
  readonly log: EditedLog;
}) {
  const reading = readingOf(useStore(tableStore), log);
  if (!reading) return null;
  const { summary, swapped } = reading;
  return (
    <p id="table-summary" className={styles['note']}>
      {summary}{' '}
      {swapped ? (
        <LinkButton onClick={() => editor.edit(swapped)}>Swap the marks</LinkButton>
      ) : null}
    </p>
  );
}
