import type { MeasureText, Rect } from '../../../graphics/scene/drawing/display.ts';
import type { Pen } from '../../../graphics/scene/drawing/pen.ts';
import { drawZones } from '../../../graphics/scene/landing/ground.ts';
import type { LandingDisplayOptions } from '../../../graphics/scene/landing/simple-moment.ts';
import { createCanvasFont } from '../../../graphics/scene/theme/fonts.ts';
import {
  drawGroupHexagon,
  hexagonRect,
  type SegmentSector,
  segmentSectorRect,
  segmentSectorsOf,
} from '../../../graphics/scene/world/copies.ts';
import type { QuestionViewport } from '../../../graphics/scene/world/question-room.ts';
import { drawPagesAlongRoute, drawRibbon } from '../../../graphics/scene/world/ribbon.ts';
import { findHostView, isDownOrDestroyed } from '../../../status/components/machines.ts';
import { formatList, plural } from '../../../text/format.ts';
import { layered } from '../layered.ts';
import { powerHitTargets } from '../machine-spots.ts';
import type { DrawMoment, Moment } from '../question.ts';
import { drawGossipArc } from './gossip-arc.ts';
import { lastRepair } from './last-repair.ts';
import { deadIn, repairsOf } from './repairs.ts';
import { type Sets, setsOf } from './sets.ts';

/** How long a sheet takes to where the next one was. */
const APART_US = 2_000_000;

/** The six that will count. */
function newSetSectors(moment: Moment): readonly SegmentSector[] {
  const repairs = repairsOf(moment.group);
  return segmentSectorsOf(moment).map((sector) => {
    const next = repairs.find(({ slot }) => slot === sector.slot)?.next;
    if (!next) return sector;
    const node = findHostView(moment.view, next.host);
    const appearance = node && isDownOrDestroyed(node) ? 'dead' : next.percent / 100;
    return { slot: sector.slot, host: next.host, appearance };
  });
}

/** Machines that have no copy. */
function drawSpares(pen: Pen, { spares }: Sets): void {
  const { colors } = pen;
  for (const { host, box } of spares) {
    const isDead = isDownOrDestroyed(host);
    const stroke = isDead ? colors.failStroke : colors.lineStrong;
    pen.withOwner(host.id, 1, () => {
      const outline = { fill: colors.surface, stroke, width: 1.5, dash: isDead ? [5, 4] : [1, 5] };
      pen.rect('plate', 'frame', box, 8, outline);
      if (isDead) pen.hatch('down', box, 8, colors.fail, 0.4);
      pen.text('name', host.id, box.x + box.w / 2, box.y + box.h / 2 + 5, {
        face: createCanvasFont('ui', 15, 650),
        fill: isDead ? colors.failText : colors.muted,
        align: 'center',
      });
      if (isDead) return;
      const how = {
        face: createCanvasFont('ui', 13, 500),
        fill: colors.muted,
        align: 'center',
      } as const;
      pen.text('kind', 'spare', box.x + box.w / 2, box.y + box.h + 16, how);
    });
  }
}

function drawSets(pen: Pen, sets: Sets, moment: Moment, { narrow }: QuestionViewport): void {
  const { now, next, k } = sets;
  const left = 6 - deadIn(moment.view, moment.group).length;
  const caption = left === 6 ? 'segments' : 'left';
  drawGroupHexagon(pen, now, segmentSectorsOf(moment), { value: String(left), caption });
  drawSpares(pen, sets);
  const last = lastRepair(moment);
  const [from, to] = [last?.gossipPeer, last?.host].map(
    (id) => moment.group.segments.find(({ host }) => host === id)?.slot,
  );
  if (from && to) drawGossipArc(pen, now, from, to);
  if (!next) return;
  const [first] = repairsOf(moment.group);
  drawGroupHexagon(pen, next, newSetSectors(moment), {
    value: `${first?.next.percent ?? 0}%`,
    caption: 'copied',
  });
  if (narrow) return;
  const face = createCanvasFont('ui', Math.max(15, Math.round(20 * k)), 600);
  const y = now.y + now.r + 56 * k;
  const { text, muted } = pen.colors;
  const how = { face, fill: text, align: 'center' } as const;
  pen.text('needs-old', '4 of the old set', now.x, y, how);
  pen.text('needs-new', '4 of the new set', next.x, y, how);
  pen.text('and', 'and', (now.x + next.x) / 2, y, { face, fill: muted, align: 'center' });
}

function placesOf({ now, next, spares }: Sets, { group }: Moment): Readonly<Record<string, Rect>> {
  const memberBoxes = group.segments
    .slice(0, 6)
    .map(({ host, slot }) => [host, segmentSectorRect(now, slot)]);
  const coming = next
    ? repairsOf(group).map(({ slot, next: { host } }) => [host, segmentSectorRect(next, slot)])
    : [];
  return {
    group: hexagonRect(now),
    ...Object.fromEntries([...memberBoxes, ...coming]),
    ...Object.fromEntries(spares.map(({ host, box }) => [host.id, box])),
  };
}

function described(moment: Moment): string {
  const { view, group } = moment;
  const dead = deadIn(view, group).map(({ id }) => id);
  const state =
    dead.length === 0
      ? 'All are up.'
      : `${formatList(dead)} ${plural(dead.length, 'is', 'are')} down.`;
  const repairs = repairsOf(group).map(
    ({ old, next, source }) =>
      ` ${next.host} is replacing ${old} and has copied ${next.percent}%${source ? ` from ${source}` : ''}.`,
  );
  const last = lastRepair(moment);
  const gossip = last?.gossipPeer
    ? ` ${last.host} caught up by gossip with ${last.gossipPeer}.`
    : '';
  return `A protection group of six segments. ${state}${repairs.join('')}${gossip}`;
}

function drawFilling(pen: Pen, { ribbon, k }: Sets, { shownUs }: LandingDisplayOptions): void {
  if (!ribbon) return;
  const count = Math.max(2, Math.round(ribbon.length / (110 * k)));
  const phase = (shownUs % APART_US) / APART_US;
  pen.withOwner('fills', 1, () =>
    drawPagesAlongRoute(pen, ribbon, { count, phase, scale: 2.7 * k }),
  );
}

/** Two sets of six, which differ in one; a copy that they share fills it. */
export const repairPicture = (measure: MeasureText): DrawMoment =>
  layered(measure, {
    layout: setsOf,
    ground: (pen, { now, next }, { narrow, widthPx: w, heightPx: h }) => {
      if (next) pen.rect('area', 'band', { x: 0, y: 0, w, h }, 0, { fill: pen.colors.band });
      else drawZones(pen, { center: now, narrow, zones: [], short: true });
    },
    actors: (pen, sets, moment, viewport) => {
      const { ribbon, k } = sets;
      const width = (viewport.narrow ? 30 : 56) * k;
      if (ribbon) pen.withOwner('fills', 1, () => drawRibbon(pen, ribbon, width));
      drawSets(pen, sets, moment, viewport);
    },
    front: (pen, sets, _, display) => drawFilling(pen, sets, display),
    places: placesOf,
    hitTargets: (sets, moment) => powerHitTargets(moment.view, placesOf(sets, moment)),
    describe: described,
  });
