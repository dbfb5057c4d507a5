import type { RedoRecordHistory } from '../../../../analysis/log/log-history.ts';
import type { LogCopies } from '../../../../analysis/log/model.ts';
import {
  describeCell,
  describeLog,
  describeStretch,
  formatLsns,
} from '../../../../graphics/scene/log/log-text.ts';
import { formatCount } from '../../../../text/format.ts';
import { useClusterView } from '../../../kit/hooks/page.ts';
import { describeConsistencyPoints } from '../../inspector/facts/volume-facts.ts';
import { DataTable } from '../frame/data-table.tsx';
import { ProtectionGroupSelect } from '../frame/group-select.tsx';
import styles from '../view.module.css';
import { useLogCopies } from './use-log-copies.ts';

const MAX_ROWS = 200;

function durabilityText({ annulled, lsn, hasQuorum }: RedoRecordHistory, durableLsn: number) {
  if (annulled) return 'annulled';
  if (lsn <= durableLsn) return 'yes';
  return hasQuorum ? 'waiting for earlier records' : 'no';
}

function DifferencesTable({ copies }: { readonly copies: LogCopies }) {
  const { stretches, tracks, actions } = copies;
  const rows = [
    ...stretches.map((stretch) => ({
      lsn: stretch.first,
      cells: [
        formatLsns(stretch),
        describeStretch(stretch),
        ...stretch.cells.map((_, row) => describeCell(stretch, row)),
      ],
    })),
    ...actions.map(({ afterLsn, number, label }) => ({
      lsn: afterLsn,
      cells: [`Action ${number}`, label],
    })),
  ];
  return (
    <DataTable
      name="Where the copies differ"
      caption={describeLog(copies)}
      headers={['LSNs', 'Records', ...tracks.map(({ name }) => name)]}
      rows={rows.sort((a, b) => a.lsn - b.lsn).map(({ cells }) => cells)}
    />
  );
}

/** The table version of the log view: its stretches, and then one row per redo record, newest first. */
export function LogTable() {
  const getCopies = useLogCopies();
  if (!useClusterView()) return null;
  const copies = getCopies(MAX_ROWS);
  const { view, group } = copies;
  const isShown = (id: number): boolean => group === 'all' || id === group;
  const segments = view.groups.flatMap((each) => (isShown(each.id) ? each.segments : []));
  const entries = copies.entries
    .filter((entry) => isShown(entry.group))
    .slice(-MAX_ROWS)
    .reverse();
  const scopeText = group === 'all' ? 'all groups' : `group ${group}`;
  return (
    <>
      <div className={styles['group']}>
        <ProtectionGroupSelect />
      </div>
      <DifferencesTable copies={copies} />
      <DataTable
        caption={`Latest ${formatCount(entries.length, 'redo record')} of ${scopeText}, newest first (simulated). ${describeConsistencyPoints(view)}`}
        headers={[
          'LSN',
          'Group',
          'Page',
          'Mini-transaction',
          'Transaction',
          'Durable',
          'Writer',
          ...segments.map(
            (each) =>
              `${each.host} (${group === 'all' ? `group ${each.group}, ` : ''}copy ${each.member})`,
          ),
        ]}
        rows={entries.map((entry) => [
          entry.lsn,
          entry.group,
          entry.page,
          `${entry.mtr}${entry.cpl ? ' (last record)' : ''}`,
          entry.txn === 0 ? 'none' : entry.txn,
          durabilityText(entry, copies.durableLsn),
          entry.isSent ? 'sent' : 'waiting in a batch',
          ...segments.map((segment) => copies.cells.describe(segment, entry)),
        ])}
      />
    </>
  );
}
