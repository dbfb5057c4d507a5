import { noViolationsText } from '../../../app/selectors/verdict.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { useRunSummary } from '../../kit/hooks/page.ts';
import { FactList } from './facts/fact-list.tsx';
import { volumeDetailFacts } from './facts/volume-facts.ts';
import styles from './inspector.module.css';

/** Shows the volume's LSNs and epochs, and whether the invariants hold. */
export function VolumeDetails({ view }: { readonly view: ClusterView }) {
  const verdict = useRunSummary((summary) => summary.checker);
  const { invariantCount, violations } = verdict;
  return (
    <div className={styles['expanded']}>
      <FactList facts={volumeDetailFacts(view)} />
      {invariantCount > 0 ? (
        <p>
          {violations.length === 0
            ? noViolationsText(verdict)
            : `${violations.length} of ${invariantCount} invariants violated`}
        </p>
      ) : null}
    </div>
  );
}
