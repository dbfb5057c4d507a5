import type { RedoRecordHistory } from '../../../analysis/history/log-history.ts';
import type { SegmentView } from '../../../sim/aurora/view/view.ts';
import { isDownOrPartitioned, segmentStatus } from '../../../status/components/copies.ts';
import { isDownOrDestroyed } from '../../../status/components/machines.ts';
import type { Point, Rect } from '../drawing/display.ts';
import { clamp } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { drawPower } from '../machines/power.ts';
import { faces } from '../theme/fonts.ts';
import {
  drawBar,
  drawGap,
  drawGossiped,
  type RecordBarStyle,
  recordBarStyle,
  tickOf,
} from './bars.ts';
import { edgeOf, type LogPlan, lineY } from './plan.ts';
import { cellStateOf } from './rows.ts';
import type { Ruler } from './rulers.ts';

/** Records in a row that a copy lacks, by where they would stand. */
interface Gap {
  readonly fromX: number;
  toX: number;
  count: number;
}

/** For each column in the picture, whether every copy has answered for it. */
export const everywhereIn = ({ columns, from, to, rulers }: LogPlan): readonly boolean[] =>
  columns.slice(from, to).map(
    (column) =>
      column.kind === 'record' &&
      rulers.every(({ segmentOf }) => {
        const segment = segmentOf(column.entry.group);
        return !segment || cellStateOf(segment, column.entry) === 'acknowledged';
      }),
  );

/** Where the sign of power of a dead copy stands. */
export const powerAt = (plan: LogPlan, row: number): Point => ({
  x: plan.right - 12,
  y: lineY(plan, row) - Math.min(24, plan.rowPx * 0.4),
});

/** One ruler: its name, its records, and where it breaks off. */
export function drawLogRuler(
  pen: Pen,
  plan: LogPlan,
  row: number,
  everywhere: readonly boolean[],
): void {
  const ruler = plan.rulers[row];
  if (!ruler) return;
  const { colors } = pen;
  const { left, right, narrow, rowPx, view } = plan;
  const y = lineY(plan, row);
  const { gaps, endX } = drawRecords(pen, plan, ruler, y, everywhere);
  const isUnavailable =
    ruler.segment !== null && isDownOrPartitioned(segmentStatus(view, ruler.segment));
  const ends = [
    left,
    ...gaps.flatMap(({ fromX, toX }) => [fromX, toX]),
    isUnavailable ? endX : right,
  ];
  pen.lines(
    'line',
    'ruler',
    ends.flatMap((x) => [x, y]),
    { stroke: colors.text, width: 1.5 },
  );
  if (isUnavailable) {
    const dashed = { stroke: colors.failStroke, width: 1.5, dash: [5, 4] };
    pen.lines('gone', 'state', [endX, y, right, y], dashed);
  }
  pen.text('name', ruler.name, narrow ? 8 : 24, y, {
    face: rowPx < 24 ? 'name' : narrow ? 'clientName' : 'plate',
    fill: isUnavailable ? colors.failText : colors.text,
    maxWidth: left - 10,
  });
  const labelY = y - Math.min(16, rowPx * 0.25);
  for (const gap of gaps) drawMissing(pen, gap, y, labelY);
  if (!ruler.segment) return;
  drawSegmentStatus(pen, plan, ruler.segment, { x: endX + 12, y: labelY });
  if (isDownOrDestroyed(ruler.segment)) drawPower(pen, powerAt(plan, row), 18, true);
}

function drawMissing(pen: Pen, gap: Gap, y: number, labelY: number): void {
  const { fromX, toX, count } = gap;
  const how = {
    face: 'name',
    fill: pen.colors.failText,
    align: 'center',
  } as const;
  drawGap(pen, `gap ${fromX}`, fromX, toX, y);
  const text = pen.wording([`${count} missing`, `${count}`, ''], how.face, toX - fromX + 6);
  pen.text(`missing ${fromX}`, text, (fromX + toX) / 2, labelY, how);
}

/** How a copy stands that is not well, behind its last record. */
function drawSegmentStatus(pen: Pen, plan: LogPlan, segment: SegmentView, { x, y }: Point): void {
  const status = segmentStatus(plan.view, segment);
  const face = plan.narrow ? 'name' : 'clientName';
  const w = pen.measure(status.label, faces[face].font);
  // The label steps past the VDL line rather than lying across it.
  const vdlX = plan.safe && edgeOf(plan, plan.safe.lsn);
  const left = vdlX !== null && vdlX > x && vdlX < x + w + 6 ? vdlX + 12 : x;
  if (status.icon === null || left + w > plan.right - 28) return;
  const fill = isDownOrPartitioned(status) ? pen.colors.failText : pen.colors.muted;
  pen.text('condition', status.label, left, y, { face, fill });
}

/** Draws what a ruler has; tells what it lacks, and where its last record ends. */
function drawRecords(
  pen: Pen,
  plan: LogPlan,
  ruler: Ruler,
  y: number,
  everywhere: readonly boolean[],
) {
  const { columns, from, to, xOf, columnPx, rowPx } = plan;
  const [w, h] = [clamp(columnPx * 0.38, 3, 12), Math.min(56, rowPx * 0.64)];
  const ticks: number[] = [];
  const gaps: Gap[] = [];
  let endX = plan.left;
  let before: RecordBarStyle = 'none';
  for (let at = from; at < to; at++) {
    const column = columns[at];
    const segment = column?.kind === 'record' && ruler.segmentOf(column.entry.group);
    if (!segment) continue;
    const { entry } = column;
    const style = recordBarStyle(segment, entry, everywhere[at - from] ?? false);
    const box: Rect = { x: xOf(at) + (columnPx - w) / 2, y: y - h, w, h };
    if (style === 'gap') widen(gaps, before === 'gap', xOf(at), xOf(at + 1));
    else if (style === 'everywhere') ticks.push(...tickOf(box));
    else drawBar(pen, `${style} ${entry.lsn}`, style, box);
    drawOrigin(pen, entry, segment, style, box);
    if (style !== 'none') endX = xOf(at + 1);
    before = style;
  }
  pen.lines('everywhere', 'ruler', ticks, { stroke: pen.colors.tick, width: 1.25 });
  return { gaps, endX };
}

function drawOrigin(
  pen: Pen,
  entry: RedoRecordHistory,
  { id }: SegmentView,
  style: RecordBarStyle,
  box: Rect,
): void {
  if (entry.stored.get(id)?.via !== 'gossip') return;
  const top = style === 'everywhere' ? box.y + box.h / 2 : box.y;
  drawGossiped(pen, `gossip ${entry.lsn}`, box.x + box.w / 2, top - 6);
}

function widen(gaps: Gap[], goesOn: boolean, fromX: number, toX: number): void {
  const last = goesOn ? gaps.at(-1) : undefined;
  if (!last) gaps.push({ fromX, toX, count: 1 });
  else Object.assign(last, { toX, count: last.count + 1 });
}
