import type { RedoRecordHistory } from '../../../../analysis/log/log-history.ts';
import { describeRecordOnSegment } from '../../../../graphics/scene/log/rows.ts';
import { formatCount } from '../../../../text/format.ts';
import { useAppState, useClusterView } from '../../../kit/hooks/page.ts';
import { describeConsistencyPoints } from '../../inspector/facts/volume-facts.ts';
import { DataTable } from '../frame/data-table.tsx';
import { ProtectionGroupSelect } from '../frame/group-select.tsx';
import styles from '../view.module.css';
import { useLogHistory } from './use-log-history.ts';

const MAX_ROWS = 200;

function durabilityText({ annulled, volumeDurableUs, durableUs }: RedoRecordHistory): string {
  if (annulled) return 'annulled';
  if (volumeDurableUs !== null) return 'yes';
  return durableUs === null ? 'no' : 'waiting for earlier records';
}

/** The table version of the log view, with one row per redo record, newest first. */
export function LogTable() {
  const view = useClusterView();
  const group = useAppState((state) => state.focusGroup);
  const getLog = useLogHistory();
  if (!view) return null;
  const isShown = (id: number): boolean => group === 'all' || id === group;
  const segments = view.groups.flatMap((each) => (isShown(each.id) ? each.segments : []));
  const entries = getLog()
    .entries.filter((entry) => isShown(entry.group))
    .slice(-MAX_ROWS)
    .reverse();
  const scopeText = group === 'all' ? 'all protection groups' : `protection group ${group}`;
  return (
    <>
      <div className={styles['group']}>
        <ProtectionGroupSelect />
      </div>
      <DataTable
        caption={`Latest ${formatCount(entries.length, 'redo record')} of ${scopeText}, newest first (simulated). ${describeConsistencyPoints(view)}`}
        headers={[
          'LSN',
          'PG',
          'Page',
          'Mini-transaction',
          'Transaction',
          'Durable',
          'Writer',
          ...segments.map(
            (each) =>
              `${each.host} (${group === 'all' ? `PG ${each.group}, ` : ''}segment ${each.member})`,
          ),
        ]}
        rows={entries.map((entry) => [
          entry.lsn,
          entry.group,
          entry.page,
          `${entry.mtr}${entry.cpl ? ' (last record)' : ''}`,
          entry.txn === 0 ? 'none' : entry.txn,
          durabilityText(entry),
          entry.sentUs === null ? 'waiting in a batch' : 'sent',
          ...segments.map((segment) => describeRecordOnSegment(view, segment, entry)),
        ])}
      />
    </>
  );
}
