import type { ResultTable } from '../../../../app/store/app-store.ts';
import { ColumnHeads } from '../../../kit/column-heads.tsx';
import styles from './result-rows.module.css';

export const ResultRows = ({ table: { columns, rows } }: { readonly table: ResultTable }) => (
  <div className={styles['result']}>
    <table translate="no">
      <ColumnHeads names={columns} />
      <tbody>
        {rows.map((row, rowIndex) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: results are immutable, and rows need not be unique.
          <tr key={rowIndex}>
            {row.map((cell, index) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: results are immutable, and cells need not be unique.
              <td key={index} dir="auto" data-null={cell === null || undefined}>
                {cell === null ? 'NULL' : String(cell)}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  </div>
);
