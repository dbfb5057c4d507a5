import type { CommitHistories } from '../../../../analysis/compare/commit-pairs.ts';
import type { ComparisonPicture } from '../../../../graphics/scene/compare/picture.ts';
import { killOrRestartZoneAction, toggleSlowAction } from '../../../../scenario/acts/power.ts';
import { PAPER_LOAD_DEMO } from '../../../../scenario/comparison/paper-load.ts';
import { hasManyNodes } from '../../../../status/components/nodes.ts';
import { usePage } from '../../../kit/hooks/page.ts';
import { useApplyAct } from '../../hooks/use-run-action.ts';
import { useSuggestedAction } from '../../hooks/use-suggested-action.ts';
import { CollapsibleSection, ViewPanel } from '../frame/panel.tsx';
import { PublishCaption } from '../frame/publish-caption.ts';
import { CompareStatsTable, LatencySinceFaultNote } from './compare-stats.tsx';
import {
  AuroraOnlyNote,
  AuroraOnlySettingsNote,
  CompareFaultButtons,
  SLOW_DISK_NODE,
} from './faults.tsx';
import { PublishedResults } from './published-results.tsx';

interface TransactionSelectProps {
  getCommits(): CommitHistories;
  /** The transaction to keep showing, or null to follow the latest. */
  readonly pinnedTxn: number | null;
  setPinnedTxn(txn: number | null): void;
}

/**
 * The side panel of the compare view: statistics for both systems, fault buttons and the published
 * results. It also sets the caption.
 */
export function ComparePanel(
  props: TransactionSelectProps & { readonly comparison: ComparisonPicture },
) {
  const { comparison, getCommits } = props;
  const { player } = usePage();
  const suggestedAction = useSuggestedAction();
  const intervene = useApplyAct();
  const { transaction } = comparison.moment;
  const view = player.view();
  // Among many nodes, a zone is the smallest storage fault that both systems can have.
  const [{ act, on }, start, end] = hasManyNodes(view)
    ? [killOrRestartZoneAction(view, 'B'), 'Kill AZ B', 'Restart AZ B']
    : [toggleSlowAction(view, SLOW_DISK_NODE), 'Slow down a disk', 'Restore disk speed'];
  const faultAction = act && { label: on ? end : start, run: () => intervene(act) };
  return (
    <>
      <PublishCaption text={comparison.description} action={suggestedAction ?? faultAction} />
      <ViewPanel>
        <AuroraOnlyNote />
        <CompareStatsTable getCommits={getCommits} transaction={transaction}>
          <TransactionSelect {...props} />
        </CompareStatsTable>
        <CollapsibleSection name="Faults">
          <CompareFaultButtons />
        </CollapsibleSection>
        <CollapsibleSection
          name="Published results"
          defaultOpen={player.run().scenario.id === PAPER_LOAD_DEMO.run.scenario.id}
        >
          <PublishedResults getCommits={getCommits} />
        </CollapsibleSection>
        <LatencySinceFaultNote getCommits={getCommits} />
        <AuroraOnlySettingsNote />
      </ViewPanel>
    </>
  );
}

const MAX_LISTED_TRANSACTIONS = 20;

function TransactionSelect({ getCommits, pinnedTxn, setPinnedTxn }: TransactionSelectProps) {
  const nowUs = usePage().player.shownUs();
  const newest = getCommits()
    .aurora.all.filter(({ returned }) => returned.timeUs <= nowUs)
    .slice(-MAX_LISTED_TRANSACTIONS)
    .map(({ txn }) => txn);
  const listed = new Set([...newest.reverse(), ...(pinnedTxn === null ? [] : [pinnedTxn])]);
  return (
    <select
      aria-label="Transaction shown"
      value={pinnedTxn ?? ''}
      onChange={({ target: { value } }) => setPinnedTxn(value === '' ? null : Number(value))}
    >
      <option value="">Latest</option>
      {[...listed].map((txn) => (
        <option key={txn} value={txn}>{`Transaction ${txn}`}</option>
      ))}
    </select>
  );
}
