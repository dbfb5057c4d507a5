import { ColumnHeads } from '../../../kit/column-heads.tsx';
import { Term } from '../../../kit/term.tsx';
import type { EntityDetails, FactTable, InspectorFact } from './fact.ts';
import styles from './fact-list.module.css';
import figureStyles from './key-figures.module.css';

export function FactList({ facts = [], tables = [] }: Pick<EntityDetails, 'facts' | 'tables'>) {
  return (
    <div className={styles['stack']}>
      <FactDefinitionList facts={facts.filter((fact) => !!fact)} className={styles['facts']} />
      {tables.map((table) => table && <SmallTable key={table.caption} table={table} />)}
    </div>
  );
}

interface FactDefinitionListProps {
  readonly facts: readonly InspectorFact[];
  readonly className: string | undefined;
}

/** Lists facts as label-value pairs. A label opens its glossary entry if it has one. */
export function FactDefinitionList({ facts, className }: FactDefinitionListProps) {
  if (facts.length === 0) return null;
  return (
    <dl className={className}>
      {facts.map(({ label, term, value }) => (
        <div key={label}>
          <dt>{term ? <Term name={term}>{label}</Term> : label}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

function SmallTable({ table: { caption, columns, rows } }: { readonly table: FactTable }) {
  return (
    <table className={styles['table']}>
      <caption>{caption}</caption>
      <ColumnHeads names={columns} />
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

/** Shows a few key facts in large type. */
export const KeyFigures = ({ facts }: { readonly facts: readonly InspectorFact[] }) => (
  <FactDefinitionList facts={facts} className={figureStyles['figures']} />
);
