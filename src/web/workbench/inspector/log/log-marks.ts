import { formatCount } from '../../../../text/format.ts';
import type { SegmentLogWindow } from './copy-log.ts';

/** Words above or below the ruler, at a place in hundredths of its width. */
interface RulerLabel {
  readonly at: number;
  readonly row: 'above' | 'below';
  readonly of: 'complete' | 'safe' | 'annulled' | 'first' | 'title';
  readonly text: string;
  /** Whether they end where they point, or begin there. */
  readonly anchor: 'start' | 'end';
}

/** Where everything on the ruler stands, in hundredths of its width. */
export interface LogMarks {
  readonly ticks: readonly number[];
  readonly breaks: readonly number[];
  readonly labels: readonly RulerLabel[];
}

/** What comes next has a place, too, and what is said of numbers that will not. */
const NEXT = 1;
const ANNULLED = 4;
const MIN_SLOTS = 14;
/** A letter on the narrowest panel. */
const LETTER = 2.9;

const POINT_LABELS = { complete: 'SCL', safe: 'durable to' } as const;

/** From where to where words reach. */
function reach({ at, text, anchor }: RulerLabel): readonly [from: number, to: number] {
  const width = text.length * LETTER;
  const from = anchor === 'end' ? at - width : at;
  return [from, from + width];
}

const isApart = (a: RulerLabel, b: RulerLabel): boolean => {
  const [[from, to], [start, end]] = [reach(a), reach(b)];
  return a.row !== b.row || to + LETTER < start || end + LETTER < from;
};

/** `title`: whose log it is, where that is not plain. */
export function logMarks(
  { ticks, breaks, complete, safe }: SegmentLogWindow,
  title = '',
): LogMarks {
  const endsAnnulled = breaks.some(({ after, annuls }) => annuls && after === ticks.length - 1);
  const ahead = endsAnnulled ? ANNULLED : NEXT;
  const places = Math.max(MIN_SLOTS, ticks.length + breaks.length + ahead);
  const step = 100 / places;
  const placeOf = (index: number): number =>
    (index + breaks.filter(({ after }) => after < index).length + 0.5) * step;
  const gaps = breaks.map(({ after }) => placeOf(after) + step);
  const makeLabel = (of: RulerLabel['of'], at: number, text: string): RulerLabel => {
    const row = of === 'complete' || of === 'title' ? 'above' : 'below';
    return { of, row, at, text, anchor: at > text.length * LETTER ? 'end' : 'start' };
  };
  const point = (of: 'complete' | 'safe', index: number): readonly RulerLabel[] => {
    const tick = ticks[index];
    return tick ? [makeLabel(of, placeOf(index), `${POINT_LABELS[of]} ${tick.lsn}`)] : [];
  };
  const candidates = [
    ...point('complete', complete),
    ...point('safe', safe),
    ...breaks.flatMap(({ annuls, after }): readonly RulerLabel[] => {
      const at = placeOf(after) + step / 2;
      return annuls
        ? [{ of: 'annulled', row: 'below', at, text: 'truncated', anchor: 'start' }]
        : [];
    }),
    ...(title === '' ? [] : [makeLabel('title', 0, title)]),
    ...ticks.slice(0, 1).map(({ lsn }) => makeLabel('first', 0, String(lsn))),
  ];
  const labels = candidates.filter((each, index) =>
    candidates.slice(0, index).every((other) => isApart(each, other)),
  );
  return { ticks: ticks.map((_, index) => placeOf(index)), breaks: gaps, labels };
}

/** The same for whoever cannot see it. */
export function logSentence({ ticks, breaks, complete, safe }: SegmentLogWindow): string {
  const ahead = ticks.filter(({ status }) => status === 'ahead').length;
  const isLate = ticks.some(({ status }) => status === 'missing');
  return [
    complete < 0 ? 'no records yet' : `SCL ${ticks[complete]?.lsn}`,
    safe < 0 ? '' : `durable to ${ticks[safe]?.lsn}`,
    ahead > 0 ? `${formatCount(ahead, 'record')} after a gap` : '',
    isLate ? 'later records missing' : '',
    ...breaks.map(({ annuls }) => (annuls ? `LSNs ${annuls.first}–${annuls.last} truncated` : '')),
  ]
    .filter(Boolean)
    .join(', ');
}
