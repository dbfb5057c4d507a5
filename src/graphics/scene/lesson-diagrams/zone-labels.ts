import type { ZoneView } from '../../../sim/aurora/view/view.ts';
import type { Rect } from '../drawing/display-list.ts';
import { drawIcon } from '../drawing/icons.ts';
import type { Pen } from '../drawing/pen.ts';
import type { LandingLayout } from '../landing/layout.ts';
import { canvasFonts } from '../theme/fonts.ts';
import { centeredRect, type QuestionViewport } from './question-viewport.ts';

/** The size of an AZ's label, including its power icon. */
const [WIDTH_PX, HEIGHT_PX] = [68, 32];

/** The box of each Availability Zone's label, by its letter. */
export type ZoneLabelBoxes = Readonly<Record<string, Rect>>;

/**
 * The center of each AZ's label in design coordinates, beside the hexagon and inside that AZ's
 * wedge.
 */
const WIDE_POSITIONS = { A: [246, 414], B: [720, 578], C: [1_194, 414] } as const;
const NARROW_POSITIONS = { A: [40, 380], B: [195, 448], C: [350, 380] } as const;

/** Returns the label bounds for a diagram that shows a hexagon without node cards. */
export const zoneLabelsAroundHexagon = ({ narrow, toScreen }: QuestionViewport): ZoneLabelBoxes =>
  Object.fromEntries(
    Object.entries(narrow ? NARROW_POSITIONS : WIDE_POSITIONS).map(([az, [x, y]]) => [
      az,
      centeredRect(toScreen(x, y), WIDTH_PX, HEIGHT_PX),
    ]),
  );

/**
 * Returns label bounds between the two storage nodes of each Availability Zone, or around the
 * hexagon if they do not fit there.
 */
export const zoneLabelsBetweenNodes = (
  { zones }: LandingLayout,
  viewport: QuestionViewport,
): ZoneLabelBoxes =>
  zones.length === 0
    ? zoneLabelsAroundHexagon(viewport)
    : Object.fromEntries(zones.map((zone) => [zone.az, centeredRect(zone, WIDTH_PX, HEIGHT_PX)]));

/** Draws each AZ's name and power icon. */
export function drawZoneLabels(pen: Pen, zones: readonly ZoneView[], boxes: ZoneLabelBoxes): void {
  const { colors } = pen;
  for (const { az, state } of zones) {
    const box = boxes[az];
    if (!box) continue;
    const isDown = state === 'down';
    const y = box.y + HEIGHT_PX / 2;
    const prefixWidth = pen.measure('AZ ', canvasFonts.dense.font);
    pen.withOwner(`zone:${az}`, 1, () => {
      const fill = isDown ? colors.failText : colors.muted;
      pen.text('word', 'AZ', box.x + 8, y + 5, { face: 'dense', fill });
      pen.text('name', az, box.x + 8 + prefixWidth, y + 5, { face: 'name', fill });
      const x = box.x + WIDTH_PX - 12;
      drawIcon(pen, 'power', x, y, 15, isDown ? colors.failText : colors.faint);
    });
  }
}
