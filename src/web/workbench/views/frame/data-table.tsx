import { TermText } from '../../kit/term-text.tsx';
import styles from './data-table.module.css';

interface DataTableProps {
  /** Tells it from another on the same page. */
  readonly name?: string;
  /** What the table holds, in a sentence. */
  readonly caption: string;
  readonly headers: readonly string[];
  /** The first cell of each names its row. */
  readonly rows: readonly (readonly (string | number)[])[];
}

/** What a view draws, as a table. */
export function DataTable({ name = 'Data table', caption, headers, rows }: DataTableProps) {
  return (
    <section className={styles['frame']} aria-label={name} tabIndex={0}>
      <table>
        <caption>
          <span>
            <TermText text={caption} />
          </span>
        </caption>
        <thead>
          <tr>
            {headers.map((header) => (
              <th key={header} scope="col">
                {header}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(([name, ...cells]) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              {cells.map((cell, i) => (
                <td key={headers[i + 1]}>{cell}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
