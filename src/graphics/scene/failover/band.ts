/** Draws what both sides have: a header, and the cards of the writer and of its successor. */
import type { MachineModel, Note, Wordings } from '../../../analysis/cluster/model.ts';
import type { InstanceState } from '../../../analysis/failover/model.ts';
import { drawCard } from '../cluster/machine.ts';
import { drawPageIcon, PAGE_ASPECT, textColor } from '../cluster/marks.ts';
import { after, drawLabel } from '../compare/clusters/label.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, center, clamp, insetRect, rect, right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { BandLayout, Metrics } from './layout.ts';
import type { CardText, SideText } from './side-text.ts';

/** More pages would invite a count, and this cache is too small for a true one. */
const MAX_PAGE_ICONS = 4;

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

function drawCache(pen: Pen, area: Rect, cachedPages: number): void {
  const { pageStroke, ghost } = pen.colors;
  const pitchPx = area.h * PAGE_ASPECT + Math.min(6, area.h / 6);
  for (let k = 0; k < Math.min(MAX_PAGE_ICONS, Math.floor((area.w + 3) / pitchPx)); k++) {
    const at = { x: area.x + k * pitchPx + (area.h * PAGE_ASPECT) / 2 + 1, y: area.y + area.h / 2 };
    const style = k < cachedPages ? { stroke: pageStroke } : { stroke: ghost, isAwaited: true };
    drawPageIcon(pen, `page-${k}`, at, area.h, style);
  }
}

/** A low card leaves out its last notes first, then the cache's label, and then the cache. */
function drawInstance(
  pen: Pen,
  box: Rect,
  state: InstanceState,
  text: CardText,
  leadSize: number,
  metrics: Metrics,
) {
  const { isNarrow, px, face } = metrics;
  const { colors } = pen;
  const isDown = state.status === 'down';
  const inner = insetRect(
    box,
    isNarrow ? clamp(box.w - 53, 3, 5) : px(12),
    box.h < 130 ? 3 : px(8),
  );
  const linePx = face(14).size + (box.h < 130 ? 2 : px(6));
  const line = (y: number): Rect => rect(inner.x, y, inner.w, linePx);
  const draw = (name: string, { wordings, tone }: Note, y: number, size: number): void => {
    const style = { face: face(size, tone === 'plain' ? 500 : 650), fill: textColor(colors, tone) };
    drawLabel(pen, name, wordings, line(y), style);
  };
  drawPlate(pen, box, 'instance', state.status);
  const nameStyle = { face: face(17, 700), fill: isDown ? colors.failText : colors.text };
  drawLabel(pen, 'name', text.names, { ...inner, h: linePx + 2 }, nameStyle);
  const lineCount = Math.floor(inner.h / linePx) - 1;
  const noteCount = clamp(lineCount - (lineCount > 4 ? 3 : 2), Math.min(2, lineCount), 3);
  const notesY = bottom(inner) - noteCount * linePx;
  text.notes.slice(0, noteCount).forEach((note, k) => {
    draw(`note-${k}`, note, notesY + k * linePx, k === 0 ? leadSize : 13);
  });
  const cacheY = inner.y + linePx + px(6);
  const hasLabel = notesY - cacheY >= linePx + 14;
  const pagePx = Math.min(notesY - cacheY - (hasLabel ? linePx : 0) - 2, px(40));
  if (pagePx < 10) return;
  drawCache(
    isDown ? pen.recolored({ card: colors.cardDown }) : pen,
    rect(inner.x, cacheY, inner.w, pagePx),
    state.cachedPages,
  );
  if (hasLabel) draw('cache', text.cache, cacheY + pagePx + 2, 13);
}

/** Draws a name and, where it fits, a remark after it. */
function drawPhrase(
  pen: Pen,
  id: string,
  line: Rect,
  [name, remark]: readonly [Wordings, Wordings],
  size: number,
  { face, px }: Metrics,
): void {
  const namePx = drawLabel(pen, id, name, line, { face: face(size, 700), fill: pen.colors.text });
  drawLabel(pen, `${id}-remark`, remark, after(line, namePx && namePx + px(8)), { face: face(14) });
}

/** Fills the gap between storage and the target, which has no wires yet. */
function drawOutlook(
  pen: Pen,
  { storage, target }: BandLayout,
  lines: readonly Note[],
  { face, px }: Metrics,
): void {
  const [x, linePx] = [right(storage) + px(10), face(16).size + px(4)];
  const top = center(storage).y - (lines.length * linePx) / 2;
  const faceOf = (k: number) => (k === 0 ? face(16, 700) : face(14));
  // The lines form a sentence, so all are long or all are short.
  const isShort = lines.some(
    ({ wordings: [long = ''] }, k) => pen.measure(long, faceOf(k).font) > target.x - x - 4,
  );
  lines.forEach(({ wordings, tone }, k) => {
    const style = { face: faceOf(k), fill: textColor(pen.colors, tone) };
    drawLabel(
      pen,
      `outlook-${k}`,
      wordings.slice(Number(isShort)),
      rect(x, top + k * linePx, target.x - x - 4, linePx),
      style,
    );
  });
}

export function drawBandGround(pen: Pen, { box }: BandLayout): void {
  pen.rect('band', 'band', box, Math.min(12, box.h / 10), { fill: pen.colors.zone });
}

export function drawBand(
  pen: Pen,
  band: BandLayout,
  { writer, target }: { readonly writer: InstanceState; readonly target: InstanceState },
  text: SideText,
  metrics: Metrics,
): void {
  const { title, heading, verdict } = text;
  drawPhrase(pen, 'title', band.title, metrics.isNarrow ? [title[0], []] : title, 21, metrics);
  if (!metrics.isNarrow) drawPhrase(pen, 'heading', band.heading, heading, 15, metrics);
  else {
    const { wordings, tone } = text.shortHeading;
    const style = { face: metrics.face(14, 600), fill: textColor(pen.colors, tone) };
    drawLabel(pen, 'heading', wordings, band.heading, style);
  }
  drawLabel(pen, 'verdict', verdict.wordings, band.verdict, {
    face: metrics.face(19, 700),
    fill: textColor(pen.colors, verdict.tone),
    align: 'right',
  });
  if (!metrics.isNarrow) drawOutlook(pen, band, text.outlook, metrics);
  pen.withOwner(writer.id, 1, () =>
    drawInstance(pen, band.writer, writer, text.writer, 18, metrics),
  );
  pen.withOwner(target.id, 1, () =>
    drawInstance(pen, band.target, target, text.target, 15, metrics),
  );
}
