import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { isZoneDown, type ZoneStatus, zoneStatus } from '../../../status/components/zones.ts';
import { drawPowerButton, drawPowerButtonHighlight } from '../cluster-parts/power.ts';
import { focusedGroup } from '../cluster-parts/quorum-sets.ts';
import type { DisplayOptions } from '../drawing/display-options.ts';
import { bottom, center, rect, right } from '../drawing/geometry.ts';
import { drawIcon } from '../drawing/icons.ts';
import type { Pen } from '../drawing/pen.ts';
import type { ClusterLayout, ZoneLayout } from '../layout/layout-types.ts';
import { drawWires } from './wires.ts';

const HATCH_PX = 17;
const ICON_PX = 13;

/** Draws an Availability Zone's column. A failed zone is hatched, except behind its name. */
function drawBand(pen: Pen, { band, header }: ZoneLayout, isDown: boolean): void {
  const { colors } = pen;
  pen.rect('band', 'band', band, 0, { fill: colors.band });
  if (!isDown) return;
  pen.hatch('down', band, 0, colors.failStroke, 0.24, HATCH_PX);
  const background = rect(header.x + 6, header.y + 7, header.w - 10, header.h - 14);
  pen.rect('name-ground', 'band', background, 0, { fill: colors.band });
}

/** Draws an Availability Zone's name, its power button and, if needed, its status. */
function drawZoneHeader(
  pen: Pen,
  place: ZoneLayout,
  status: ZoneStatus,
  options: DisplayOptions,
  narrow: boolean,
): void {
  const { colors } = pen;
  const { az, band, header } = place;
  const isDown = status.name === 'down';
  const [prefixFont, nameFont] = narrow
    ? (['dense', 'name'] as const)
    : (['client', 'clientName'] as const);
  const x = band.x + (narrow ? 8 : 16);
  const y = center(header).y + 5;
  const faint = isDown ? colors.failText : colors.muted;
  const prefixWidth = pen.text('word', 'AZ', x, y, { face: prefixFont, fill: faint }) + 4;
  const fill = isDown ? colors.failText : colors.text;
  const end = x + prefixWidth + pen.text('name', az, x + prefixWidth, y, { face: nameFont, fill });
  const power = { x: right(header) - header.h / 2, y: y - 5 };
  drawPowerButton(pen, power, narrow ? 15 : 17, isDown);
  if (options.awaited === az) drawPowerButtonHighlight(pen, power, 17);
  // A zone that is fully or partly down needs no status label, because its nodes show which of them
  // are down.
  if (!isDown && status.name !== 'partly down')
    drawZoneStatus(pen, place, status, narrow ? end + 9 : right(header), y);
}

/**
 * Draws a zone's status icon and label. A narrow layout has room only for the icon, between the
 * name and the power button.
 */
function drawZoneStatus(
  pen: Pen,
  { band, header }: ZoneLayout,
  { icon, tone, label }: ZoneStatus,
  x: number,
  y: number,
): void {
  if (icon === null) return;
  const fill = tone === 'fail' ? pen.colors.failText : pen.colors.warnText;
  drawIcon(pen, icon, x, y - 5, ICON_PX, fill);
  if (x < right(header)) return;
  pen.text('state', label, x + 10, y, { face: 'dense', fill, maxWidth: right(band) - x - 18 });
}

/** The number of strips in the fade, which is enough to avoid visible banding. */
const FADE_STEPS = 12;

/** Fades the zone columns into the background below the storage nodes. */
function drawFade(pen: Pen, { viewport, hosts }: ClusterLayout): void {
  const { widthPx, heightPx } = viewport;
  const top = Math.max(0, ...[...hosts.values()].map((host) => bottom(host.rect))) + 8;
  const step = (heightPx - top) / FADE_STEPS;
  if (step < 1) return;
  for (let k = 0; k < FADE_STEPS; k++) {
    const y = Math.round(top + k * step);
    const strip = rect(0, y, widthPx, Math.round(top + (k + 1) * step) - y);
    pen.rect(`fade-${k}`, 'band', strip, 0, { fill: pen.colors.stage }, (k + 1) / FADE_STEPS);
  }
}

/**
 * Draws the `ground` layer: the Availability Zones, their headers and the wires. It depends on the
 * state of zones and nodes, but not on time.
 */
export function drawClusterBackground(
  pen: Pen,
  view: ClusterView,
  layout: ClusterLayout,
  options: DisplayOptions,
): void {
  for (const place of layout.zones)
    pen.withOwner(place.az, 1, () => drawBand(pen, place, isZoneDown(view, place.az)));
  drawFade(pen, layout);
  for (const zone of view.zones) {
    const place = layout.zones.find(({ az }) => az === zone.az);
    if (!place) continue;
    const status = zoneStatus(view, zone);
    pen.withOwner(zone.az, 1, () => drawZoneHeader(pen, place, status, options, layout.narrow));
  }
  drawWires(pen, view, layout, options);
}

/**
 * Returns a key for the state that the `ground` layer depends on. The layer can be reused while the
 * key is unchanged.
 */
export function backgroundCacheKey(view: ClusterView, options: DisplayOptions): string {
  const { zones, hosts, instances } = view;
  const group = focusedGroup(view, options.focusGroup);
  return [
    options.awaited,
    ...zones.map(({ state }) => state),
    ...hosts.map(({ state, isolated }) => `${state}${isolated}`),
    ...instances.map(({ state, role, recovery }) => {
      const answered = recovery?.groups.flatMap((each) => each.answered) ?? [];
      return `${state} ${role} ${answered.join(' ')}`;
    }),
    group?.id,
    group?.segments.length,
  ].join();
}
