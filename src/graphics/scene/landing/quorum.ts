import type { QuorumMeterView } from '../../../sim/aurora/view/view.ts';
import { plural } from '../../../text/format.ts';
import type { PaintStyle, Point } from '../drawing/display-list.ts';
import { clamp } from '../drawing/geometry.ts';
import { hexagonPath, sectorCenter, sectorPath } from '../drawing/hexagon.ts';
import type { Pen } from '../drawing/pen.ts';
import { sectorHatchPath } from '../drawing/sector-hatch.ts';
import { type CanvasFontName, canvasFonts } from '../theme/fonts.ts';
import type { SceneColors } from '../theme/scene-colors.ts';
import type { AckTally } from './ack-tally.ts';
import { drawCountWithUnit } from './count-with-unit.ts';
import type { LandingLayout } from './layout.ts';

type SlotState = QuorumMeterView['slots'][number]['state'] | 'read';

/** One sector of the quorum hexagon. */
export interface QuorumSlot {
  readonly slot: string;
  readonly name: string;
  readonly state: SlotState;
  /** True if the segment's ack counts toward the quorum, even if its node has since failed. */
  readonly acked: boolean;
}

/**
 * Returns a sector's style. The sector is only outlined until its ack arrives, and is then filled.
 */
function slotStyle(state: SlotState, colors: SceneColors): PaintStyle {
  switch (state) {
    case 'acked':
      return { fill: colors.ack };
    case 'read':
      return { stroke: colors.pageStroke, width: 3 };
    case 'stored':
      return { stroke: colors.ackStroke, width: 2 };
    case 'sent':
      return { stroke: colors.redoStroke, width: 1.75 };
    case 'down':
      return { stroke: colors.failStroke, width: 1.5, dash: [5, 4] };
    case 'missing':
      return { stroke: colors.ghost, width: 1.25 };
  }
}

const slotLabelColor = (state: SlotState, colors: SceneColors): string =>
  state === 'acked' ? colors.onAck : state === 'down' ? colors.failText : colors.faint;

function countFace(r: number): CanvasFontName {
  if (r >= 120) return 'countLargest';
  if (r >= 90) return 'countHuge';
  return r >= 66 ? 'countLarge' : 'count';
}

const unitFace = (r: number): CanvasFontName =>
  r >= 120 ? 'clientName' : r >= 90 ? 'name' : 'caption';

/** Returns null if the sectors are too thin for their names. */
const sectorFace = (r: number): CanvasFontName | null =>
  r >= 90 ? 'name' : r >= 64 ? 'caption' : null;

const holeRatio = (r: number): number => (r < 64 ? 0.66 : r < 120 ? 0.54 : 0.5);

function drawSector(
  pen: Pen,
  { slot, name, state, acked }: QuorumSlot,
  { x, y }: Point,
  shape: Parameters<typeof sectorPath>[1],
  face: CanvasFontName | null,
): void {
  const { colors } = pen;
  // A node that failed after acknowledging keeps its fill, under the hatching and a heavier edge.
  const kept = acked && state === 'down' && { fill: colors.ack, width: 3.5 };
  const style = { ...slotStyle(state, colors), ...kept };
  pen.path('sector', 'sector', sectorPath(slot, shape), [x, y, 1], style);
  if (state === 'down') {
    const hatch = kept
      ? { stroke: colors.onAck, width: 1.5 }
      : { stroke: colors.failStroke, width: 1 };
    pen.path('hatch', 'state', sectorHatchPath(slot, shape, 7), [x, y, 1], hatch, 0.4);
  }
  if (!face) return;
  const at = sectorCenter(slot, shape);
  const fill = slotLabelColor(kept ? 'acked' : state, colors);
  pen.text('name', name, x + at.x, y + at.y + 5, { face, fill, align: 'center' });
}

/** Returns the alternative wordings under a count that is not a write quorum, longest first. */
function countLabels({
  acked,
  needed,
  countsNodes,
  countsReplies,
  countsReads,
}: Omit<AckTally, 'slots'>) {
  if (countsReads) return [`${plural(acked, 'node')} read`, 'read'];
  if (countsReplies) return [plural(acked, 'reply', 'replies')];
  return countsNodes
    ? [`${plural(acked, 'node')} up`, 'up']
    : [`of ${needed} acks`, plural(acked, 'ack')];
}

/**
 * Draws the quorum hexagon, with one sector facing each storage node and the ack count in the
 * center.
 */
export function drawQuorumHexagon(
  pen: Pen,
  layout: LandingLayout,
  slots: readonly QuorumSlot[],
  tally: Omit<AckTally, 'slots'>,
): void {
  const { durable } = tally;
  const { colors } = pen;
  const { center, r } = layout;
  const { x, y } = center;
  const small = r < 90;
  const shape = {
    r: r - (small ? 6 : 8),
    hole: holeRatio(r),
    gap: small ? 4 : 5,
    pairGap: small ? 8 : 11,
  };
  pen.path('outline', 'seal', hexagonPath(r + 1), [x, y, 1], {
    fill: colors.surface,
    stroke: durable ? colors.ackStroke : colors.lineStrong,
    width: durable ? 4 : 1.25,
  });
  for (const slot of slots)
    pen.withOwner(`seat:${slot.slot}`, 1, () =>
      drawSector(pen, slot, center, shape, sectorFace(r)),
    );
  const holePx = shape.r * shape.hole * 1.75;
  if (tally.isIdle) drawIdleLabel(pen, layout, holePx);
  else drawCount(pen, layout, tally, holePx);
}

/** Names the protection group, beside the hexagon's upper right corner. */
export function drawGroupName(pen: Pen, { center, r }: LandingLayout, group: number): void {
  const style = { face: 'name', fill: pen.colors.text } as const;
  pen.text('group-name', `PG ${group}`, center.x + r * 0.866 + 4, center.y - r / 2 - 4, style);
}

/** Names the hexagon while it has nothing to count. */
function drawIdleLabel(pen: Pen, { center: { x, y }, r }: LandingLayout, holePx: number): void {
  const face = canvasFonts[unitFace(r)];
  const style = { face, fill: pen.colors.muted, align: 'center' } as const;
  const first = pen.pickFittingText(['protection', ''], face, holePx + 4);
  pen.text('protection', first, x, y - 1, style);
  pen.text('group', 'group', x, y + (first ? face.size + 1 : 4), style);
}

function drawCount(
  pen: Pen,
  { center: { x, y }, r }: LandingLayout,
  tally: Omit<AckTally, 'slots'>,
  holePx: number,
): void {
  const { acked, durable } = tally;
  const { colors } = pen;
  const [fill, muted] = durable ? [colors.ackText, colors.ackText] : [colors.text, colors.muted];
  const baseline = y + r * (r < 90 ? 0.04 : 0.07);
  const face = canvasFonts[unitFace(r)];
  const acks = plural(acked, 'ack');
  const label = pen.pickFittingText(durable ? ['durable', acks] : countLabels(tally), face, holePx);
  const count = [String(acked), canvasFonts[countFace(r)]] as const;
  drawCountWithUnit(pen, { x, y: baseline }, count, [label === 'durable' ? acks : '', face], fill);
  const below = baseline + clamp(r * 0.16, 14, 22);
  pen.text('needed', label, x, below, { face, fill: muted, align: 'center' });
}
