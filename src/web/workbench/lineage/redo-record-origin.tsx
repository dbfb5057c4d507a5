import { useState } from 'react';
import { describeRecord } from '../../../analysis/requests/row/describe-record.ts';
import { LogRecordReader } from '../../../app/tracing/find-record.ts';
import type { Lsn } from '../../../sim/database/ids.ts';
import { capitalize } from '../../../text/format.ts';
import { usePage } from '../../kit/hooks/page.ts';
import { useTimeSlicedTask } from '../../kit/hooks/use-sliced-task.ts';
import { EntityLink, StepList, StepListItem } from './step-list.tsx';

/**
 * Shows which transaction wrote a redo record and what the record changes. Renders nothing for a
 * record that predates the run.
 */
export function RedoRecordOrigin({ lsn }: { readonly lsn: Lsn }) {
  const { player } = usePage();
  const [reader] = useState(() => new LogRecordReader(player, lsn));
  const record = useTimeSlicedTask(reader);
  if (!record) return null;
  return (
    <StepList label={`Origin of redo record ${lsn}`}>
      <StepListItem
        title={
          record.txn === 0 ? (
            'Written by the database engine, outside any transaction'
          ) : (
            <>
              Written by <EntityLink kind="transaction" id={record.txn} />
            </>
          )
        }
      >
        <p>
          {capitalize(describeRecord(record.delta))} on <EntityLink kind="page" id={record.page} />,
          in <EntityLink kind="group" id={record.group} />.
        </p>
      </StepListItem>
    </StepList>
  );
}
