import { clamp } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { Lsn } from '../drawing/view-types.ts';
import { sized } from '../theme/fonts.ts';

/** The log of one copy: earlier to later, a tick for each record. */
export interface LogRuler {
  readonly y: number;
  readonly left: number;
  readonly right: number;
  /** Between two records. */
  readonly step: number;
  /** The record at the left end, by its place in the log. */
  readonly first: number;
  /** So many it has in a row; what is `ahead` lies behind a gap. */
  readonly records: number;
  readonly ahead: number;
  readonly k: number;
}

interface Stretch extends Pick<LogRuler, 'y' | 'left' | 'right' | 'records' | 'ahead' | 'k'> {
  /** The earliest record that has to be seen. */
  readonly since: number;
  /** So many records stand well apart. */
  readonly fits: number;
}

/** Left free for what comes next. */
const NEXT = 2;
/** Ticks that are closer are left out. */
const MIN_TICK_GAP_PX = 5;

/** A ruler that reaches back far enough; it grows in leaps, so that it seldom moves. */
export function logRuler({ since, fits, ...log }: Stretch): LogRuler {
  const end = log.records + log.ahead + NEXT;
  const widthPx = log.right - log.left;
  const first = Math.max(0, Math.min(since - 1, end - fits));
  const leaps = Math.max(0, Math.ceil(4 * Math.log2((end - first) / fits)));
  return { ...log, first, step: widthPx / (fits * 2 ** (leaps / 4)) };
}

/** Where a record is. */
export const recordX = ({ left, first, step }: LogRuler, at: number): number =>
  left + (at - first + 0.5) * step;

/** How large a change stands on its ruler. */
export const barOf = ({ step, k }: LogRuler): { readonly w: number; readonly h: number } => ({
  w: Math.max(5, Math.min(16 * k, step * 0.7)),
  h: Math.max(22, 42 * k),
});

export function drawRuler(pen: Pen, ruler: LogRuler): void {
  const { colors } = pen;
  const { y, left, right, step, first, records, ahead, k } = ruler;
  const every = Math.ceil(MIN_TICK_GAP_PX / step);
  const held: number[] = [];
  const behindGap: number[] = [];
  const free: number[] = [];
  for (let at = first; recordX(ruler, at) < right; at += every) {
    const x = recordX(ruler, at);
    if (at < records) held.push(x, y, x, y - 20 * k);
    else if (at > records && at <= records + ahead) behindGap.push(x, y, x, y - 20 * k);
    else free.push(x, y, x, y - 8 * k);
  }
  pen.lines('held', 'ruler', held, { stroke: colors.muted, width: 1.5 });
  pen.lines('behind-gap', 'ruler', behindGap, { stroke: colors.muted, width: 1.5, dash: [3, 3] });
  pen.lines('free', 'ruler', free, { stroke: colors.lineStrong, width: 1.5 }, 0.5);
  pen.lines('ruler', 'ruler', [left, y, right, y], { stroke: colors.text, width: 1.75 });
  const how = { face: sized('ui', 13, 600), fill: colors.muted, align: 'right' } as const;
  pen.text('log', 'redo log', right - 10, y - barOf(ruler).h - 6, how);
}

/** Changes that matter here, with their numbers as far as there is room. Unused ones are hollow. */
export function drawRecords(
  pen: Pen,
  ruler: LogRuler,
  records: readonly { readonly at: number; readonly lsn: Lsn; readonly isUnused: boolean }[],
): void {
  const { colors } = pen;
  const { y, k, left, right } = ruler;
  const { w, h } = barOf(ruler);
  const size = Math.max(13, Math.round(16 * k));
  const face = sized('mono', size, 600);
  let free = 0;
  for (const { at, lsn, isUnused } of records) {
    const x = recordX(ruler, at);
    pen.for(`record-${lsn}`, 1, () => {
      const box = { x: x - w / 2, y: y - h, w, h };
      const fill = isUnused ? colors.surface : colors.redo;
      pen.rect(isUnused ? 'unused' : 'bar', 'mark', box, 2.5, {
        fill,
        stroke: colors.redoStroke,
        width: 1.5,
      });
      // The first label says what the numbers are.
      const label = free === 0 ? `LSN ${lsn}` : String(lsn);
      const half = pen.measure(label, face.font) / 2;
      const centered = x - half + pen.measure(String(lsn), face.font) / 2;
      const middle = clamp(centered, left + half + 6, right - half - 6);
      if (middle - half < free) return;
      free = middle + half + 8;
      pen.text('lsn', label, middle, y + size * 1.45, {
        face,
        fill: colors.redoText,
        align: 'center',
      });
    });
  }
}
