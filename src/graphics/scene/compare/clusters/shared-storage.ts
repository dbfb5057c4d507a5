/** Marks Aurora's nodes as one volume that a replica reads, in contrast to the standby's own disks. */
import type { ClusterModel } from '../../../../analysis/cluster-model/model.ts';
import type { ClusterLayout, InstancePlace } from '../../cluster/layout/types.ts';
import { drawArrowhead, font } from '../../cluster/marks.ts';
import type { Part } from '../../cluster/parts.ts';
import { bottom, rect, right } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import { drawLabel } from './label.ts';

const SHARED_STORAGE = [
  'one volume, shared by the writer and replicas',
  'shared by writer and replicas',
  'shared storage',
];

function drawReads(pen: Pen, { box }: InstancePlace, fromX: number): void {
  const { pageStroke, pageText, zone } = pen.colors;
  const tip = { x: right(box) + 1, y: bottom(box) - 12 };
  pen.lines('wire', 'edge', [fromX, tip.y, tip.x, tip.y], { stroke: pageStroke, width: 1.5 });
  drawArrowhead(pen, { ...tip, x: fromX }, tip, pageStroke, 1.5);
  const label = rect(tip.x + 1, tip.y - 21, 38, 15);
  if (right(label) > fromX + 4) return;
  pen.rect('label-plate', 'label', label, 3, { fill: zone });
  drawLabel(pen, 'label', ['pages'], label, {
    face: font(12, 600),
    fill: pageText,
    align: 'center',
  });
}

export function sharedStorageParts(
  { zones }: ClusterModel,
  layout: ClusterLayout,
): readonly Part[] {
  const { bands, nodeX } = layout;
  const volume = rect(nodeX - 5, bands.y, right(bands) - nodeX + 2, bands.h);
  const running = zones
    .flatMap(({ instances }) => instances)
    .filter(({ health }) => health === 'up');
  const replica = running.find(({ role }) => role === 'Read replica');
  const place = replica && layout.instances.get(replica.id);
  const emptyPages = running.flatMap(({ id, memory }) => {
    const { value, note } = layout.instances.get(id) ?? {};
    // In a low card, a note can take the page's place.
    return memory && !memory.cached && !memory.isEvicted && value && value.page.y !== note?.y
      ? value.page
      : [];
  });
  const draw = (pen: Pen): void => {
    const { pageStroke, pageText } = pen.colors;
    pen.rect('outline', 'edge', volume, 12, { stroke: pageStroke, width: 1.25 }, 0.7);

    drawLabel(
      pen,
      'name',
      SHARED_STORAGE,
      { ...volume, y: bottom(volume), h: 20 },
      { face: font(12, 600), fill: pageText, align: 'center' },
    );
    if (place && place.box.h > 40) drawReads(pen, place, volume.x);
    for (const [k, page] of emptyPages.entries())
      drawLabel(pen, `no-page-${k}`, ['not cached', 'no page'], page, { align: 'center' });
  };
  return [{ key: 'shared', owner: 'shared', data: [volume, place, emptyPages], draw }];
}
