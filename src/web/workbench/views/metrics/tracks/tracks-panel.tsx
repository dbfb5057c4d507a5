import type { Account } from '../../../../../analysis/account/account.ts';
import { runFiguresOf } from '../../../../../analysis/tracks/run-figures.ts';
import { formatSpan } from '../../../../../text/span.ts';
import { Button } from '../../../../kit/button.tsx';
import { useAppState } from '../../../../kit/hooks/page.ts';
import { useApplyAct } from '../../../hooks/use-run-action.ts';
import { FactDefinitionList } from '../../../inspector/facts/fact-list.tsx';
import { ButtonGroup, PanelNote, PanelTitle, ViewPanel } from '../../frame/panel.tsx';
import { PublishCaption } from '../../frame/publish-caption.ts';
import styles from './tracks.module.css';

export function AllChartsButton() {
  const setChart = useAppState((state) => state.setMetricsChart);
  return (
    <ButtonGroup name="Charts">
      <Button onClick={() => setChart('all')}>All charts</Button>
    </ButtonGroup>
  );
}

/** The figures of the whole run. The caption stays the cluster's, which says what happened. */
export function TracksPanel({ account }: { readonly account: Account | null }) {
  const intervene = useApplyAct();
  const isEmpty = account?.waitingCounts.length === 0;
  const action = { label: 'Write one row', run: () => intervene({ op: 'write', count: 1 }) };
  return (
    <>
      {isEmpty ? <PublishCaption text="No commits yet." action={action} /> : null}
      <ViewPanel>
        <PanelTitle subtitle={account ? `${formatSpan(account.untilUs)}, simulated` : ''}>
          Whole run
        </PanelTitle>
        <FactDefinitionList
          facts={account ? runFiguresOf(account) : []}
          className={styles['figures']}
        />
        <AllChartsButton />
        <PanelNote>
          Times are the client’s, from a write’s first attempt to its answer. “All charts” has
          rates, acks, LSNs, other seeds and the monthly cost.
        </PanelNote>
      </ViewPanel>
    </>
  );
}
