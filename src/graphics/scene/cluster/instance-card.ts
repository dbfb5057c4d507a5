import type { InstanceModel } from '../../../analysis/cluster-model/model.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, center, right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { InstancePlace } from './layout/types.ts';
import { drawCard, drawLabels } from './machine.ts';
import { baselineAt, drawPageIcon, fitText, font, PAGE_ASPECT } from './marks.ts';
import { drawMemory } from './values/memory.ts';

function drawCachedPages(
  pen: Pen,
  pages: InstanceModel['pages'],
  area: Rect,
  hasLabelBelow: boolean,
): void {
  const { colors } = pen;
  const [face, { y }] = [font(12), center(area)];
  const pitch = area.h * PAGE_ASPECT + 5;
  const shown = pages.slice(Math.max(0, pages.length - Math.floor(area.w / pitch)));
  shown.forEach(({ state }, k) => {
    const style = {
      stroke: colors.pageStroke,
      isChanged: state === 'changed',
      isAwaited: state === 'awaited',
    };
    drawPageIcon(pen, `page-${k}`, { x: area.x + (k + 0.5) * pitch - 2, y }, area.h, style);
  });
  if (shown.length === 0) return;
  // Beside the pages, the label sits low enough to clear the magnifier on their corner.
  const [x, labelY] = hasLabelBelow
    ? [area.x, bottom(area) + 11]
    : [area.x + shown.length * pitch + 4, y + area.h / 7];
  const text = fitText(pen, ['pages in memory', 'in memory'], face, right(area) - x);
  pen.text('memory', text, x, baselineAt(labelY, face), { face, fill: colors.muted });
}

/** Draws an instance's card, apart from the writer's count (`count.ts`). */
export function drawInstanceCard(
  pen: Pen,
  instance: Omit<InstanceModel, 'stream' | 'reads'>,
  place: InstancePlace,
  hasControls: boolean,
): void {
  const isWriter = place.count !== null;
  drawCard(pen, instance, place, isWriter || place.isOpen);
  const { memory, note } = instance;
  const isLineShared = memory && place.value && place.value.page.y === place.note?.y;
  const shownNote = isLineShared && !isWriter && note?.tone === 'plain' ? null : note;
  drawLabels(pen, { ...instance, note: shownNote }, instance.names, place, hasControls);
  if (isLineShared && shownNote) return;
  if (memory) drawMemory(pen, memory, place, note);
  else if (place.pages) drawCachedPages(pen, instance.pages, place.pages, isWriter && !place.value);
}
