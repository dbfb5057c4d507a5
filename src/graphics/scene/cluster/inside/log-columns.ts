import type { NodeInterior } from '../../../../analysis/cluster/interior-model.ts';
import type { NodeModel, RecordMark } from '../../../../analysis/cluster/model.ts';
import { formatCount } from '../../../../text/format.ts';
import type { Point, Rect } from '../../drawing/display-list.ts';
import { clamp, rect } from '../../drawing/geometry.ts';
import type { InteriorFrame } from './frame.ts';
import { type Labels, SMALL_FONT } from './parts.ts';

const OWN_PITCH_PX = { min: 20, max: 40 };

/** The width of a record that shows its value. */
const WORD_PX = { min: 44, narrow: 64, max: 84 };
/** The distance from the edge of such a record to the center of the next one. */
const CLEARANCE_PX = 10;

export const wordWidth = ({ body }: InteriorFrame): number =>
  body.w < 480 ? WORD_PX.narrow : WORD_PX.max;

/** Returns the width that a record at `x` can take without covering those at `xs`. */
export function widthBetween(xs: readonly (number | null)[], x: number): number {
  const gaps = xs.flatMap((other) => (other === null || other === x ? [] : Math.abs(other - x)));
  return 2 * (Math.min(...gaps) - CLEARANCE_PX);
}

/**
 * Returns the x coordinate of each of `count` columns, or null for one that lies outside `span`.
 * They line up with the other nodes' logs, unless the newest column would then be out of view, or
 * `wordColumn` would be too narrow for a value. It is -1 if no column shows one.
 */
export function placeColumns(
  frame: InteriorFrame,
  count: number,
  span: Pick<Rect, 'x' | 'w'>,
  wordColumn = -1,
): readonly (number | null)[] {
  const { columnXs, isNarrow } = frame;
  const end = span.x + span.w;
  const wordX = columnXs[wordColumn];
  const isCramped = wordX != null && widthBetween(columnXs, wordX) < WORD_PX.min;
  const isAligned = !isNarrow && !isCramped && (columnXs.at(-1) ?? Infinity) <= end;
  const pitch = clamp(Math.floor(span.w / count), OWN_PITCH_PX.min, OWN_PITCH_PX.max);
  const half = wordWidth(frame) / 2;
  const extra = half + CLEARANCE_PX - pitch;
  return Array.from({ length: count }, (_, k) => {
    const shift = extra * (1 + Math.sign(wordColumn - k));
    const x = isAligned ? columnXs[k] : end - (count - 1 - k) * pitch - shift;
    const margin = k === wordColumn ? half - CLEARANCE_PX : 0;
    return x != null && x - margin >= span.x ? x : null;
  });
}

const STORED: readonly RecordMark[] = ['earlier', 'pending', 'durable', 'beyond gap', 'annulled'];

/** Counts the records on disk that are in view, and the older ones. `xs` is from `placeColumns`. */
export function countInView(node: NodeInterior, row: NodeModel, xs: readonly (number | null)[]) {
  return {
    shown: xs.filter((x, k) => x !== null && STORED.includes(row.marks?.[k] ?? 'none')).length,
    earlier: node.earlierCounts[xs.findIndex((x) => x !== null)] ?? node.recordCount,
  };
}

/**
 * A node that gets no new records would seem to lose its old ones as the columns move on. Their
 * number goes on the log if that is empty, or else beside it.
 */
export function drawEarlierRecords(
  labels: Labels,
  node: NodeInterior,
  row: NodeModel,
  xs: readonly (number | null)[],
  places: { readonly onLog: Point; readonly besideLog: Point },
): void {
  const { pen } = labels;
  const { shown, earlier } = countInView(node, row, xs);
  if (earlier === 0 || (shown > 0 && node.state === 'running')) return;
  const { x, y } = shown === 0 ? places.onLog : places.besideLog;
  const wordings = [formatCount(earlier, 'earlier record'), `${earlier} earlier`];
  const chip = { fill: pen.colors.card, stroke: pen.colors.record, width: 1.25 };
  labels.put(wordings, x + 7, y, {
    face: SMALL_FONT,
    fill: pen.colors.text,
    drawBacking: ({ w }) =>
      pen.rect('earlier-records', 'chip', rect(x, y - 8, w + 10, 16), 4, chip),
  });
}
