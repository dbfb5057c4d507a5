import type { CommitHistories } from '../../../../analysis/compare/commit-pairs.ts';
import type { ComparedTransaction } from '../../../../analysis/compare/comparison-moment.ts';
import { PAPER_LOAD_DEMO } from '../../../../scenario/compare/paper-load.ts';
import { usePage, useRunSummary } from '../../../kit/hooks/page.ts';
import { CollapsibleSection } from '../frame/panel.tsx';
import { CompareStatsTable, LatencySinceFaultNote } from './compare-stats.tsx';
import { AuroraOnlyNote, AuroraOnlySettingsNote, CompareFaultButtons } from './faults.tsx';
import { PublishedResults } from './published-results.tsx';

interface TransactionSelectProps {
  getCommits(): CommitHistories;
  /** The transaction to keep showing, or null to follow the latest. */
  readonly pinnedTxn: number | null;
  pinTransaction(txn: number | null): void;
}

interface ComparePanelProps extends TransactionSelectProps {
  getTransaction(): ComparedTransaction | null;
}

/**
 * The side panel of the compare view: statistics for both systems, fault buttons and the published
 * results. It belongs in a `ViewPanel`, so that it reads no commits while it is folded.
 */
export function ComparePanel(props: ComparePanelProps) {
  const { getTransaction, getCommits } = props;
  const { player } = usePage();
  useRunSummary((summary) => summary);
  return (
    <>
      <AuroraOnlyNote />
      <CompareStatsTable getCommits={getCommits} transaction={getTransaction()}>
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
    </>
  );
}

const MAX_LISTED_TRANSACTIONS = 20;

function TransactionSelect({ getCommits, pinnedTxn, pinTransaction }: TransactionSelectProps) {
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
      onChange={({ target: { value } }) => pinTransaction(value === '' ? null : Number(value))}
    >
      <option value="">Latest</option>
      {[...listed].map((txn) => (
        <option key={txn} value={txn}>{`Transaction ${txn}`}</option>
      ))}
    </select>
  );
}
