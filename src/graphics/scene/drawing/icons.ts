import type { Pen } from './pen.ts';

/** Icon outlines in a 24 × 24 box, stroked in the same style as the UI's icons. */
export const ICON_PATHS = {
  power: 'M12 3v9M18.4 6.6a9 9 0 1 1-12.8 0',
  cross: 'M6 6 18 18M18 6 6 18',
  hourglass: 'M6 3h12M6 21h12M8 3v4l8 10v4M16 3v4l-8 10v4',
  unlink:
    'M9 15 5.5 18.5M15 9l3.5-3.5M10 6l1.5-1.5a4.2 4.2 0 0 1 6 6L16 12M8 12l-1.5 1.5a4.2 4.2 0 0 0 6 6L14 18M3 3l18 18',
  catching: 'M4 12a8 8 0 0 1 14-5.3L20 9M20 4v5h-5M20 12a8 8 0 0 1-14 5.3L4 15M4 20v-5h5',
  ban: 'M5.6 5.6 18.4 18.4M12 3a9 9 0 1 0 0 18a9 9 0 1 0 0-18',
  copy: 'M9 9h11v11H9zM5 15H4V4h11v1',
  warning: 'M12 4 21.5 20H2.5ZM12 10v4.5M12 17.5v.1',
  wrench: 'M14.5 6.5a4.5 4.5 0 0 0-5.9 5.9L3 18l3 3 5.6-5.6a4.5 4.5 0 0 0 5.9-5.9L15 12l-3-3Z',
  undo: 'M9 14 4 9l5-5M4 9h10a6 6 0 0 1 0 12h-3',
  question: 'M9 9a3 3 0 1 1 4.2 2.8c-.8.4-1.2 1-1.2 2.2M12 17.5v.1',
  drop: 'M4 12h9M10 8l4 4-4 4M18 7v10',
} as const;

/** Only lessons draw this icon, so it is not among those that the first screen loads. */
export const DISK_PATH = 'M4 6a8 3 0 1 0 16 0a8 3 0 1 0-16 0v12a8 3 0 0 0 16 0V6';

/** A magnifier with a minus sign. */
export const LENS_PATH = 'M11 18a7 7 0 1 0 0-14a7 7 0 0 0 0 14M16 16l5 5M8 11h6';

export type IconName = keyof typeof ICON_PATHS;
/** An icon that is not in `ICON_PATHS`, given as its name and SVG path data. */
export type CustomIcon = readonly [name: string, d: string];

/** Draws an icon of `size` pixels centered on a point. */
export function drawIcon(
  pen: Pen,
  icon: IconName | CustomIcon,
  x: number,
  y: number,
  size: number,
  stroke: string,
): void {
  const scale = size / 24;
  const [name, d] = typeof icon === 'string' ? [icon, ICON_PATHS[icon]] : icon;
  pen.path(`icon-${name}`, 'icon', d, [x - size / 2, y - size / 2, scale], {
    stroke,
    width: size < 14 ? 1.5 : 1.75,
  });
}
