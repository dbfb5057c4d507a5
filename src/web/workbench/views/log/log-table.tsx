import type { RedoRecordHistory } from '../../../../analysis/history/log-history.ts';
import { buildLogColumns } from '../../../../graphics/scene/log/columns.ts';
import { describeLogCell, logTableRows } from '../../../../graphics/scene/log/rows.ts';
import { formatCount } from '../../../../text/format.ts';
import { useApp, useView } from '../../hooks/page.ts';
import { DataTable } from '../frame/data-table.tsx';
import { GroupChoice } from '../frame/group-choice.tsx';
import styles from '../view.module.css';
import { useLog } from './use-log.ts';

const MAX_ROWS = 200;

function durability({ annulled, volumeDurableUs, durableUs }: RedoRecordHistory): string {
  if (annulled) return 'truncated';
  if (volumeDurableUs !== null) return 'yes';
  return durableUs === null ? 'no' : 'waiting for earlier records';
}

/** The log as a table: one row a record, newest first. */
export function LogTable() {
  const view = useView();
  const group = useApp((state) => state.focusGroup);
  const log = useLog();
  if (!view) return null;
  const rows = logTableRows(view, group);
  const entries = buildLogColumns(log().entries, group, view)
    .flatMap((column) => (column.kind === 'record' ? [column.entry] : []))
    .slice(-MAX_ROWS)
    .reverse();
  const of = group === 'all' ? 'all protection groups' : `protection group ${group}`;
  return (
    <>
      <div className={styles['group']}>
        <GroupChoice />
      </div>
      <DataTable
        caption={`Latest ${formatCount(entries.length, 'redo record')} of ${of}, newest first (simulated). The VCL is ${view.volume.vcl} and the VDL is ${view.volume.vdl}.`}
        heads={[
          'LSN',
          'PG',
          'Page',
          'Mini-transaction',
          'Transaction',
          'Durable',
          ...rows.map(({ name, detail }) => `${name} ${detail}`.trim()),
        ]}
        rows={entries.map((entry) => [
          entry.lsn,
          entry.group,
          entry.page,
          `${entry.mtr}${entry.cpl ? ' (last record)' : ''}`,
          entry.txn === 0 ? 'none' : entry.txn,
          durability(entry),
          ...rows.map((row) => describeLogCell(row, entry)),
        ])}
      />
    </>
  );
}
