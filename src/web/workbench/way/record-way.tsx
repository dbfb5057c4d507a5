import { useState } from 'react';
import { LogRecordReader } from '../../../app/accounts/find-record.ts';
import type { Lsn } from '../../../sim/database/ids.ts';
import { describeDelta } from '../../../sim/database/pages/describe-delta.ts';
import { capitalize } from '../../../text/format.ts';
import { usePage } from '../hooks/page.ts';
import { useTimeSlicedTask } from '../hooks/use-errand.ts';
import { StepList, StepListItem, To } from './way.tsx';

/** What a record changes, and for whom; nothing of one that came with the volume. */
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
              Written by{' '}
              <To kind="transaction" id={record.txn}>
                transaction {record.txn}
              </To>
            </>
          )
        }
      >
        <p>
          {capitalize(describeDelta(record.delta))} on{' '}
          <To kind="page" id={record.page}>
            page {record.page}
          </To>
          , in{' '}
          <To kind="group" id={record.group}>
            PG {record.group}
          </To>
          .
        </p>
      </StepListItem>
    </StepList>
  );
}
