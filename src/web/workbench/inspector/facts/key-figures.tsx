import type { InspectorFact } from './fact.ts';
import { FactLabel } from './fact-label.tsx';
import styles from './key-figures.module.css';

/** Shows a few key facts in large type. */
export const KeyFigures = ({ facts }: { readonly facts: readonly InspectorFact[] }) =>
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
