import { type PropsWithChildren, useState } from 'react';
import { describeAnnulledLsns } from '../../../analysis/wording/recovery-lsns.ts';
import { noViolationsText } from '../../../app/selectors/verdict.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { useRunSummary } from '../../kit/hooks/page.ts';
import { TermText } from '../../kit/term-text.tsx';
import { useAccountAt } from '../hooks/use-account.ts';
import { FactList, KeyFigures } from './facts/fact-list.tsx';
import { volumeDetailFacts, volumeSummaryFacts } from './facts/volume-facts.ts';
import styles from './inspector.module.css';

/** Summarizes the cluster volume. Shown while nothing is selected. */
export function VolumeSummary({
  view,
  children,
}: PropsWithChildren<{ readonly view: ClusterView }>) {
  const [open, setOpen] = useState(false);
  const at = useAccountAt(view.timeUs);
  const annulled = describeAnnulledLsns(view);
  return (
    <div className={styles['inspector']}>
      <h2 className={styles['name']}>Cluster volume</h2>
      <KeyFigures facts={volumeSummaryFacts(view, at)} />
      {annulled && (
        <p className={styles['description']}>
          <TermText text={annulled} />
        </p>
      )}
      {children}
      <details
        className={styles['more']}
        onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
      >
        <summary>More</summary>
        {open ? <VolumeDetails view={view} /> : null}
      </details>
    </div>
  );
}

function VolumeDetails({ view }: { readonly view: ClusterView }) {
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
