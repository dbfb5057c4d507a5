import type { LsnProgressSample } from '../../../analysis/history/metrics/lsn-history.ts';

/** A place in the run that a point of a chart stands for. */
type RunPosition = LsnProgressSample['at'];

/** Time in microseconds, and a value in the unit of the panel. */
export type TimeValuePoint = readonly [timeUs: number, value: number];
/** Time in microseconds, and a stretch of values. */
export type TimeIntervalPoint = readonly [timeUs: number, from: number, to: number];

/** What a mark means: how it looks is the painter's affair. */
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

/** One way of drawing values. `label` stands where the mark ends. */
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
      /** A stem stands on the axis, and has a dot on top. */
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
  /** Heavy ends of bars. */
  | {
      readonly kind: 'caps';
      readonly series: PlotSeriesKind;
      readonly label: string | null;
      readonly points: readonly TimeValuePoint[];
    }
  /** Signs at the edge for bars that go on beyond it. */
  | {
      readonly kind: 'cuts';
      readonly series: PlotSeriesKind;
      readonly label: null;
      readonly points: readonly TimeValuePoint[];
    };

/** A value that matters, whatever is measured. */
interface ReferenceLine {
  readonly value: number;
  readonly label: string;
}

/** One value axis and what is drawn against it. */
export interface PlotPanel {
  readonly unit: string;
  readonly domain: readonly [from: number, to: number];
  readonly ticks: readonly number[];
  readonly guides: readonly ReferenceLine[];
  readonly marks: readonly PlotMark[];
  /** Words beside single points, the most telling first. */
  readonly annotations?: readonly { readonly at: TimeValuePoint; readonly text: string }[];
}

/** Something in a chart that can be read out and gone to. */
export interface PlotPoint {
  /** Where it stands. */
  readonly timeUs: number;
  /** What it stands at in the first panel. */
  readonly value: number;
  readonly at: RunPosition;
  /** Whose commit it is; null where it is nobody's. */
  readonly txn: number | null;
  readonly description: string;
}

export interface Plot {
  readonly id: 'answers' | 'latency' | 'fan' | 'frontier' | 'lag' | 'copies' | 'traffic';
  readonly name: string;
  /** What it shows, in words and figures. */
  readonly summary: string;
  /** The one figure that stands for it, and what that is. */
  readonly keyMetric: {
    readonly label: string;
    /** Replaces the label in a chart too narrow for it. */
    readonly shortLabel?: string;
    readonly value: string;
  };
  /** The same of other seeds, where these are shown. */
  readonly seedSummary?: string;
  /** What its marks mean. */
  readonly legend: string;
  /** What was measured holds until the next point; otherwise it belongs to its point alone. */
  readonly isStepwise: boolean;
  /** One above the other. */
  readonly panels: readonly PlotPanel[];
  readonly points: readonly PlotPoint[];
}
