/** Draws what both sides have: a header, and the cards of the writer and of its successor. */
import type { MachineModel, Note } from '../../../analysis/cluster/model.ts';
import type { InstanceState, SideState } from '../../../analysis/failover/model.ts';
import { drawCard } from '../cluster/machine.ts';
import { drawPageIcon, textColor } from '../cluster/marks.ts';
import type { Rect } from '../drawing/display-list.ts';
import { after, bottom, center, clamp, insetRect, rect } from '../drawing/geometry.ts';
import { font, type Pen } from '../drawing/pen.ts';
import type { BandLayout, FailoverLayout, Metrics, RowLayout } from './layout.ts';
import type { CardText, SideText } from './side-text.ts';

export function drawPlate(
  pen: Pen,
  box: Rect,
  kind: 'node' | 'instance',
  status: InstanceState['status'] = 'standby',
): void {
  const machine: Pick<MachineModel, 'health' | 'condition'> = {
    health: status === 'down' ? 'down' : 'up',
    condition: status === 'restarting' ? 'starting' : undefined,
  };
  drawCard(pen, machine, { box, kind, isOpen: false }, status === 'open');
}

/** The page has one size on both sides. */
export function drawStoredPage(
  pen: Pen,
  { nodes }: FailoverLayout,
  { page }: RowLayout,
  isSolid: boolean,
): void {
  const rowPx = nodes[0]?.box.h ?? page.h;
  const heightPx = Math.min(rowPx - (rowPx > 20 ? 6 : 3), page.w);
  drawPageIcon(pen, 'page', center(page), heightPx, { stroke: pen.colors.pageStroke, isSolid });
}

/** A card has its name, a figure and two notes. A low one has only the first note. */
function placeLines(box: Rect, { isNarrow, px, face }: Metrics) {
  const isLow = box.h < 110;
  const inner = insetRect(box, isNarrow ? clamp(box.w - 53, 3, 5) : px(12), isLow ? 3 : px(9));
  const linePx = face(15).size + (isLow ? 2 : px(6));
  const noteCount = inner.h > 3 * linePx + 24 ? 2 : 1;
  const line = (y: number, h = linePx): Rect => rect(inner.x, y, inner.w, h);
  const [name, notesY] = [line(inner.y, linePx + 2), bottom(inner) - noteCount * linePx];
  return {
    name,
    figure: line(bottom(name), notesY - bottom(name)),
    notes: Array.from({ length: noteCount }, (_, k) => line(notesY + k * linePx)),
  };
}

export function drawFigure(pen: Pen, card: Rect, { wordings, tone }: Note, metrics: Metrics): void {
  const { figure } = placeLines(card, metrics);
  const size = clamp(Math.floor(Math.min(figure.h * 0.9, figure.w / 3.2)), 12, metrics.px(54));
  pen.labelIn('figure', wordings, figure, {
    face: font(size, 700),
    fill: textColor(pen.colors, tone),
  });
}

function drawInstance(
  pen: Pen,
  box: Rect,
  { status }: InstanceState,
  text: CardText,
  metrics: Metrics,
) {
  const [{ colors }, { face }] = [pen, metrics];
  const { name, notes } = placeLines(box, metrics);
  drawPlate(pen, box, 'instance', status);
  pen.labelIn('name', text.names, name, {
    face: face(18, 700),
    fill: status === 'down' ? colors.failText : colors.text,
  });
  if (text.figure) drawFigure(pen, box, text.figure, metrics);
  text.notes.forEach(({ wordings, tone }, k) => {
    const style = { face: face(15, tone === 'plain' ? 500 : 650), fill: textColor(colors, tone) };
    if (notes[k]) pen.labelIn(`note-${k}`, wordings, notes[k], style);
  });
}

export function drawBandGround(pen: Pen, { box }: BandLayout): void {
  pen.rect('band', 'band', box, Math.min(12, box.h / 10), { fill: pen.colors.zone });
}

export function drawBand(
  pen: Pen,
  band: BandLayout,
  { writer, target }: SideState,
  text: SideText,
  metrics: Metrics,
): void {
  const { face, px, isNarrow } = metrics;
  const [name, remark] = text.title;
  const namePx = pen.labelIn('title', name, band.title, {
    face: face(21, 700),
    fill: pen.colors.text,
  });
  const corner = isNarrow ? [...text.corner, ...remark] : text.corner;
  if (!isNarrow)
    pen.labelIn('remark', remark, after(band.title, namePx + px(8)), { face: face(14) });
  pen.labelIn('heading', text.heading, band.heading, { face: face(16) });
  pen.labelIn('corner', corner, band.corner, { face: face(13), align: 'right' });
  pen.withOwner(writer.id, 1, () => drawInstance(pen, band.writer, writer, text.writer, metrics));
  pen.withOwner(target.id, 1, () => drawInstance(pen, band.target, target, text.target, metrics));
}
