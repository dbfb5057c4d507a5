import { MAX_SEEDS } from '../../../../../analysis/experiments/seeds/seed-runs.ts';
import { RANGE_LENGTHS_US } from '../../../../../analysis/metrics/chart-options.ts';
import type { TimeRange } from '../../../../../analysis/metrics/charts/time-range.ts';
import type { CostEstimate } from '../../../../../app/selectors/cost-estimate.ts';
import { diagnosePlayer } from '../../../../../app/selectors/diagnosis.ts';
import type { ViewAction } from '../../../../../app/store/ui-state.ts';
import { formatShortDuration } from '../../../../../graphics/scene/drawing/quantity-text.ts';
import { formatRoundedDollars } from '../../../../../graphics/scene/metrics/bill-text.ts';
import type {
  MetricsChartData,
  MetricsDisplayOptions,
} from '../../../../../graphics/scene/metrics/metrics-picture.ts';
import { formatCount } from '../../../../../text/format.ts';
import { Button } from '../../../../kit/button.tsx';
import { useAppState, usePage, useRunSummary } from '../../../../kit/hooks/page.ts';
import { CommitLatencyNote } from '../../frame/commit-latency-note.tsx';
import { ButtonGroup, PanelNote, PanelTitle, ViewPanel } from '../../frame/panel.tsx';
import { PublishCaption } from '../../frame/publish-caption.ts';
import { useSkipToMoreCommits } from '../use-skip-action.ts';
import styles from './charts-panel.module.css';
import { SeedRunsStatus } from './seed-runs-status.tsx';
import { useSeedRuns } from './use-seed-runs.ts';

interface ChartsPanelProps extends MetricsChartData {
  readonly caption: string;
  readonly estimate: CostEstimate;
  readonly open: MetricsDisplayOptions['expanded'];
  setOpen(open: MetricsDisplayOptions['expanded']): void;
}

/**
 * The side panel of the metrics view. Each chart has a button that shows its key metric and expands
 * the chart. The panel also sets the caption.
 */
export function ChartsPanel(props: ChartsPanelProps) {
  const { caption, plots, series, estimate, open, setOpen } = props;
  const { player } = usePage();
  const isBlocked = useRunSummary(() => diagnosePlayer(player).writes === 'wait');
  const seedsAction = useSeedRunsAction(series.range);
  const skipAction = useSkipToMoreCommits();
  const mainAction = isBlocked ? null : (skipAction ?? seedsAction);
  const isBillOpen = useAppState((state) => state.billOpen);
  const setBill = useAppState((state) => state.setBillOpen);
  const seedsFinding = (plots.find(({ id }) => id === open) ?? plots[0])?.seedSummary;
  const { standard, optimized } = estimate.bill.total;
  return (
    <>
      {/* A summary of earlier commits would contradict the headline of an outage. */}
      {isBlocked ? null : <PublishCaption text={caption} action={mainAction} />}
      <ViewPanel>
        <PanelTitle>
          <TimeRangeSelect />
        </PanelTitle>
        {plots.map(({ id, keyMetric }) => (
          <MetricButton
            key={id}
            label={keyMetric.label}
            value={keyMetric.value}
            isOpen={id === open}
            onOpen={() => setOpen(id)}
          />
        ))}
        <MetricButton
          label="Cost per month"
          value={formatRoundedDollars(Math.min(standard, optimized))}
          isOpen={isBillOpen}
          onOpen={() => setBill(!isBillOpen)}
        />
        <ButtonGroup name="Charts">
          <BackToTracks />
          <Button
            aria-pressed={open === 'all'}
            onClick={() => setOpen(open === 'all' ? 'late-acks' : 'all')}
          >
            All charts
          </Button>
          {mainAction !== seedsAction ? (
            <Button onClick={seedsAction.run}>{seedsAction.label}</Button>
          ) : null}
        </ButtonGroup>
        <PanelNote>{series.periodText}</PanelNote>
        {seedsFinding ? <PanelNote>{seedsFinding}</PanelNote> : null}
        <SeedRunsStatus />
        <CommitLatencyNote />
      </ViewPanel>
    </>
  );
}

export function BackToTracks() {
  const setChart = useAppState((state) => state.setMetricsChart);
  return <Button onClick={() => setChart('tracks')}>Back to the tracks</Button>;
}

/**
 * Returns the action that starts, stops or clears the runs with other seeds, depending on their
 * state.
 */
function useSeedRunsAction(range: TimeRange): ViewAction {
  const { state, start, stop, clear } = useSeedRuns();
  if (state.isRunning) return { label: 'Stop running seeds', run: stop };
  if (state.result) return { label: 'Clear other seeds', run: clear };
  return { label: `Run ${formatCount(MAX_SEEDS, 'seed')}`, run: () => start(range) };
}

interface MetricButtonProps {
  readonly label: string;
  readonly value: string;
  readonly isOpen: boolean;
  onOpen(): void;
}

const MetricButton = ({ label, value, isOpen, onOpen }: MetricButtonProps) => (
  <button type="button" className={styles['metric']} aria-pressed={isOpen} onClick={onOpen}>
    <span>{label}</span> <b>{value}</b>
  </button>
);

/** Selects the time range that the charts show. */
function TimeRangeSelect() {
  const span = useAppState((state) => state.metricsRange);
  const setSpan = useAppState((state) => state.setMetricsRange);
  return (
    <select
      aria-label="Time range"
      value={span}
      onChange={({ target: { value } }) =>
        setSpan(value === 'auto' || value === 'all' ? value : Number(value))
      }
    >
      <option value="auto">Latest commits</option>
      {RANGE_LENGTHS_US.map((each) => (
        <option key={each} value={each}>{`Last ${formatShortDuration(each)}`}</option>
      ))}
      <option value="all">Whole run</option>
    </select>
  );
}
