import { useState } from 'react';
import { describeRecord } from '../../../analysis/requests/row/describe-record.ts';
import type { LogRecord } from '../../../sim/aurora/volume/record.ts';
import styles from './step-list.module.css';
import { EntityLink } from './step-list.tsx';

/** The number of rows shown until the user clicks "Show more". */
const INITIAL_ROW_COUNT = 8;

/** Lists redo records with the change that each makes and the page it applies to. */
export function RedoRecordTable({ records }: { readonly records: readonly LogRecord[] }) {
  const [showsAll, setShowsAll] = useState(false);
  const visible = showsAll ? records : records.slice(0, INITIAL_ROW_COUNT);
  return (
    <>
      <table className={styles['rows']}>
        <tbody>
          {visible.map(({ lsn, page, delta }) => (
            <tr key={lsn}>
              <td>
                <EntityLink kind="record" id={lsn} />
              </td>
              <td>{describeRecord(delta)}</td>
              <td>
                <EntityLink kind="page" id={page} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {visible.length < records.length ? (
        <button type="button" className={styles['link']} onClick={() => setShowsAll(true)}>
          Show {records.length - visible.length} more
        </button>
      ) : null}
    </>
  );
}
