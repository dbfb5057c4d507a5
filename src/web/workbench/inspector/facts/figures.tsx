import type { Fact } from './fact.ts';
import { FactLabel } from './fact-label.tsx';
import styles from './figures.module.css';

/** A few facts in large type. */
export const Figures = ({ facts }: { readonly facts: readonly Fact[] }) =>
  facts.length === 0 ? null : (
    <dl className={styles['figures']}>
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
