import type { Account } from '../../../../../analysis/account/account.ts';
import { timeForWritesUs } from '../../../../../analysis/lab/write-rate.ts';
import { outagesOf } from '../../../../../analysis/metrics/periods.ts';
import { runFiguresOf, summarizeWaits } from '../../../../../analysis/metrics/run-figures.ts';
import type { ViewAction } from '../../../../../app/store/ui-state.ts';
import { formatShortDuration, formatSpan } from '../../../../../text/time.ts';
import { Button } from '../../../../kit/button.tsx';
import { useCommand, usePage, useRunSummary } from '../../../../kit/hooks/page.ts';
import { useSandboxState } from '../../../../kit/hooks/sandbox.ts';
import { useApplyAct } from '../../../hooks/use-run-action.ts';
import { useSuggestedAction } from '../../../hooks/use-suggested-action.ts';
import { FactDefinitionList } from '../../../inspector/facts/fact-list.tsx';
import { ButtonGroup, PanelNote, PanelTitle, ViewPanel } from '../../frame/panel.tsx';
import { PublishCaption } from '../../frame/publish-caption.ts';
import styles from './tracks.module.css';

/** The answer to an action, or a link's summary, already says what happened, and keeps the caption. */
function TracksCaption({ account }: { readonly account: Account }) {
  const isQuiet = useSandboxState(({ screen }) => screen?.isQuiet);
  const suggested = useSuggestedAction();
  const skip = useSkipToMoreCommits();
  const intervene = useApplyAct();
  const write = { label: 'Write one row', run: () => intervene({ op: 'write', count: 1 }) };
  const isStopped = outagesOf(account).some(({ isOpen }) => isOpen);
  const next = account.waitingCounts.length === 0 ? (skip ?? write) : (suggested ?? skip);
  const action = isStopped ? suggested : next;
  return <PublishCaption text={isQuiet ? summarizeWaits(account) : undefined} action={action} />;
}

/** The figures of the whole run. */
export function TracksPanel({ account }: { readonly account: Account | null }) {
  const bill = useCommand('bill');
  return (
    <>
      {account ? <TracksCaption account={account} /> : null}
      <ViewPanel>
        <PanelTitle subtitle={account ? `${formatSpan(account.untilUs)}, simulated` : ''}>
          Whole run
        </PanelTitle>
        <FactDefinitionList
          facts={account ? runFiguresOf(account) : []}
          className={styles['figures']}
        />
        <ButtonGroup name="Cost">
          <Button onClick={() => void bill.run()}>Show cost</Button>
        </ButtonGroup>
        <PanelNote>Times are the client’s, from a write’s first attempt to its answer.</PanelNote>
      </ViewPanel>
    </>
  );
}

/** About as many commits as it takes to see their usual time. */
const ENOUGH_COMMITS = 32;

/** In slow motion, the view would take minutes to fill. Returns null once it has enough commits. */
function useSkipToMoreCommits(): ViewAction | null {
  const { player, director } = usePage();
  const hasFew = useRunSummary(() => player.view().counters.commits < ENOUGH_COMMITS / 2);
  const skipUs = hasFew ? timeForWritesUs(player.run(), ENOUGH_COMMITS) : null;
  if (skipUs === null) return null;
  return {
    label: `Skip ${formatShortDuration(skipUs)} for more commits`,
    run: () => director.seekUntil(Math.ceil(player.shownUs()) + skipUs),
  };
}
