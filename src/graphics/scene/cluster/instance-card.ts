import type {
  ClusterModel,
  InstanceModel,
  Note,
  Wordings,
} from '../../../analysis/cluster/model.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, center, elapsedShare, overlaps, rect, right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { ClusterLayout, InstancePlace } from './layout/types.ts';
import { cardRadius, drawCard, drawLabels } from './machine.ts';
import { drawPageIcon, PAGE_ASPECT } from './marks.ts';
import { drawFigures } from './replicas/figures.ts';
import { activityLines, drawMemory, KEPT } from './values/memory.ts';

function drawCachedPages(
  pen: Pen,
  pages: InstanceModel['pages'],
  area: Rect,
  hasLabelBelow: boolean,
  label: Wordings,
): void {
  const { colors } = pen;
  const { y } = center(area);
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
  pen.label('memory', label, x, labelY, { fitWidth: right(area) - x });
}

type Card = Omit<InstanceModel, 'stream' | 'reads'>;

function drawPages(pen: Pen, card: Card, place: InstancePlace, hasNote: boolean) {
  const { memory, pages, promotion } = card;
  const label = promotion ? KEPT : ['pages in memory', 'in memory'];
  // The outline of an absent page would suggest that a restart has emptied the cache.
  if (memory && (memory.cached || memory.activity?.kind !== 'kept'))
    drawMemory(pen, memory, place, hasNote);
  else if (place.pages)
    drawCachedPages(pen, pages, place.pages, !!place.count && !place.value, label);
}

/** A card that has no space for labels says in its note where a read finds its page. */
function noteOf({ note, memory, load, promotion }: Card, place: InstancePlace): Note | null {
  const { value, count } = place;
  if (promotion && progressLine(place)) return null;
  if (note || !load || !memory || count || value?.text) return note;
  return activityLines(memory.activity).find(({ tone }) => tone === 'page') ?? null;
}

/** Where the page's labels need the same line, they say more than that the only replica gets all reads. */
function figuresLine(
  { load, note, promotion }: Card,
  place: InstancePlace,
  hasManyReplicas: boolean,
) {
  const { note: line, value, count, box } = place;
  if (!line || promotion || !(load?.share || load?.lag)) return null;
  const isRoutine = !count && !hasManyReplicas && !note;
  return isRoutine && value?.text && overlaps(value.text, line)
    ? null
    : { ...line, w: Math.min(line.w, right(box) - 7 - line.x) };
}

/** The name of a wide card says that it restarts, so the progress takes the place of that note. */
const progressLine = ({ note }: InstancePlace): Rect | null =>
  note && note.w >= 180 ? note : null;

function progressTrack(place: InstancePlace): Rect {
  const [{ box }, line, inset] = [place, progressLine(place), cardRadius(place)];
  return line
    ? rect(line.x, center(line).y - 4, Math.min(line.w, right(box) - 14 - line.x), 8)
    : rect(box.x + inset, bottom(box) - 1, box.w - 2 * inset, 5);
}

/** Draws how far each restart as the writer has come. */
export function drawRestartProgress(
  pen: Pen,
  { zones }: ClusterModel,
  layout: ClusterLayout,
  shownUs: number,
): void {
  for (const { id, promotion } of zones.flatMap(({ instances }) => instances)) {
    const place = promotion && layout.instances.get(id);
    if (!place) continue;
    const [track, { sinceUs, untilUs }] = [progressTrack(place), promotion];
    const { h } = track;
    const share = elapsedShare(sinceUs, untilUs, shownUs);
    const { card, text, lineStrong } = pen.colors;
    pen.withOwner(id, 1, () => {
      pen.rect('restart', 'mark', track, h / 2, { fill: card, stroke: lineStrong, width: 1 });
      pen.rect('restarted', 'mark', { ...track, w: Math.max(h, track.w * share) }, h / 2, {
        fill: text,
      });
    });
  }
}

/** Draws an instance's card, apart from the writer's count (`count.ts`). */
export function drawInstanceCard(
  pen: Pen,
  instance: Card,
  place: InstancePlace,
  hasControls: boolean,
  hasManyReplicas: boolean,
): void {
  const isWriter = place.count !== null;
  drawCard(pen, instance, place, isWriter || place.isOpen);
  const { memory, load, names } = instance;
  const isLineShared =
    memory && place.value && place.note && overlaps(place.value.page, place.note);
  const own = isLineShared ? instance.note : noteOf(instance, place);
  const note = isLineShared && !isWriter && own?.tone === 'plain' ? null : own;
  const notePx = drawLabels(pen, { ...instance, note }, names, place, hasControls);
  // After “needs page 4”, a share such as “1/3” would seem to count pages.
  const isTaken = note ? note.tone === 'page' : isLineShared;
  const line = isTaken ? null : figuresLine(instance, place, hasManyReplicas);
  if (load && line) drawFigures(pen, load, line, notePx);
  if (!(isLineShared && note)) drawPages(pen, instance, place, Boolean(note ?? line));
}
