/** Draws the disks of a race: Aurora's side by side above it, and MySQL's as a chain below it. */
import type { ClusterTarget } from '../cluster/display.ts';
import { drawArrowhead } from '../cluster/marks.ts';
import type { Rect } from '../drawing/display-list.ts';
import { center, insetRect, rect, right } from '../drawing/geometry.ts';
import { DISK_PATH, drawIcon } from '../drawing/icons.ts';
import { font, type Pen } from '../drawing/pen.ts';
import type { ComparedSystem } from './race.ts';

export interface RaceDisk {
  /** The storage node, which also names MySQL's disk in the same place. */
  readonly id: string;
  readonly isSlow: boolean;
  readonly isInMysql: boolean;
}

const TITLES = { aurora: ['Aurora’s disks', 'Disks'], mysql: ['MySQL’s disks', 'Disks'] };

export function layoutDisks(system: ComparedSystem, all: readonly RaceDisk[], area: Rect) {
  const pitch = Math.min((area.w * 0.86) / all.length, area.h * 2.2);
  const titlePx = Math.min(area.w - pitch * all.length, area.h * 2.8);
  const shown = all.filter(({ isInMysql }) => isInMysql || system === 'aurora');
  const arrowPx = system === 'mysql' ? pitch * 0.4 : 0;
  const disks = shown.map((disk, k) => ({
    ...disk,
    box: rect(area.x + titlePx + k * (pitch + arrowPx), area.y, pitch, area.h),
  }));
  return { system, area, titlePx, disks };
}

type DiskRow = ReturnType<typeof layoutDisks>;

export function drawDisks(
  pen: Pen,
  { system, area, titlePx, disks }: DiskRow,
  areButtons: boolean,
): void {
  const { card, lineStrong, text, muted, fail, onFail } = pen.colors;
  const face = font(Math.max(12, Math.round(area.h * 0.29)), 600);
  const { y } = center(area);
  pen.label(`${system} disks`, TITLES[system], area.x, y, { face, fitWidth: titlePx - 4 });
  const slow = { plate: { fill: fail }, icon: 'hourglass', fill: onFail } as const;
  const healthy = {
    plate: areButtons ? { fill: card, stroke: lineStrong } : { fill: pen.colors.band },
    icon: ['disk', DISK_PATH],
    fill: text,
  } as const;
  for (const [k, { id, isSlow, box }] of disks.entries())
    pen.withOwner(`${system} disk ${id}`, 1, () => {
      const [{ x }, next] = [center(box), disks[k + 1]];
      const { plate, icon, fill } = isSlow ? slow : healthy;
      pen.rect('plate', 'frame', insetRect(box, box.w / 24, 5), 8, plate);
      drawIcon(pen, icon, x - face.size * 0.75, y, face.size * 1.2, fill);
      pen.label('name', id, x + 1, y, { face, fill });
      if (system === 'aurora' || !next) return;
      pen.lines('link', 'edge', [right(box), y, next.box.x, y], { stroke: muted, width: 1.5 });
      drawArrowhead(pen, { x, y }, { x: next.box.x, y }, muted, 1.5);
    });
}

/** A click affects both systems, so the keyboard needs only Aurora's disks. */
export const diskTargets = (
  { system, disks }: DiskRow,
  reason: string | null,
): readonly ClusterTarget[] =>
  disks.map(({ id, isSlow, box }) => ({
    id: `${system} disk ${id}`,
    name: `${isSlow ? 'Restore the speed of' : 'Slow down'} ${id}`,
    entity: null,
    action: { act: { op: 'slow', target: id, on: !isSlow }, reason, on: isSlow },
    isPointerOnly: system === 'mysql',
    ...box,
  }));
