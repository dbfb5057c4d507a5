import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { center, rect, right } from '../drawing/geometry.ts';
import { type CustomIcon, drawIcon } from '../drawing/icons.ts';
import type { Pen } from '../drawing/pen.ts';
import type { ServiceLayout } from '../layout/layout-types.ts';
import { serviceStatusLabel } from '../layout/service-status-label.ts';
import { canvasFonts } from '../theme/fonts.ts';

/** Each service's icon, and the label to show when it has no status. */
const SERVICES: Readonly<Record<string, readonly [name: string, icon: CustomIcon]>> = {
  control: [
    'control plane',
    [
      'hub',
      'M12 3v6M12 15v6M4 8l5.2 2.6M14.8 13.4 20 16M20 8l-5.2 2.6M9.2 13.4 4 16M12 9a3 3 0 1 0 0 6a3 3 0 1 0 0-6',
    ],
  ],
  S3: [
    'S3',
    ['bucket', 'M4 6c0-1.7 16-1.7 16 0M4 6c0 1.7 16 1.7 16 0M4 6l2 14c.3 1.4 11.7 1.4 12 0L20 6'],
  ],
  restored: [
    'restored volume',
    ['history', 'M4 12a8 8 0 1 0 2.6-5.9L4 8.5M4 4v4.5h4.5M12 8v4.5l3 2'],
  ],
};

const ICON_PX = 16;

/**
 * Draws the badge of a service outside the cluster, such as the control plane or S3, with its
 * status if it has one.
 */
export function drawService(pen: Pen, view: ClusterView, place: ServiceLayout): void {
  pen.withOwner(place.id, 1, () => drawServiceBadge(pen, view, place));
}

function drawServiceBadge(pen: Pen, view: ClusterView, { id, rect: box }: ServiceLayout): void {
  const [name, icon] = SERVICES[id] ?? [id, ['', ''] as const];
  const status = serviceStatusLabel(view, id);
  const { colors } = pen;
  const isDown = status?.tone === 'fail';
  const fill = isDown ? colors.failText : status ? colors.text : colors.muted;
  const end = right(box) - 8;
  const variants = status?.variants ?? [name];
  const availablePx = end - box.x - ICON_PX - 6;
  const text = variants.find((each) => pen.measure(each, canvasFonts.dense.font) <= availablePx);
  const y = center(box).y;
  const textStyle = { face: 'dense', fill, align: 'right' } as const;
  const w = (text ? pen.measure(text, canvasFonts.dense.font) + 6 : 0) + ICON_PX + 12;
  // An opaque background keeps the badge legible over the hatching of a failed Availability Zone.
  const background = rect(text ? end + 6 - w : center(box).x - w / 2, y - 15, w, 30);
  pen.rect('ground', 'band', background, 0, { fill: colors.band });
  const textWidth = text ? pen.text('state', text, end, y + 5, textStyle) + 6 : 0;
  const x = text ? end - textWidth - ICON_PX / 2 : center(box).x;
  drawIcon(pen, icon, x, y, ICON_PX, fill);
  if (isDown)
    pen.lines('off', 'state', [x - 8, y + 8, x + 8, y - 8], { stroke: colors.failText, width: 2 });
}
