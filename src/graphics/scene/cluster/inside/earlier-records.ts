/** Accounts for the records on a node's disk that are older than the columns in view. */
import type { NodeInterior } from '../../../../analysis/cluster/interior-model.ts';
import type { NodeModel, RecordMark } from '../../../../analysis/cluster/model.ts';
import { formatCount } from '../../../../text/format.ts';
import type { Point } from '../../drawing/display-list.ts';
import { rect } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import { type Labels, SMALL_FONT } from './parts.ts';

const STORED: readonly RecordMark[] = ['earlier', 'pending', 'durable', 'beyond gap', 'annulled'];

/** `xs` has the x coordinate of each column, or null for one that is out of view. */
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
  pen: Pen,
  labels: Labels,
  node: NodeInterior,
  row: NodeModel,
  xs: readonly (number | null)[],
  places: { readonly onLog: Point; readonly besideLog: Point },
): void {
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
