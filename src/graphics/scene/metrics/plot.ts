import type { LsnProgressSample } from '../../../analysis/history/metrics/lsn-history.ts';

/** The position in the run that a data point corresponds to. */
type RunPosition = LsnProgressSample['at'];

/** A time in microseconds and a value in the panel's unit. */
export type TimeValuePoint = readonly [timeUs: number, value: number];
/** A time in microseconds and a range of values. */
export type TimeIntervalPoint = readonly [timeUs: number, from: number, to: number];

/**
 * The quantity that a mark represents. `mark-styles.ts` maps each kind to a color and a line style.
 */
export type PlotSeriesKind =
  | 'commit'
  | 'waiting'
  | 'late answer'
  | 'stall'
  | 'median'
  | 'high'
  | 'highest'
  | 'counted'
  | 'seal'
  | 'late'
  | 'allocated'
  | 'in flight'
  | 'complete'
  | 'durable'
  | 'read point'
  | 'replica'
  | 'other replica'
  | 'copies'
  | 'short of copies'
  | 'redo'
  | 'ack'
  | 'stream'
  | 'seeds'
  | 'seeds median';

/**
 * A data series and the shape that it is drawn with. `label` is shown at the right end of the
 * series.
 */
export type PlotMark =
  | {
      readonly kind: 'line';
      readonly series: PlotSeriesKind;
      readonly label: string | null;
      readonly points: readonly TimeValuePoint[];
      readonly stepped: boolean;
    }
  | {
      readonly kind: 'area';
      readonly series: PlotSeriesKind;
      readonly label: string | null;
      readonly points: readonly TimeIntervalPoint[];
      readonly stepped: boolean;
    }
  | {
      /** A stem is a vertical line from the axis with a dot on top. */
      readonly kind: 'dots' | 'rings' | 'stems';
      readonly series: PlotSeriesKind;
      readonly label: null;
      readonly points: readonly TimeValuePoint[];
    }
  | {
      readonly kind: 'bars';
      readonly series: PlotSeriesKind;
      readonly label: string | null;
      readonly points: readonly TimeIntervalPoint[];
    }
  /** Thick horizontal lines drawn across bars. */
  | {
      readonly kind: 'caps';
      readonly series: PlotSeriesKind;
      readonly label: string | null;
      readonly points: readonly TimeValuePoint[];
    }
  /** Arrowheads at the top edge that mark bars too tall for the axis. */
  | {
      readonly kind: 'cuts';
      readonly series: PlotSeriesKind;
      readonly label: null;
      readonly points: readonly TimeValuePoint[];
    };

/** A horizontal line at a fixed value, such as the write quorum size. */
interface ReferenceLine {
  readonly value: number;
  readonly label: string;
}

/** A value axis and the marks drawn against it. */
export interface PlotPanel {
  readonly unit: string;
  readonly domain: readonly [from: number, to: number];
  readonly ticks: readonly number[];
  readonly guides: readonly ReferenceLine[];
  readonly marks: readonly PlotMark[];
  /** Text labels for individual points, most important first. */
  readonly annotations?: readonly { readonly at: TimeValuePoint; readonly text: string }[];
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
  readonly id: 'answers' | 'latency' | 'fan' | 'frontier' | 'lag' | 'copies' | 'traffic';
  readonly name: string;
  /** A sentence that states the chart's main result. */
  readonly summary: string;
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
