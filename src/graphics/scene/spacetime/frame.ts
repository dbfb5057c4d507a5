import { max } from 'd3-array';
import type { NodeOutage } from '../../../analysis/history/messages/message.ts';
import { isDownOrDestroyed } from '../../../status/components/machines.ts';
import { durationText } from '../drawing/amount-words.ts';
import { rect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import { faces } from '../theme/fonts.ts';
import { axisTicks, beginOf, stretchesIn } from './axis.ts';
import type { Lane } from './lanes.ts';
import type { SpacetimePlan } from './seen.ts';

/** Zones, lanes, and what was down. */
export function drawLaneFrame(pen: Pen, plan: SpacetimePlan): void {
  const { colors } = pen;
  const { lanes, widthPx, leftPx, bottomPx, history } = plan;
  drawBands(pen, plan, 'zone', widthPx);
  for (const { fromUs, x } of foldsIn(plan))
    pen.rect(`cut ${fromUs}`, 'band', rect(x - 3, 0, 6, bottomPx), 0, { fill: colors.stage });
  for (const lane of lanes.all) if (lane.kind !== 'clients') drawLane(pen, plan, lane);
  for (const outage of [...history.outages, ...olderOutages(plan)]) drawOutage(pen, plan, outage);
  if (history.activePeriods.length > 0) return;
  const how = {
    face: 'client',
    fill: colors.muted,
    align: 'center',
    maxWidth: widthPx - leftPx,
  } as const;
  pen.text('nothing', 'Press W to write a row.', (leftPx + widthPx) / 2, bottomPx / 2, how);
}

function drawBands(pen: Pen, { lanes }: SpacetimePlan, name: string, w: number): void {
  for (const { zone, y, h } of lanes.bands)
    pen.rect(`${name} ${zone}`, 'band', rect(0, y, w, h), 0, { fill: pen.colors.band });
}

/** Until when anything on a lane could have affected what the picture is about; undefined when nothing could. */
const inkedUs = ({ cone }: SpacetimePlan, { actors }: Lane): number | undefined =>
  max(actors, (actor) => cone?.lastEventUs.get(actor));

/** A lane ends at the present, and is in ink as far as it could matter. */
function drawLane(pen: Pen, plan: SpacetimePlan, lane: Lane): void {
  const { id, y, kind } = lane;
  const { leftPx, widthPx, options, xOf } = plan;
  const faint = { fill: kind === 'others' ? pen.colors.line : pen.colors.ghost };
  const lengthPx = Math.min(widthPx, xOf(options.nowUs)) - leftPx;
  pen.rect(`lane ${id}`, 'ruler', rect(leftPx, y - 0.5, lengthPx, 1), 0, faint);
  const untilUs = inkedUs(plan, lane);
  const inkedPx = untilUs === undefined ? 0 : xOf(untilUs) - leftPx;
  if (inkedPx > 0)
    pen.rect(`past ${id}`, 'ruler', rect(leftPx, y - 1, inkedPx, 2), 0, { fill: pen.colors.text });
}

function drawOutage(pen: Pen, plan: SpacetimePlan, { id, fromUs, toUs }: NodeOutage): void {
  const { colors } = pen;
  const { lanes, options, xOf, leftPx, widthPx } = plan;
  const lane = lanes.of(id);
  const x = Math.max(leftPx, xOf(fromUs));
  const w = Math.min(widthPx, xOf(toUs ?? options.nowUs)) - x;
  if (lane === null || lane.kind === 'others' || w <= 0) return;
  const name = `down ${id} ${fromUs}`;
  pen.rect(name, 'state', rect(x, lane.y - 2, w, 4), 0, { fill: colors.band });
  const dashed = { stroke: colors.failStroke, width: 1.75, dash: [5, 4] };
  pen.lines(`${name} line`, 'state', [x, lane.y, x + w, lane.y], dashed);
}

/** What is down now, though nothing that is kept tells since when. */
function olderOutages({ view, history, axis }: SpacetimePlan): readonly NodeOutage[] {
  const recorded = new Set(history.outages.flatMap(({ id, toUs }) => (toUs === null ? id : [])));
  const down = [...view.hosts, ...view.instances].filter(
    (node) => isDownOrDestroyed(node) && !recorded.has(node.id),
  );
  const fromUs = beginOf(axis);
  return down.map(({ id }) => ({ id, fromUs, toUs: null }));
}

/** Where idle time is cut out. */
const foldsIn = ({ axis, scrollPx, widthPx, leftPx }: SpacetimePlan) =>
  stretchesIn(axis, scrollPx, scrollPx + widthPx - leftPx)
    .filter(({ folded }) => folded)
    .map((fold) => ({ ...fold, x: leftPx + (fold.fromPx + fold.toPx) / 2 - scrollPx }))
    .filter(({ x }) => x > leftPx + 3 && x < widthPx);

/** Whose lanes these are, above whatever has scrolled away. */
export function drawLaneNames(pen: Pen, plan: SpacetimePlan): void {
  const { lanes, leftPx, heightPx } = plan;
  // No pixel is shared with what scrolls.
  const w = leftPx - 3;
  pen.rect('margin', 'frame', rect(0, 0, w, heightPx), 0, { fill: pen.colors.stage });
  drawBands(pen, plan, 'margin', w);
  if (lanes.stepPx >= faces.name.size) for (const lane of lanes.all) drawName(pen, plan, lane);
}

function drawName(pen: Pen, plan: SpacetimePlan, lane: Lane): void {
  const { colors } = pen;
  const { lanes, narrow, options, cone } = plan;
  const { id, name, kind, y, actors } = lane;
  const isFaint = kind === 'others' || (cone !== null && inkedUs(plan, lane) === undefined);
  const face = narrow || lanes.stepPx < 24 ? 'name' : 'countSmall';
  const fill = isFaint ? colors.muted : colors.text;
  pen.text(`name ${id}`, name, narrow ? 8 : 24, y + 5, {
    face: kind === 'others' ? 'dense' : face,
    fill: actors.includes(options.selected?.id ?? '') ? colors.selected : fill,
  });
}

const TICKS_APART_PX = 160;

/** The time below the lanes. */
export function drawTimes(pen: Pen, plan: SpacetimePlan): void {
  const { colors } = pen;
  const { axis, scrollPx, widthPx, leftPx, bottomPx, narrow, xOf } = plan;
  const apartPx = narrow ? TICKS_APART_PX / 2 : TICKS_APART_PX;
  const ticks = axisTicks(axis, scrollPx, scrollPx + widthPx - leftPx, apartPx);
  const digits = [1_000, 100, 10, 1].findIndex((unitUs) => ticks.every((us) => us % unitUs === 0));
  const texts = [
    ...foldsIn(plan).map(({ x, fromUs, toUs }) => ({
      x,
      text: `+${durationText(toUs - fromUs)}`,
      us: null,
    })),
    ...ticks.map((us) => ({ x: xOf(us), text: `${(us / 1_000).toFixed(digits)} ms`, us })),
  ];
  const taken: (readonly [number, number])[] = [];
  for (const { x, text, us } of texts) {
    const half = pen.measure(text, faces.figure.font) / 2 + 5;
    const isOutside = x - half + 5 < leftPx || x + half > widthPx;
    if (isOutside || taken.some(([from, to]) => x + half > from && x - half < to)) continue;
    taken.push([x - half, x + half]);
    const at = Math.round(x) + 0.5;
    if (us !== null)
      pen.lines(`tick ${us}`, 'ruler', [at, bottomPx, at, bottomPx + 6], {
        stroke: colors.muted,
        width: 1.25,
      });
    const how = {
      face: 'figure',
      fill: us === null ? colors.faint : colors.muted,
      align: 'center',
    } as const;
    pen.text(`time ${taken.length}`, text, x, bottomPx + 21, how);
  }
}
