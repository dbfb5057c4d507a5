import type { MeasureText, Rect } from '../../../graphics/scene/drawing/display-list.ts';
import type { Pen } from '../../../graphics/scene/drawing/pen.ts';
import type { LandingDisplayOptions } from '../../../graphics/scene/landing/landing-moment.ts';
import { drawZones } from '../../../graphics/scene/landing/zones.ts';
import type { QuestionViewport } from '../../../graphics/scene/lesson-diagrams/question-viewport.ts';
import { drawPagesAlongRoute, drawRibbon } from '../../../graphics/scene/lesson-diagrams/ribbon.ts';
import {
  drawGroupHexagon,
  drawHexagonLabel,
  drawSegmentSector,
  hexagonRect,
  type SegmentSector,
  segmentSectorRect,
  segmentSectorsOf,
} from '../../../graphics/scene/lesson-diagrams/segments.ts';
import { createCanvasFont } from '../../../graphics/scene/theme/fonts.ts';
import { findHostView, isDownOrDestroyed } from '../../../status/components/nodes.ts';
import { formatList, plural } from '../../../text/format.ts';
import { createLayeredRenderer } from '../layered-renderer.ts';
import { powerHitTargets } from '../power-hit-targets.ts';
import type { QuestionMoment, QuestionRenderer } from '../question.ts';
import { clusterStatusInputs } from '../status-inputs.ts';
import { activeRepairsOf, downHostsInGroup } from './active-repairs.ts';
import { drawGossipArc } from './gossip-arc.ts';
import { lastCompletedRepair } from './last-repair.ts';
import { layoutRepair, type RepairLayout } from './layout.ts';
import { commitCountText, drawCommitCount, drawWriter } from './writer.ts';

/**
 * Page icons move along the ribbon from the source segment to the new one. This is the simulated
 * time that an icon takes to reach the position of the icon ahead of it.
 */
const PAGE_ANIMATION_PERIOD_US = 2_000_000;

/**
 * Returns the sectors of the new membership set, in which each replacement shows its copy progress.
 */
function newSetSectors(moment: QuestionMoment): readonly SegmentSector[] {
  const repairs = activeRepairsOf(moment.group);
  return segmentSectorsOf(moment).map((sector) => {
    const next = repairs.find(({ slot }) => slot === sector.slot)?.replacement;
    if (!next) return sector;
    const node = findHostView(moment.view, next.host);
    const appearance = node && isDownOrDestroyed(node) ? 'dead' : next.percent / 100;
    return { slot: sector.slot, host: next.host, appearance };
  });
}

const isFilling = ({ appearance }: SegmentSector): boolean => typeof appearance === 'number';

/** Draws the progress of the copy, which changes too often to be part of a cached layer. */
function drawCopyProgress(pen: Pen, { newSet }: RepairLayout, moment: QuestionMoment): void {
  if (!newSet) return;
  for (const sector of newSetSectors(moment).filter(isFilling))
    pen.withOwner(sector.host, 1, () => drawSegmentSector(pen, newSet, sector));
  const [first] = activeRepairsOf(moment.group);
  drawHexagonLabel(pen, newSet, {
    value: `${first?.replacement.percent ?? 0}%`,
    caption: 'copied',
  });
}

function drawSpareNodes(pen: Pen, { spares }: RepairLayout): void {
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
      const textStyle = {
        face: createCanvasFont('ui', 13, 500),
        fill: colors.muted,
        align: 'center',
      } as const;
      pen.text('kind', 'spare', box.x + box.w / 2, box.y + box.h + 16, textStyle);
    });
  }
}

function drawMemberSets(
  pen: Pen,
  layout: RepairLayout,
  moment: QuestionMoment,
  { narrow }: QuestionViewport,
): void {
  const { oldSet, newSet, scale } = layout;
  const upCount = 6 - downHostsInGroup(moment.view, moment.group).length;
  const caption = plural(upCount, 'segment');
  drawGroupHexagon(pen, oldSet, segmentSectorsOf(moment), { value: String(upCount), caption });
  drawSpareNodes(pen, layout);
  const last = lastCompletedRepair(moment);
  const [from, to] = [last?.gossipPeer, last?.host].map(
    (id) => moment.group.segments.find(({ host }) => host === id)?.slot,
  );
  if (from && to) drawGossipArc(pen, oldSet, from, to);
  if (!newSet) return;
  drawGroupHexagon(
    pen,
    newSet,
    newSetSectors(moment).filter((each) => !isFilling(each)),
    null,
  );
  if (narrow) return;
  const face = createCanvasFont('ui', Math.max(15, Math.round(20 * scale)), 600);
  const y = oldSet.y + oldSet.r + 56 * scale;
  const { text, muted } = pen.colors;
  const textStyle = { face, fill: text, align: 'center' } as const;
  pen.text('needs-old', '4 of the old set', oldSet.x, y, textStyle);
  pen.text('needs-new', '4 of the new set', newSet.x, y, textStyle);
  pen.text('and', 'and', (oldSet.x + newSet.x) / 2, y, { face, fill: muted, align: 'center' });
}

