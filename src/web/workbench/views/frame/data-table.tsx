import { ColumnHeads } from '../../../kit/column-heads.tsx';
import { TermText } from '../../../kit/term-text.tsx';
import styles from './data-table.module.css';

interface DataTableProps {
  /** An accessible name that distinguishes this table from others on the page. */
  readonly name?: string;
  /** A sentence that describes the table's contents. */
  readonly caption: string;
  readonly headers: readonly string[];
  /** The first cell of each row is its header. The last cell of a short row fills the rest. */
  readonly rows: readonly (readonly (string | number)[])[];
}

/** A scrollable table with a sticky header, used for the table version of each view. */
export function DataTable({ name = 'Data table', caption, headers, rows }: DataTableProps) {
  return (
    <section className={styles['frame']} aria-label={name} tabIndex={0}>
      <table>
        <caption>
          <span>
            <TermText text={caption} />
          </span>
        </caption>
        <ColumnHeads names={headers} />
        <tbody>
          {rows.map(([name, ...cells]) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              {cells.map((cell, i) => (
                <td
                  key={headers[i + 1]}
                  colSpan={i === cells.length - 1 ? headers.length - cells.length : undefined}
                >
                  {cell}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
