import { useState } from 'react';
import type { LogRecord } from '../../../sim/aurora/volume/record.ts';
import { describeDelta } from '../../../sim/database/pages/describe-delta.ts';
import styles from './way.module.css';
import { To } from './way.tsx';

/** More are shown when they are asked for. */
const FIRST = 8;

/** Redo records with what each changes, and on which page. */
export function RecordChanges({ records }: { readonly records: readonly LogRecord[] }) {
  const [showsAll, setShowsAll] = useState(false);
  const shown = showsAll ? records : records.slice(0, FIRST);
  return (
    <>
      <table className={styles['rows']}>
        <tbody>
          {shown.map(({ lsn, page, delta }) => (
            <tr key={lsn}>
              <td>
                <To kind="record" id={lsn}>
                  {lsn}
                </To>
              </td>
              <td>{describeDelta(delta)}</td>
              <td>
                <To kind="page" id={page}>
                  page {page}
                </To>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {shown.length < records.length ? (
        <button type="button" className={styles['to']} onClick={() => setShowsAll(true)}>
          Show {records.length - shown.length} more
        </button>
      ) : null}
    </>
  );
}
