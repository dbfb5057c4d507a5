import type { ChartId } from '../../../analysis/metrics/chart-options.ts';
import type { LsnProgressSample } from '../../../analysis/metrics/lsn-history.ts';
import type { Mark, ValuePoint } from '../chart-kit/marks.ts';
import type { Axis } from '../chart-kit/ticks.ts';
import type { PlotSeriesKind } from './mark-styles.ts';

/** The position in the run that a data point corresponds to. */
type RunPosition = LsnProgressSample['at'];

/** A series of times in microseconds and values in its panel's unit. */
export type PlotMark = Mark & {
  readonly series: PlotSeriesKind;
  /** The text at the right end of the series. */
  readonly label?: string | null;
};

/** A value axis and the marks drawn against it. */
export interface PlotPanel extends Axis {
  readonly unit: string;
  readonly marks: readonly PlotMark[];
  /** Text labels for individual points, most important first. */
  readonly annotations?: readonly {
    readonly at: ValuePoint;
    readonly text: string;
    readonly isFailure?: boolean;
  }[];
}

/** A data point that the user can inspect and seek to. */
export interface PlotPoint {
  readonly timeUs: number;
  /** The point's value on the axis of the first panel. */
  readonly value: number;
  readonly at: RunPosition;
  /** The transaction whose commit this point represents, or null if the point is not a commit. */
  readonly txn: number | null;
  /** Builds the point's description on demand, because only one point's is shown at a time. */
  describe(): string;
}

/** The data and text of one chart, independent of its size and colors. */
export interface Plot {
  readonly id: ChartId;
  readonly name: string;
  /** A sentence that states the chart's main result. */
  readonly summary: string;
  /** Replaces `summary` on the page, whose headline already describes an outage. */
  readonly caption?: string;
  /** The chart's headline number and its label. */
  readonly keyMetric: {
    readonly label: string;
    /** Replaces `label` if the chart is too narrow for it. */
    readonly shortLabel?: string;
    readonly value: string;
  };
  /**
   * A summary of the same metric across other seeds. Present only when those results are overlaid.
   */
  readonly seedSummary?: string;
  /** Text that explains the chart's marks. */
  readonly legend: string;
  /**
   * True if each value stays in effect until the next point. False if the points are independent
   * measurements.
   */
  readonly isStepwise: boolean;
  /** The panels, from top to bottom. */
  readonly panels: readonly PlotPanel[];
  readonly points: readonly PlotPoint[];
}

/** Labels a series that gaps divide into several marks. */
export function labelLastPart(
  label: string | null,
  marks: readonly PlotMark[],
): readonly PlotMark[] {
  const parts = marks.filter(({ points }) => points.length > 0);
  return parts.map((mark) => (mark === parts.at(-1) ? { ...mark, label } : mark));
}
