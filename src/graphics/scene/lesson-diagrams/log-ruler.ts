import { scaleLinear } from 'd3-scale';
import { clamp } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { Lsn } from '../drawing/view-types.ts';
import { createCanvasFont } from '../theme/fonts.ts';

/** The layout of one segment's log, drawn from left to right with a tick for each record. */
export interface LogRuler {
  readonly y: number;
  readonly left: number;
  readonly right: number;
  /** The distance between two records, in pixels. */
  readonly step: number;
  /** The log index of the record at the left end. */
  readonly first: number;
  /**
   * The number of contiguous records that the segment holds. `afterGap` is the number that it holds
   * beyond a gap.
   */
  readonly records: number;
  readonly afterGap: number;
  readonly scale: number;
  /** Returns the x coordinate of the record at log index `at`. */
  recordX(at: number): number;
}

interface LogRulerOptions
  extends Pick<LogRuler, 'y' | 'left' | 'right' | 'records' | 'afterGap' | 'scale'> {
  /** The log index of the earliest record that must be visible. */
  readonly firstVisible: number;
  /** The number of records that fit without zooming out. */
  readonly capacity: number;
}

/** The number of positions left free for future records. */
const SPARE_SLOTS = 2;
/** If ticks would be closer than this, some are skipped. */
const MIN_TICK_GAP_PX = 5;

/**
 * Lays out a ruler that reaches back to `firstVisible`. It zooms out in discrete steps, so that the
 * ticks rarely move.
 */
export function layoutLessonLogRuler({
  firstVisible,
  capacity,
  ...log
}: LogRulerOptions): LogRuler {
  const end = log.records + log.afterGap + SPARE_SLOTS;
  const first = Math.max(0, Math.min(firstVisible - 1, end - capacity));
  const zoomSteps = Math.max(0, Math.ceil(4 * Math.log2((end - first) / capacity)));
  const slots = capacity * 2 ** (zoomSteps / 4);
  // Each record is centered in its slot.
  const recordX = scaleLinear([first - 0.5, first - 0.5 + slots], [log.left, log.right]);
  return { ...log, first, step: (log.right - log.left) / slots, recordX };
}

/** Returns the size of a highlighted record's bar. */
export const recordBarSize = ({
  step,
  scale,
}: LogRuler): { readonly w: number; readonly h: number } => ({
  w: Math.max(5, Math.min(16 * scale, step * 0.7)),
  h: Math.max(22, 42 * scale),
});

export function drawLogRuler(pen: Pen, ruler: LogRuler, hasTitle: boolean): void {
  const { colors } = pen;
  const { y, left, right, step, first, records, afterGap, scale } = ruler;
  const stride = Math.ceil(MIN_TICK_GAP_PX / step);
  const stored: number[] = [];
  const behindGap: number[] = [];
  const free: number[] = [];
  for (let at = first; ruler.recordX(at) < right; at += stride) {
    const x = ruler.recordX(at);
    if (at < records) stored.push(x, y, x, y - 20 * scale);
    else if (at > records && at <= records + afterGap) behindGap.push(x, y, x, y - 20 * scale);
    else free.push(x, y, x, y - 8 * scale);
  }
  pen.lines('held', 'ruler', stored, { stroke: colors.muted, width: 1.5 });
  pen.lines('behind-gap', 'ruler', behindGap, { stroke: colors.muted, width: 1.5, dash: [3, 3] });
  pen.lines('free', 'ruler', free, { stroke: colors.lineStrong, width: 1.5 }, 0.5);
  pen.lines('ruler', 'ruler', [left, y, right, y], { stroke: colors.text, width: 1.75 });
  if (!hasTitle) return;
  const textStyle = {
    face: createCanvasFont('ui', 13, 600),
    fill: colors.muted,
    align: 'right',
  } as const;
  pen.text('log', 'redo log', right - 10, y - recordBarSize(ruler).h - 6, textStyle);
}

/**
 * Draws the given records as bars, labeled with their LSNs where the labels fit. A record that was
 * not applied to the reconstructed page (`isUnused`) is drawn hollow.
 */
export function drawRulerRecords(
  pen: Pen,
  ruler: LogRuler,
  records: readonly { readonly at: number; readonly lsn: Lsn; readonly isUnused: boolean }[],
): void {
  const { colors } = pen;
  const { y, scale, left, right } = ruler;
  const { w, h } = recordBarSize(ruler);
  const size = Math.max(13, Math.round(16 * scale));
  const face = createCanvasFont('mono', size, 600);
  let nextLabelX = 0;
  for (const { at, lsn, isUnused } of records) {
    const x = ruler.recordX(at);
    pen.withOwner(`record-${lsn}`, 1, () => {
      const box = { x: x - w / 2, y: y - h, w, h };
      const fill = isUnused ? colors.surface : colors.redo;
      pen.rect(isUnused ? 'unused' : 'bar', 'mark', box, 2.5, {
        fill,
        stroke: colors.redoStroke,
        width: 1.5,
      });
      // Only the first label has the "LSN" prefix.
      const label = nextLabelX === 0 ? `LSN ${lsn}` : String(lsn);
      const half = pen.measure(label, face.font) / 2;
      const centered = x - half + pen.measure(String(lsn), face.font) / 2;
      const middle = clamp(centered, left + half + 6, right - half - 6);
      if (middle - half < nextLabelX) return;
      nextLabelX = middle + half + 8;
      pen.text('lsn', label, middle, y + size * 1.45, {
        face,
        fill: colors.redoText,
        align: 'center',
      });
    });
  }
}

/** Draws a read point as a dashed line just before `nextIndex`, the first record above it. */
export function drawReadPoint(pen: Pen, ruler: LogRuler, lsn: Lsn, nextIndex: number): void {
  const { y, left, right, scale } = ruler;
  const x = ruler.recordX(nextIndex - 0.5);
  if (x < left) return;
  const [fill, text] = [pen.colors.text, `read point ${lsn}`];
  const face = createCanvasFont('ui', Math.max(13, Math.round(15 * scale)), 600);
  const top = y - recordBarSize(ruler).h - 4;
  const half = pen.measure(text, face.font) / 2;
  pen.lines('read-point-line', 'mark', [x, top, x, y + 4], {
    stroke: fill,
    width: 1.5,
    dash: [4, 3],
  });
  const middle = clamp(x + half - 6, left + half + 6, right - half - 10);
  pen.text('read-point', text, middle, top - 5, { face, fill, align: 'center' });
}
