/** Marks what Aurora's replicas live on: one shared volume for pages, and the writer's redo for their caches. */
import type { ClusterModel } from '../../../../analysis/cluster/model.ts';
import { lastIconX } from '../../cluster/layout/frame.ts';
import { routeBetween } from '../../cluster/layout/routes.ts';
import type { ClusterLayout, InstancePlace } from '../../cluster/layout/types.ts';
import { drawArrowLine } from '../../cluster/marks.ts';
import { type Part, part } from '../../cluster/parts.ts';
import { drawValuePage } from '../../cluster/values/word.ts';
import { bottom, center, overlaps, rect, right } from '../../drawing/geometry.ts';
import { font, type Pen } from '../../drawing/pen.ts';

const SHARED_STORAGE = [
  'one volume, shared by the writer and replicas',
  'shared by writer and replicas',
  'shared storage',
];
const CACHE_ONLY = ['redo only updates the replicas’ caches', 'redo updates their caches'];
const LABEL_FONT = font(12, 600);

function drawReads(pen: Pen, { box }: InstancePlace, fromX: number, hasLabel: boolean): void {
  const { pageStroke, pageText, zone } = pen.colors;
  const tip = { x: right(box) + 1, y: bottom(box) - Math.min(12, box.h / 4) };
  drawArrowLine(pen, [{ ...tip, x: fromX }, tip], { stroke: pageStroke, width: 1.5 });
  const label = rect(tip.x + 3, tip.y - 21, 38, 15);
  if (!hasLabel || box.h <= 40 || right(label) > fromX + 6) return;
  pen.rect('label-plate', 'label', label, 3, { fill: zone });
  pen.labelIn('label', 'pages', label, { face: LABEL_FONT, fill: pageText, align: 'center' });
}

/** The label is a tag on the wire, in its color, so that it does not read as a part of the zone's name. */
function drawStream(pen: Pen, fedIds: readonly string[], layout: ClusterLayout): void {
  const { redoStroke, redoText, card } = pen.colors;
  const routes = fedIds.flatMap((id) => routeBetween(layout, layout.writerId ?? '', id) ?? []);
  for (const [k, { samples }] of routes.entries())
    pen.poly(`wire-${k}`, 'edge', samples, { stroke: redoStroke, width: 1.75 });
  const x = layout.instanceX + layout.instanceW - layout.lanePx / 2;
  const ys = routes.flatMap(({ pointAt }) => [pointAt(0).y, pointAt(1).y]);
  for (const zone of layout.zones) {
    const { y } = center(zone.label);
    const isCrossed = Math.min(...ys) < y && y < Math.max(...ys);
    const text = isCrossed && pen.fit(['redo'], LABEL_FONT, x - lastIconX(zone) - 4);
    const tag = rect(x - 19, y - 9, 38, 15);
    if (!text || [...layout.instances.values()].some(({ box }) => overlaps(box, tag))) continue;
    pen.rect(`tag-${zone.az}`, 'label', tag, 7, { fill: card, stroke: redoStroke });
    pen.labelIn(`name-${zone.az}`, text, tag, {
      face: LABEL_FONT,
      fill: redoText,
      align: 'center',
    });
  }
}

/** While no row is followed, a replica's cache looks as those of MySQL's instances do. */
function drawPages(pen: Pen, { value, note }: InstancePlace): void {
  if (!value || value.page.y === note?.y) return;
  drawValuePage(pen, 'page', null, value.page, pen.colors.lineStrong);
  pen.labelIn('pages', 'pages', value.page, { align: 'center' });
}

/** Stands where MySQL's replica has its queue and its disks. A wide card's own label has the middle line. */
function drawNoDisk(pen: Pen, { value, box }: InstancePlace): void {
  if (!value?.text || value.page.h < 28) return;
  const { page, text } = value;
  const line = rect(right(page) + 6, center(page).y - 14, right(box) - right(page) - 9, 14);
  if (text.x > page.x) {
    if (page.h >= 42)
      pen.labelIn('no-disk', 'writes no disk', { ...line, x: text.x, y: line.y + 21 });
  } else if (line.w >= 42)
    for (const [k, words] of ['writes', 'no disk'].entries())
      pen.labelIn(`no-disk-${k}`, words, { ...line, y: line.y + 14 * k });
}

export function sharedStorageParts(
  { zones, services, omitted }: ClusterModel,
  layout: ClusterLayout,
  pairedId: string | null,
): readonly Part[] {
  const { bands, nodeX, instanceX, instanceW, lanePx } = layout;
  const volume = rect(nodeX - 5, bands.y, right(bands) - nodeX + 2, bands.h);
  const running = zones
    .flatMap(({ instances }) => instances)
    .filter(({ health }) => health === 'up');
  const replicas = running.filter(({ role }) => role === 'Read replica');
  const places = replicas.flatMap(({ id }) => layout.instances.get(id) ?? []);
  // The arrow to a card in an inner column would cross its neighbor.
  const outer = places.filter(({ box }) => right(box) >= instanceX + instanceW - lanePx - 4);
  const labeled = outer.find(({ id }) => id === pairedId) ?? outer[0];
  const fedIds = replicas.flatMap(({ id, stream }) => (stream === 'idle' ? id : []));
  const hasFootnote = !!pairedId && fedIds.length > 0 && services.length === 0 && !omitted;
  const emptyPages = running.flatMap(({ id, memory }) => {
    const { value, note } = layout.instances.get(id) ?? {};
    // In a low card, a note can take the page's place.
    return memory && !memory.cached && !memory.isEvicted && value && value.page.y !== note?.y
      ? value.page
      : [];
  });
  const rowless = replicas.flatMap(({ id, memory }) => (pairedId && !memory ? id : []));
  const draw = (pen: Pen): void => {
    const { pageStroke, pageText, redoText } = pen.colors;
    const footer = { ...volume, y: bottom(volume), h: 20 };
    pen.rect('outline', 'edge', volume, 12, { stroke: pageStroke, width: 1.25, alpha: 0.7 });
    pen.labelIn('name', SHARED_STORAGE, footer, {
      face: LABEL_FONT,
      fill: pageText,
      align: 'center',
    });
    const footnote = { ...footer, x: instanceX, w: volume.x - instanceX };
    if (hasFootnote)
      pen.labelIn('caches', CACHE_ONLY, footnote, { face: LABEL_FONT, fill: redoText });
    for (const [k, page] of emptyPages.entries())
      pen.labelIn(`no-page-${k}`, ['not cached', 'no page'], page, { align: 'center' });
    pen.withOwner('shared:redo', 1, () => drawStream(pen, fedIds, layout));
    for (const place of places)
      pen.withOwner(`shared:${place.id}`, 1, () => {
        if (outer.includes(place)) drawReads(pen, place, volume.x, place === labeled);
        if (rowless.includes(place.id)) drawPages(pen, place);
        if (pairedId) drawNoDisk(pen, place);
      });
  };
  const writer = layout.instances.get(layout.writerId ?? '')?.box;
  const data = [volume, writer, places, fedIds, emptyPages, rowless, pairedId, hasFootnote];
  return [part('shared', data, draw)];
}
