import type { EntityDetails, FactTable, InspectorFact } from './fact.ts';
import { FactLabel } from './fact-label.tsx';
import styles from './fact-list.module.css';

/** Shows an entity's state path, its facts as label-value pairs, and its tables. */
export function FactList({
  facts: { statePath, facts, tables },
}: {
  readonly facts: EntityDetails;
}) {
  return (
    <div className={styles['stack']}>
      {statePath ? <ChartPath path={statePath} /> : null}
      <FactDefinitionList facts={facts} />
      {tables.map((table) => (
        <SmallTable key={table.caption} table={table} />
      ))}
    </div>
  );
}

/** Shows the active statechart path, outermost state first. */
function ChartPath({ path }: { readonly path: string }) {
  return (
    <ol className={styles['chart']} aria-label="Current state">
      {path.split(/[.›]/).map((step) => (
        <li key={step}>{step.trim()}</li>
      ))}
    </ol>
  );
}

export function FactDefinitionList({ facts }: { readonly facts: readonly InspectorFact[] }) {
  return (
    <dl className={styles['facts']}>
      {facts.map((fact) => (
        <div key={fact.label}>
          <dt>
            <FactLabel {...fact} />
          </dt>
          <dd>{fact.value}</dd>
        </div>
      ))}
    </dl>
  );
}

function SmallTable({ table: { caption, columns, rows } }: { readonly table: FactTable }) {
  return (
    <table className={styles['table']}>
      <caption>{caption}</caption>
      <thead>
        <tr>
          {columns.map((column) => (
            <th key={column} scope="col">
              {column}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={row.join(' ')}>
            {row.map((cell, index) => (
              <td key={columns[index]}>{cell}</td>
            ))}
          </tr>
        ))}
        {rows.length === 0 ? (
          <tr>
            <td colSpan={columns.length}>none</td>
          </tr>
        ) : null}
      </tbody>
    </table>
  );
}
