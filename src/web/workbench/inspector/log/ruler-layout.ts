import { formatCount } from '../../../../text/format.ts';
import type { SegmentLogWindow } from './segment-log.ts';

/** A label above or below the ruler. `at` is a percentage of the ruler's width. */
interface RulerLabel {
  readonly at: number;
  readonly row: 'above' | 'below';
  readonly kind: 'complete' | 'durable' | 'annulled' | 'first' | 'title';
  readonly text: string;
  /** Whether the text starts or ends at `at`. */
  readonly anchor: 'start' | 'end';
}

/** The positions of the ruler's ticks, breaks and labels, as percentages of its width. */
export interface LogRulerLayout {
  readonly ticks: readonly number[];
  readonly breaks: readonly number[];
  readonly labels: readonly RulerLabel[];
}

/**
 * The number of empty slots after the last tick: one for the next record, or more to fit the
 * "truncated" label.
 */
const TRAILING_SLOTS = 1;
const ANNULLED_LABEL_SLOTS = 4;
const MIN_SLOTS = 14;
/** The width of one character as a percentage of the ruler, on the narrowest panel. */
const CHAR_WIDTH_PERCENT = 2.9;

const POINT_LABELS = { complete: 'SCL', durable: 'durable to' } as const;

/** Returns a label's estimated left and right edges. */
function labelExtent({ at, text, anchor }: RulerLabel): readonly [from: number, to: number] {
  const width = text.length * CHAR_WIDTH_PERCENT;
  const from = anchor === 'end' ? at - width : at;
  return [from, from + width];
}

const doNotOverlap = (a: RulerLabel, b: RulerLabel): boolean => {
  const [[from, to], [start, end]] = [labelExtent(a), labelExtent(b)];
  return a.row !== b.row || to + CHAR_WIDTH_PERCENT < start || end + CHAR_WIDTH_PERCENT < from;
};

/**
 * Lays out the ruler, dropping any label that would overlap an earlier one. Pass `title` if the
 * ruler needs a label that identifies its segment.
 */
export function layoutLogRuler(
  { ticks, breaks, sclIndex, vdlIndex }: SegmentLogWindow,
  title = '',
): LogRulerLayout {
  const endsAnnulled = breaks.some(({ after, annulled }) => annulled && after === ticks.length - 1);
  const trailing = endsAnnulled ? ANNULLED_LABEL_SLOTS : TRAILING_SLOTS;
  const slots = Math.max(MIN_SLOTS, ticks.length + breaks.length + trailing);
  const step = 100 / slots;
  const percentAt = (index: number): number =>
    (index + breaks.filter(({ after }) => after < index).length + 0.5) * step;
  const gaps = breaks.map(({ after }) => percentAt(after) + step);
  const makeLabel = (kind: RulerLabel['kind'], at: number, text: string): RulerLabel => {
    const row = kind === 'complete' || kind === 'title' ? 'above' : 'below';
    return { kind, row, at, text, anchor: at > text.length * CHAR_WIDTH_PERCENT ? 'end' : 'start' };
  };
  const point = (of: 'complete' | 'durable', index: number): readonly RulerLabel[] => {
    const tick = ticks[index];
    return tick ? [makeLabel(of, percentAt(index), `${POINT_LABELS[of]} ${tick.lsn}`)] : [];
  };
  const candidates = [
    ...point('complete', sclIndex),
    ...point('durable', vdlIndex),
    ...breaks.flatMap(({ annulled, after }): readonly RulerLabel[] => {
      const at = percentAt(after) + step / 2;
      return annulled
        ? [{ kind: 'annulled', row: 'below', at, text: 'truncated', anchor: 'start' }]
        : [];
    }),
    ...(title === '' ? [] : [makeLabel('title', 0, title)]),
    ...ticks.slice(0, 1).map(({ lsn }) => makeLabel('first', 0, String(lsn))),
  ];
  const labels = candidates.filter((each, index) =>
    candidates.slice(0, index).every((other) => doNotOverlap(each, other)),
  );
  return { ticks: ticks.map((_, index) => percentAt(index)), breaks: gaps, labels };
}

/** Describes the segment's log as text for screen readers. */
export function describeSegmentLog({
  ticks,
  breaks,
  sclIndex,
  vdlIndex,
}: SegmentLogWindow): string {
  const ahead = ticks.filter(({ status }) => status === 'ahead').length;
  const hasMissing = ticks.some(({ status }) => status === 'missing');
  return [
    sclIndex < 0 ? 'no records yet' : `SCL ${ticks[sclIndex]?.lsn}`,
    vdlIndex < 0 ? '' : `durable to ${ticks[vdlIndex]?.lsn}`,
    ahead > 0 ? `${formatCount(ahead, 'record')} after a gap` : '',
    hasMissing ? 'later records missing' : '',
    ...breaks.map(({ annulled }) =>
      annulled ? `LSNs ${annulled.first}–${annulled.last} truncated` : '',
    ),
  ]
    .filter(Boolean)
    .join(', ');
}
