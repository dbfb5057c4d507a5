import type { ZoneStatus } from '../../../status/components/zones.ts';
import { findZoneView, hasRunningInstance, zoneStatus } from '../../../status/components/zones.ts';
import { center, overlaps } from '../drawing/geometry.ts';
import { drawIcon } from '../drawing/icons.ts';
import type { Pen } from '../drawing/pen.ts';
import { canvasFonts } from '../theme/fonts.ts';
import { clientInstance } from './instances.ts';
import type { LandingMoment } from './landing-moment.ts';
import type { LandingLayout } from './layout.ts';
import { MIN_ZONE_LABEL_PX, type ZoneLabel } from './zone-layout.ts';

const ICON_PX = 15;
const ICON_GAP_PX = 5;
/** A narrower label uses smaller type. */
const LARGE_TYPE_MIN_WIDTH_PX = 120;

/** Returns the AZs' labels. A label moves aside while the client shares its line. */
export function placeZoneLabels(
  moment: LandingMoment,
  { zones, seats }: LandingLayout,
): readonly ZoneLabel[] {
  return zones.map(({ az, box }) => {
    const { clientRow } = seats[az];
    return az === clientInstance(moment)?.az && overlaps(box, clientRow)
      ? { az, box: { ...box, x: clientRow.x - MIN_ZONE_LABEL_PX, w: MIN_ZONE_LABEL_PX } }
      : { az, box };
  });
}

/** Returns the status of an AZ that has failed as a whole, and null for any other AZ. */
export function zoneFailure({ view }: LandingMoment, az: string): ZoneStatus | null {
  const zone = findZoneView(view, az);
  const status = zone && zoneStatus(view, zone);
  if (status?.name === 'down' && hasRunningInstance(view, az)) return null;
  return !status || status.name === 'healthy' || status.name === 'partly down' ? null : status;
}

function drawZoneLabel(pen: Pen, { az, box }: ZoneLabel, failure: ZoneStatus | null): void {
  const { colors } = pen;
  const [face, nameFace] =
    box.w < LARGE_TYPE_MIN_WIDTH_PX
      ? [canvasFonts.dense, canvasFonts.name]
      : [canvasFonts.client, canvasFonts.clientName];
  const widthOf = (text: string): number => pen.measure(text, face.font);
  const nameW = pen.measure(az, nameFace.font);
  const fixedW = nameW + ICON_GAP_PX + ICON_PX;
  const states = failure ? [` is ${failure.label}`, ` ${failure.label}`, ''] : [''];
  const state = pen.pickFittingText(states, face, box.w - fixedW - widthOf('AZ '));
  const prefixes = ['Availability Zone ', 'AZ '];
  const prefix = pen.pickFittingText(prefixes, face, box.w - fixedW - widthOf(state));
  const { x, y } = center(box);
  const width = widthOf(prefix) + fixedW + widthOf(state);
  const nameX = x - width / 2 + widthOf(prefix);
  const [fill, iconColor] = failure
    ? [colors.failText, colors.failText]
    : [colors.muted, colors.faint];
  pen.text('word', prefix.trim(), x - width / 2, y + 5, { face, fill });
  pen.text('name', az, nameX, y + 5, { face: nameFace, fill });
  pen.text('state', state.trim(), nameX + nameW + widthOf(' '), y + 5, { face, fill });
  // If the status does not fit in words, its icon replaces the power icon.
  const icon = (state ? null : failure?.icon) ?? 'power';
  drawIcon(pen, icon, x + (width - ICON_PX) / 2, y, ICON_PX, iconColor);
}

/** Draws each AZ's name and power icon, and its status if it has failed. */
export function drawZoneLabels(pen: Pen, moment: LandingMoment, layout: LandingLayout): void {
  for (const label of placeZoneLabels(moment, layout))
    pen.withOwner(`zone:${label.az}`, 1, () =>
      drawZoneLabel(pen, label, zoneFailure(moment, label.az)),
    );
}
