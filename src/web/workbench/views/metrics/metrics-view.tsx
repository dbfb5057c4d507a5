import { type KeyboardEvent, useMemo, useState } from 'react';
import { clamp } from '../../../../graphics/scene/drawing/geometry.ts';
import { describeCostComparison } from '../../../../graphics/scene/metrics/bill-words.ts';
import { type ChartReadout, pointIndexAtTime } from '../../../../graphics/scene/metrics/chart.ts';
import {
  type ChartHitTarget,
  describeReadout,
  type MetricsDisplayOptions,
  renderChartGrid,
  renderMetricsPicture,
} from '../../../../graphics/scene/metrics/metrics-picture.ts';
import type { Plot } from '../../../../graphics/scene/metrics/plot.ts';
import { buildMetricsPlots } from '../../../../graphics/scene/metrics/plots.ts';
import type { TimeRangeLength } from '../../../../graphics/scene/metrics/range.ts';
import { overlaySeedBands } from '../../../../graphics/scene/metrics/seeds.ts';
import { comparePositions, endOfInstant } from '../../../../sim/engine/time.ts';
import { useApp, usePage } from '../../hooks/page.ts';
import { useIntervene } from '../../hooks/use-perform.ts';
import { PublishCaption } from '../frame/says.ts';
import { ViewPicture } from '../frame/view-picture.tsx';
import { BillBar } from './bill-bar.tsx';
import { MetricsPanel } from './metrics-telling.tsx';
import { useBill } from './use-bill.ts';
import { useMetrics } from './use-metrics.ts';
import { useSeeds } from './use-seeds.ts';

const HINT = 'Arrow keys move between points; Enter jumps to that time.';

/** Charts on one axis of time, one of them large. */
export function MetricsView() {
  const [span, setSpan] = useState<TimeRangeLength>('auto');
  const [expanded, setOpen] = useState<MetricsDisplayOptions['expanded']>('answers');
  const isBillOpen = useApp((state) => state.billOpen);
  const selected = useApp(({ hover, selection }) => {
    const meant = [hover, selection].find((entity) => entity?.kind === 'transaction');
    return meant ? Number(meant.id) : null;
  });
  const { isEmpty, retainedFromUs, ...charted } = useCharted(span);
  const estimate = useBill();
  const { plots, nowUs } = charted;
  const plot = plots.find(({ id }) => id === expanded) ?? plots[0];
  const { reading: readout, setReading, onKey, go } = useReading(plot, nowUs);
  const bill = {
    finding: describeCostComparison(estimate.bill.total),
    origin: `Prices: ${estimate.priceSource}`,
  };
  if (isEmpty)
    return (
      <>
        <Nothing />
        <BillBar estimate={estimate} />
      </>
    );
  return (
    <>
      <ViewPicture
        label={`Metrics: ${expanded === 'all' ? 'all charts' : plot?.name}`}
        hint={`${plot?.legend} ${HINT}`}
        reading={readout && describeReadout(readout)}
        onKey={onKey}
        onPoint={(hitTarget) => setReading((hitTarget as ChartHitTarget | null)?.readout ?? null)}
        onPress={(hitTarget) => {
          const pressed = hitTarget as ChartHitTarget;
          if (pressed.readout) go(pressed.readout);
          else setOpen(pressed.plotId);
          return true;
        }}
        draw={(viewport) =>
          renderMetricsPicture({ ...charted, bill }, { expanded, readout, selected }, viewport)
        }
        print={(viewport) => renderChartGrid({ ...charted, bill }, viewport)}
      />
      {isBillOpen ? <BillBar estimate={estimate} /> : null}
      <MetricsPanel
        {...{ ...charted, estimate, retainedFromUs, span, setSpan, open: expanded, setOpen }}
        caption={`${plot?.summary}.`}
      />
    </>
  );
}

function Nothing() {
  const intervene = useIntervene();
  const action = { label: 'Write one row', run: () => intervene({ op: 'write', count: 1 }) };
  return <PublishCaption text="No commits yet." action={action} />;
}

/** All charts of a stretch of time, with what other seeds did. */
function useCharted(span: TimeRangeLength) {
  const { count, metrics, range, present } = useMetrics(span);
  const { nowUs } = present;
  const { fromUs, toUs } = range;
  // biome-ignore lint/correctness/useExhaustiveDependencies: what was measured changes with these alone.
  const basePlots = useMemo(
    () => buildMetricsPlots(metrics, range, present),
    [metrics, fromUs, toUs, nowUs, count],
  );
  const { shown: seeds } = useSeeds();
  const plots = useMemo(
    () => (seeds ? overlaySeedBands(basePlots, seeds) : basePlots),
    [basePlots, seeds],
  );
  const isEmpty = metrics.commits.length === 0 && present.pendingCommits.length === 0;
  return { plots, range, nowUs, isEmpty, retainedFromUs: metrics.fromUs };
}

const STEPS: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowRight: 1,
  ArrowDown: -1,
  ArrowUp: 1,
  PageUp: -10,
  PageDown: 10,
  Home: Number.NEGATIVE_INFINITY,
  End: Number.POSITIVE_INFINITY,
  Enter: 0,
};

/** What is read in the large chart, and the way to its moment. */
function useReading(plot: Plot | undefined, nowUs: number) {
  const { player, store } = usePage();
  const [reading, setReading] = useState<ChartReadout | null>(null);
  const go = ({ point: { at, txn, timeUs: pointUs }, timeUs }: ChartReadout): void => {
    player.pause();
    player.seek(timeUs > pointUs ? endOfInstant(timeUs) : at);
    if (txn !== null) store.getState().select({ kind: 'transaction', id: String(txn) });
  };
  const onKey = ({ key, ctrlKey, metaKey, altKey, shiftKey }: KeyboardEvent): boolean => {
    if (key === 'Escape') setReading(null);
    const step = ctrlKey || metaKey || altKey || shiftKey ? undefined : STEPS[key];
    const next = plot && step !== undefined ? readingAfter(plot, reading, step, nowUs) : null;
    if (!next) return false;
    setReading(next);
    if (key === 'Enter') go(next);
    return true;
  };
  return { reading, setReading, onKey, go };
}

/** So many points on from what is read; what is read first is what stands at the present moment. */
function readingAfter(
  plot: Plot,
  from: ChartReadout | null,
  step: number,
  nowUs: number,
): ChartReadout | null {
  const { id, points } = plot;
  const read = from?.plotId === id ? from.point : null;
  // Charts are made anew as time goes on: a point is known by what it stands for.
  const here = points.findIndex(
    ({ at, txn }) => read && comparePositions(at, read.at) === 0 && txn === read.txn,
  );
  const isFirst = here < 0 && Number.isFinite(step);
  const point =
    points[isFirst ? pointIndexAtTime(plot, nowUs) : clamp(here + step, 0, points.length - 1)];
  return point ? { plotId: id, point, timeUs: point.timeUs } : null;
}
