import { noViolationsText } from '../../../app/selectors/verdict-text.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { focusedGroup } from '../../../status/cluster/status-group.ts';
import { useAppState, useRunSummary } from '../../kit/hooks/page.ts';
import { FactDefinitionList } from './facts/fact-list.tsx';
import { volumeDetailFacts } from './facts/volume-facts.ts';
import styles from './inspector.module.css';
import { QuorumMeter } from './quorum/quorum-meter.tsx';

/**
 * Shows advanced details of the volume: its LSNs and epochs, the write quorum, and whether the
 * invariants hold.
 */
export function VolumeDetails({ view }: { readonly view: ClusterView }) {
  const focus = useAppState((state) => state.focusGroup);
  const verdict = useRunSummary((summary) => summary.checker);
  const { invariantCount, violations } = verdict;
  const group = focusedGroup(view, focus);
  return (
    <div className={styles['expanded']}>
      <FactDefinitionList facts={volumeDetailFacts(view)} />
      {group ? <QuorumMeter view={view} group={group} /> : null}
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
