import type { ImportProgress } from '../../../app/store/file-import.ts';
import { Button } from '../../kit/button.tsx';
import { Dialog, DialogClose } from '../../kit/dialog.tsx';
import { useAppState } from '../../kit/hooks/page.ts';
import { focusOnMount } from '../../kit/mount-refs.ts';
import { ExperimentProgress } from '../../kit/progress.tsx';
import styles from './import-dialog.module.css';
import { ImportReportView } from './import-report.tsx';

/**
 * Shows the progress of the running import, or else the report of the active session's import.
 * Closing the dialog cancels a running import.
 */
export function ImportDialog() {
  const progress = useAppState((state) => state.importProgress);
  const report = useAppState(
    ({ sessions, activeSession }) => sessions.find(({ id }) => id === activeSession)?.importReport,
  );
  return (
    <Dialog title={progress ? 'Importing' : 'Import report'} returnFocusId="show-import-report">
      {progress ? <Progress {...progress} /> : report && <ImportReportView report={report} />}
    </Dialog>
  );
}

function Progress({ fileName, completedRows, totalRows }: ImportProgress) {
  const state = { completedCount: completedRows, totalCount: totalRows ?? 0, remainingMs: null };
  const phase = totalRows === null ? 'Reading the file' : 'Adding the tables to the run';
  return (
    <div
      className={styles['progress']}
      role="group"
      aria-label={fileName}
      tabIndex={-1}
      // Otherwise the dialog would focus “Close”, and a stray Enter would cancel the import.
      ref={focusOnMount}
    >
      <p translate="no">{fileName}</p>
      {completedRows < state.totalCount ? (
        <ExperimentProgress unit="row" verb="Importing" state={state} />
      ) : (
        <>
          <progress aria-label={phase} />
          <span>{phase}</span>
        </>
      )}
      <DialogClose asChild>
        <Button>Cancel</Button>
      </DialogClose>
    </div>
  );
}
