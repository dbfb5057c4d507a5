import type { Rect } from '../drawing/display.ts';
import { clamp, rect } from '../drawing/geometry.ts';
import type { Lettering, Pen } from '../drawing/pen.ts';
import { faces, sized } from '../theme/fonts.ts';
import { drawConsistencyPoint } from './bars.ts';
import type { LogColumn } from './columns.ts';
import { edgeOf, type LogPlan, lineY } from './plan.ts';

const SAFE_FACE = sized('mono', 15, 650);

/** Something written below the rulers. */
interface Figure extends Pick<Lettering, 'fill'> {
  readonly x: number;
  readonly text: string;
  readonly isSafe?: boolean;
}

/** The line across all rulers up to which everything is safe, and the numbers below them. */
export function drawPoints(pen: Pen, plan: LogPlan): void {
  const { colors } = pen;
  const { safe, top, bottom, groups, view } = plan;
  const safeX = safe && edgeOf(plan, safe.lsn);
  const figures: Figure[] = [];
  if (safe && safeX !== null) {
    drawSafe(pen, plan, safeX);
    figures.push({ x: safeX, text: `VDL ${safe.lsn}`, fill: colors.ackText, isSafe: true });
  }
  // The points that lead up to it show where they are ahead of it.
  const [only] = groups.length === 1 ? groups : [];
  const ahead = [
    ['VCL', view.volume.vcl],
    ...(only ? [['PGCL', only.pgcl] as const] : []),
  ] as const;
  for (const [name, lsn] of safe ? ahead : []) {
    const x = edgeOf(plan, lsn);
    if (x === null || x <= (figures.at(-1)?.x ?? 0)) continue;
    pen.lines(name, 'ruler', [x, top, x, bottom], {
      stroke: colors.ackStroke,
      width: 1.25,
      dash: [5, 4],
    });
    figures.push({ x, text: name, fill: colors.ackText });
  }
  drawFigures(pen, plan, [...figures, ...recordFigures(pen, plan)]);
}

function drawSafe(pen: Pen, plan: LogPlan, x: number): void {
  const { colors } = pen;
  const { top, bottom, rulers, safe, groups, rowPx } = plan;
  pen.lines('safe', 'seal', [x, top - 2, x, bottom + 2], { stroke: colors.ackStroke, width: 3 });
  rulers.forEach(({ segmentOf }, row) => {
    const hasAll = groups.every(({ id }, i) =>
      safe?.completeSegments[i]?.some((segment) => segment === segmentOf(id)),
    );
    const dot = { fill: colors.ack, stroke: colors.band, width: 2 };
    if (hasAll)
      pen.circle(`safe ${row}`, 'mark', x, lineY(plan, row), Math.min(6.5, rowPx / 4), dot);
  });
}

/** Marks consistency points; names the record that is selected, and the first and last in the picture. */
function recordFigures(pen: Pen, plan: LogPlan): readonly Figure[] {
  const { columns, from, to, xOf, columnPx, bottom, options } = plan;
  const records = columns
    .slice(from, to)
    .flatMap((column, i) =>
      column.kind === 'record' ? { ...column.entry, x: xOf(from + i) + columnPx / 2 } : [],
    );
  for (const { lsn, cpl, x } of records)
    if (cpl) drawConsistencyPoint(pen, `cpl ${lsn}`, x, bottom + 6);
  const named = [records.find(({ lsn }) => lsn === options.selected), records.at(-1), records[0]];
  return named.flatMap((record, i) =>
    record
      ? {
          x: record.x,
          text: String(record.lsn),
          fill: i === 0 ? pen.colors.selected : pen.colors.muted,
        }
      : [],
  );
}

/** In their order, as far as they have room. */
function drawFigures(
  pen: Pen,
  { bottom, heightPx, widthPx }: LogPlan,
  all: readonly Figure[],
): void {
  const taken: (readonly [number, number])[] = [];
  for (const { x, text, fill, isSafe } of all) {
    const face = isSafe ? SAFE_FACE : faces.figure;
    const half = pen.measure(text, face.font) / 2 + 4;
    const middle = clamp(x, half, widthPx - half);
    if (taken.some(([left, right]) => middle + half > left && middle - half < right)) continue;
    taken.push([middle - half, middle + half]);
    const y = Math.min(heightPx - 3, bottom + 26);
    pen.text(`figure ${taken.length}`, text, middle, y, { face, fill, align: 'center' });
  }
}

const isAnnulled = (
  column: LogColumn | undefined,
  { above, upTo }: { above: number; upTo: number },
) => {
  const lsn = column?.kind === 'record' ? column.entry.lsn : (column?.last ?? 0);
  return lsn > above && lsn <= upTo;
};

/** What recoveries have annulled, across all rulers: where each range is, and what it is called. */
export function annulledIn(plan: LogPlan): readonly (Rect & { readonly lsns: string })[] {
  const { view, columns, from, to, xOf, top, bottom } = plan;
  const shown = columns.slice(from, to);
  return view.volume.ranges.flatMap((range) => {
    const first = shown.findIndex((column) => isAnnulled(column, range));
    if (first < 0) return [];
    const last = shown.findLastIndex((column) => isAnnulled(column, range));
    const [x, endX] = [xOf(from + first), xOf(from + last + 1)];
    return { ...rect(x, top, endX - x, bottom - top), lsns: `${range.above + 1}–${range.upTo}` };
  });
}
