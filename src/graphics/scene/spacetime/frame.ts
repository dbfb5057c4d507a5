import { max, sort } from 'd3-array';
import type { NodeOutage } from '../../../analysis/spacetime/messages/message.ts';
import { isDownOrDestroyed } from '../../../status/components/nodes.ts';
import { formatMillis, formatShortDuration } from '../../../text/time.ts';
import { rect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { canvasFonts } from '../theme/fonts.ts';
import { axisIntervalsBetween, axisStartUs, timeAxisTicks } from './axis/time-axis.ts';
import type { Lane } from './lanes.ts';
import type { SpacetimeLayout } from './spacetime-types.ts';

export function drawLaneBackground(pen: Pen, layout: SpacetimeLayout): void {
  const { colors } = pen;
  const { lanes, widthPx, leftPx, bottomPx, history } = layout;
  drawZoneBands(pen, layout, 'zone', widthPx);
  for (const { fromUs, x } of visibleCollapsedIntervals(layout))
    pen.rect(`cut ${fromUs}`, 'band', rect(x - 3, 0, 6, bottomPx), 0, { fill: colors.stage });
  for (const lane of lanes.all) drawLane(pen, layout, lane);
  const dashed = { stroke: colors.failStroke, width: 1.75, dash: [5, 4] };
  for (const { name, x, y, w } of visibleOutages(layout)) {
    pen.rect(name, 'state', rect(x, y - 2, w, 4), 0, { fill: colors.band });
    pen.lines(`${name} line`, 'state', [x, y, x + w, y], dashed);
  }
  if (history.activePeriods.length > 0 || layout.options.excerpt) return;
  const textStyle = { face: 'client', align: 'center', maxWidth: widthPx - leftPx } as const;
  pen.text('nothing', 'Press W to write a row.', (leftPx + widthPx) / 2, bottomPx / 2, textStyle);
}

function drawZoneBands(pen: Pen, { lanes }: SpacetimeLayout, name: string, w: number): void {
  for (const { zone, y, h } of lanes.bands)
    pen.rect(`${name} ${zone}`, 'band', rect(0, y, w, h), 0, { fill: pen.colors.band });
}

const causalPastEndUs = ({ cone }: SpacetimeLayout, { actors }: Lane): number | undefined =>
  max(actors, (actor) => cone?.lastEventUs.get(actor));

/** Draws a lane up to the current time. The part inside the causal cone is drawn bold. */
function drawLane(pen: Pen, layout: SpacetimeLayout, lane: Lane): void {
  const { id, y, kind } = lane;
  const { leftPx, widthPx, options, xOf } = layout;
  const faint = { fill: kind === 'others' ? pen.colors.line : pen.colors.ghost };
  const lengthPx = Math.min(widthPx, xOf(options.nowUs)) - leftPx;
  pen.rect(`lane ${id}`, 'ruler', rect(leftPx, y - 0.5, lengthPx, 1), 0, faint);
  const untilUs = causalPastEndUs(layout, lane);
  const causalPastPx = untilUs === undefined ? 0 : xOf(untilUs) - leftPx;
  if (causalPastPx > 0)
    pen.rect(`past ${id}`, 'ruler', rect(leftPx, y - 1, causalPastPx, 2), 0, {
      fill: pen.colors.text,
    });
}

export function visibleOutages(layout: SpacetimeLayout) {
  const { history, lanes, options, xOf, leftPx, widthPx } = layout;
  const outages = history.outages.concat(options.excerpt ? [] : unrecordedOutages(layout));
  return outages.flatMap(({ id, fromUs, toUs }) => {
    const lane = lanes.forActor(id);
    const x = Math.max(leftPx, xOf(fromUs));
    const w = Math.min(widthPx, xOf(toUs ?? options.nowUs)) - x;
    if (lane === null || lane.kind === 'others' || w <= 0) return [];
    return { name: `down ${id} ${fromUs}`, x, y: lane.y, w };
  });
}

/**
 * Returns outages for nodes that are down but have no ongoing outage in the retained history. They
 * are drawn from the start of the axis.
 */
function unrecordedOutages({ view, history, axis }: SpacetimeLayout): readonly NodeOutage[] {
  const recorded = new Set(history.outages.flatMap(({ id, toUs }) => (toUs === null ? id : [])));
  const down = [...view.hosts, ...view.instances].filter(
    (node) => isDownOrDestroyed(node) && !recorded.has(node.id),
  );
  const fromUs = axisStartUs(axis);
  return down.map(({ id }) => ({ id, fromUs, toUs: null }));
}

const visibleCollapsedIntervals = ({ axis, scrollPx, widthPx, leftPx }: SpacetimeLayout) =>
  axisIntervalsBetween(axis, scrollPx, scrollPx + widthPx - leftPx)
    .filter(({ collapsed }) => collapsed)
    .map((interval) => ({
      ...interval,
      x: leftPx + (interval.fromPx + interval.toPx) / 2 - scrollPx,
    }))
    .filter(({ x }) => x > leftPx + 3 && x < widthPx);

/**
 * Draws the lane names in an opaque left margin, which covers any content that has scrolled under
 * it.
 */
export function drawLaneNames(pen: Pen, layout: SpacetimeLayout): void {
  const { lanes, leftPx, heightPx } = layout;
  // The margin stops short of the scrolling area, so that the two share no pixels.
  const w = leftPx - 3;
  pen.rect('margin', 'frame', rect(0, 0, w, heightPx), 0, { fill: pen.colors.stage });
  drawZoneBands(pen, layout, 'margin', w);
  const hasRoom = lanes.stepPx >= canvasFonts.name.size;
  for (const lane of lanes.all)
    if (hasRoom || lane.id === lanes.writerId) drawLaneName(pen, layout, lane);
  // With too many lanes to name, their zones are named instead.
  for (const { zone, y } of hasRoom ? [] : lanes.bands)
    pen.text(`zone name ${zone}`, `AZ ${zone}`, layout.narrow ? 8 : 24, y + 14, { face: 'dense' });
}

function drawLaneName(pen: Pen, layout: SpacetimeLayout, lane: Lane): void {
  const { colors } = pen;
  const { lanes, narrow, options, cone } = layout;
  const { id, name, kind, y, actors } = lane;
  const isFaint =
    kind === 'others' ||
    (kind !== 'clients' && cone !== null && causalPastEndUs(layout, lane) === undefined);
  const face = narrow || lanes.stepPx < 24 ? 'name' : 'countSmall';
  const fill = isFaint ? colors.muted : colors.text;
  const x = narrow ? 8 : 24;
  pen.text(`name ${id}`, name, x, y + 5, {
    face: kind === 'others' ? 'dense' : face,
    fill: actors.includes(options.selected?.id ?? '') ? colors.selected : fill,
  });
  if (id === lanes.writerId && name === id && lanes.stepPx >= 32)
    pen.text('role', 'writer', x, y + 18);
}

const TICK_SPACING_PX = 160;

/** Draws the time ticks below the lanes, and the duration of each collapsed idle interval. */
export function drawTimeAxis(pen: Pen, layout: SpacetimeLayout): void {
  const { colors } = pen;
  const { axis, scrollPx, widthPx, leftPx, bottomPx, narrow, xOf } = layout;
  const spacingPx = narrow ? TICK_SPACING_PX / 2 : TICK_SPACING_PX;
  const ticks = timeAxisTicks(axis, scrollPx, scrollPx + widthPx - leftPx, spacingPx);
  const digits = [1_000, 100, 10, 1].findIndex((unitUs) => ticks.every((us) => us % unitUs === 0));
  const texts = [
    // The longest pauses get their labels first.
    ...sort(visibleCollapsedIntervals(layout), ({ fromUs, toUs }) => fromUs - toUs).map(
      ({ x, fromUs, toUs }) => ({ x, text: `+${formatShortDuration(toUs - fromUs)}`, us: null }),
    ),
    ...ticks.map((us) => ({ x: xOf(us), text: formatMillis(us, digits), us })),
  ];
  const occupied: (readonly [number, number])[] = [];
  for (const { x, text, us } of texts) {
    const half = pen.widthOf(text, 'figure') / 2 + 5;
    const isOutside = x - half + 5 < leftPx || x + half > widthPx;
    if (isOutside || occupied.some(([from, to]) => x + half > from && x - half < to)) continue;
    occupied.push([x - half, x + half]);
    const tickX = Math.round(x) + 0.5;
    if (us !== null)
      pen.lines(`tick ${us}`, 'ruler', [tickX, bottomPx, tickX, bottomPx + 6], {
        stroke: colors.muted,
        width: 1.25,
      });
    const textStyle = {
      face: 'figure',
      fill: us === null ? colors.faint : colors.muted,
      align: 'center',
    } as const;
    pen.text(`time ${occupied.length}`, text, x, bottomPx + 21, textStyle);
  }
}
