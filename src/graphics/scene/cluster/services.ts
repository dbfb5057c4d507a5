import type { ClusterModel, ServiceModel, Wordings } from '../../../analysis/cluster/model.ts';
import { formatMillis, formatSeconds } from '../../../text/time.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, center, rect, right } from '../drawing/geometry.ts';
import { drawIcon } from '../drawing/icons.ts';
import { baselineAt, font, type Pen } from '../drawing/pen.ts';
import type { Micros } from '../drawing/view-types.ts';
import type { ClusterLayout } from './layout/types.ts';

const ICON_PATHS: Readonly<Record<string, string>> = {
  control:
    'M12 3v6M12 15v6M4 8l5.2 2.6M14.8 13.4 20 16M20 8l-5.2 2.6M9.2 13.4 4 16M12 9a3 3 0 1 0 0 6a3 3 0 1 0 0-6',
  S3: 'M4 6c0-1.7 16-1.7 16 0M4 6c0 1.7 16 1.7 16 0M4 6l2 14c.3 1.4 11.7 1.4 12 0L20 6',
  restored: 'M4 12a8 8 0 1 0 2.6-5.9L4 8.5M4 4v4.5h4.5M12 8v4.5l3 2',
};

/** Draws a service outside the zones. The icon of S3 is at its right end, where the backups arrive. */
export function drawService(pen: Pen, { id, wordings, state }: ServiceModel, box: Rect): void {
  const { colors } = pen;
  const fill = { idle: colors.muted, busy: colors.text, down: colors.failText }[state];
  const face = font(13, state === 'idle' ? 500 : 600);
  const { y } = center(box);
  const [x, side, align] =
    id === 'S3' ? [right(box) - 10, -1, 'right' as const] : [box.x + 10, 1, 'left' as const];
  drawIcon(pen, [id, ICON_PATHS[id] ?? ''], x, y, 17, fill);
  if (state === 'down')
    pen.lines('off', 'state', [x - 8, y + 8, x + 8, y - 8], { stroke: fill, width: 2 });
  pen.label('state', wordings, x + side * 14, y, { face, fill, align, fitWidth: box.w - 24 });
}

const STOPWATCH = 'M12 22a8 8 0 1 0 0-16a8 8 0 0 0 0 16M12 14l3-3M9 2h6M12 2v4';

/** The stopwatch takes the control plane's place, or else what the other labels leave free. */
export function elapsedBox(model: ClusterModel, layout: ClusterLayout): Rect | null {
  const { services, log, elapsed } = model;
  const omitted = model.omitted ?? model.wayBack;
  const [control, store] = [layout.services.get('control'), layout.services.get('S3')];
  if (!elapsed || !control || !store || services.some(({ id }) => id === 'restored')) return null;
  const x = omitted || services.some(({ id }) => id === 'control') ? right(control) : control.x;
  const end = log.markers.length > 0 ? right(control) : store.x;
  return end - x < 70 ? null : { ...control, x, w: end - x };
}

export const formatElapsed = (us: Micros): string =>
  us < 1e6 ? formatMillis(us, us < 1e5 ? 1 : 0) : formatSeconds(us, 1);

export function drawElapsed(pen: Pen, model: ClusterModel, layout: ClusterLayout, shownUs: Micros) {
  const box = elapsedBox(model, layout);
  if (!box || !model.elapsed) return;
  const { fromUs, since } = model.elapsed;
  const time = formatElapsed(Math.max(0, shownUs - fromUs));
  const [strong, { y }] = [font(layout.isNarrow ? 13 : 15, 700), center(box)];
  const { text, muted } = pen.colors;
  const baseline = baselineAt(y, strong);
  pen.withOwner('elapsed', 1, () => {
    drawIcon(pen, ['stopwatch', STOPWATCH], box.x + 10, y, 16, muted);
    pen.text('time', time, box.x + 24, baseline, { face: strong, fill: text });
    // Digits differ in width, and the words must not shake while the time runs.
    const x = box.x + 29 + pen.widthOf(time.replace(/\d/g, '0'), strong);
    pen.text('since', [`${since} (simulated)`, 'simulated'], x, baseline, {
      fitWidth: right(box) - x,
    });
  });
}

export function wayBackBox({ bands, nodeX }: ClusterLayout): Rect {
  return rect(bands.x, bottom(bands) + 1, Math.min(200, nodeX - bands.x - 8), 24);
}

export function drawWayBack(pen: Pen, wordings: Wordings, layout: ClusterLayout): void {
  const [box, face, fill] = [wayBackBox(layout), font(14, 650), pen.colors.selected];
  const { y } = center(box);
  drawIcon(pen, 'undo', box.x + 12, y, 16, fill);
  pen.label('name', wordings, box.x + 26, y, { face, fill, fitWidth: box.w - 28 });
}

export function drawOmitted(pen: Pen, wordings: Wordings, { services }: ClusterLayout): void {
  const box = services.get('control');
  if (!box) return;
  pen.label('note', wordings, box.x + 2, center(box).y, { fitWidth: box.w });
}