function entityBoxes(
  { oldSet, newSet, spares, writer }: RepairLayout,
  { group }: QuestionMoment,
): Readonly<Record<string, Rect>> {
  const memberBoxes = group.segments
    .slice(0, 6)
    .map(({ host, slot }) => [host, segmentSectorRect(oldSet, slot)]);
  const replacementBoxes = newSet
    ? activeRepairsOf(group).map(({ slot, replacement: { host } }) => [
        host,
        segmentSectorRect(newSet, slot),
      ])
    : [];
  return {
    group: hexagonRect(oldSet),
    ...(writer && { [writer.instance.id]: writer.box }),
    ...Object.fromEntries([...memberBoxes, ...replacementBoxes]),
    ...Object.fromEntries(spares.map(({ host, box }) => [host.id, box])),
  };
}

function describePicture(moment: QuestionMoment): string {
  const { view, group } = moment;
  const dead = downHostsInGroup(view, group).map(({ id }) => id);
  const state =
    dead.length === 0
      ? 'All are up.'
      : `${formatList(dead)} ${plural(dead.length, 'is', 'are')} down.`;
  const repairs = activeRepairsOf(group).map(
    ({ oldHost, replacement, source }) =>
      ` ${replacement.host} is replacing ${oldHost} and has copied ${replacement.percent}%${source ? ` from ${source}` : ''}.`,
  );
  const last = lastCompletedRepair(moment);
  const gossip = last?.gossipPeer
    ? ` ${last.host} caught up by gossip with ${last.gossipPeer}.`
    : '';
  return `A protection group of six segments. ${state}${repairs.join('')}${gossip} The writer has completed ${commitCountText(moment)}.`;
}

function layoutInputs(moment: QuestionMoment): readonly unknown[] {
  const { view, group } = moment;
  const inputs = [group.id, ...clusterStatusInputs(view), lastCompletedRepair(moment)?.gossipPeer];
  for (const { segment, replacement } of group.places)
    inputs.push(segment, replacement?.host, replacement?.source);
  return inputs;
}

function drawCopyStream(
  pen: Pen,
  { ribbon, scale }: RepairLayout,
  { shownUs }: LandingDisplayOptions,
): void {
  if (!ribbon) return;
  const count = Math.max(2, Math.round(ribbon.length / (110 * scale)));
  const phase = (shownUs % PAGE_ANIMATION_PERIOD_US) / PAGE_ANIMATION_PERIOD_US;
  pen.withOwner('fills', 1, () =>
    drawPagesAlongRoute(pen, ribbon, { count, phase, scale: 2.7 * scale }),
  );
}

/**
 * Creates the repair renderer. During a repair it shows the old and new membership sets. Data flows
 * to the new segment from a source segment that belongs to both sets.
 */
export const createRepairRenderer = (measure: MeasureText): QuestionRenderer =>
  createLayeredRenderer(measure, {
    layout: layoutRepair,
    drawGround: (pen, { oldSet, newSet }, { narrow, widthPx: w, heightPx: h }) => {
      if (newSet) pen.rect('area', 'band', { x: 0, y: 0, w, h }, 0, { fill: pen.colors.band });
      else drawZones(pen, { center: oldSet, narrow });
    },
    drawActors: (pen, layout, moment, viewport) => {
      const { ribbon, scale } = layout;
      const width = (viewport.narrow ? 30 : 56) * scale;
      if (ribbon) pen.withOwner('fills', 1, () => drawRibbon(pen, ribbon, width));
      drawWriter(pen, layout, moment);
      drawMemberSets(pen, layout, moment, viewport);
    },
    actorInputs: (layout) => [layout],
    drawFront: (pen, layout, moment, display) => {
      drawCopyProgress(pen, layout, moment);
      drawCopyStream(pen, layout, display);
      drawCommitCount(pen, layout, moment);
    },
    groundInputs: ({ newSet }) => [newSet === null],
    layoutInputs,
    boxes: entityBoxes,
    hitTargets: (layout, moment) => powerHitTargets(moment.view, entityBoxes(layout, moment)),
    describe: describePicture,
  });
