import type { SegmentView } from '../../../sim/aurora/view/view.ts';
import type { NodeStatus } from '../../../status/components/machines.ts';
import type { Rect } from '../drawing/display.ts';
import { bottom, right } from '../drawing/geometry.ts';
import { drawIcon } from '../drawing/icons.ts';
import type { Pen } from '../drawing/pen.ts';
import type { Lsn } from '../drawing/view-types.ts';
import { faces, sized } from '../theme/fonts.ts';
import type { LandingLayout } from './layout.ts';

/** One copy of the log, as it is drawn. */
export interface NodeCard {
  readonly name: string;
  /** How its host stands; null for one that answers. Others hold their log, and answer nobody. */
  readonly away: NodeStatus | null;
  /** It has no power. */
  readonly off: boolean;
  readonly segment: SegmentView;
  /** The newest records of the group: each has its place on every plate. */
  readonly places: readonly Lsn[];
  /** Of them, those of the newest write. */
  readonly fresh: readonly Lsn[];
  /** The writer knows that this copy has the newest write. */
  readonly acked: boolean;
  /** The record that somebody wants to know more about. */
  readonly selectedLsn: Lsn | null;
  readonly label?: NodeCardLabel | undefined;
}

/** A line under the node's name: what kind of thing it is, or a position in its log. */
export interface NodeCardLabel {
  readonly kind: 'name' | 'lsn';
  /** Alternatives, longest first. */
  readonly wordings: readonly string[];
}

const holds = ({ scl, ahead }: SegmentView, lsn: Lsn): boolean =>
  lsn <= scl || ahead.some(({ first, last }) => lsn >= first && lsn <= last);

const padOf = ({ w, h }: Rect): number => (w < 110 ? 10 : h < 60 ? 8 : h < 90 ? 11 : 14);

/** Where a plate shows its log. */
export function logRect(card: Rect): Rect {
  const pad = padOf(card);
  const h = Math.min(28, card.h * 0.4);
  return { x: card.x + pad - 4, y: bottom(card) - h - 2, w: card.w - 2 * pad + 8, h };
}

/** By how much the plate of a copy is hatched. */
function hatchOf({ away, off }: NodeCard): number {
  if (off) return 0.4;
  return away === null || away.name === 'isolated' ? 0 : 0.16;
}

function drawState(pen: Pen, { away }: NodeCard, box: Rect, pad: number): void {
  const { colors } = pen;
  const small = box.w < 110;
  const y = box.y + pad + (small ? 7 : 8);
  const x = right(box) - pad - (small ? 6 : 8);
  const icon = away?.icon ?? 'power';
  // The name needs the rest of the line.
  const fits = away && pen.measure(away.label, faces.name.font) <= box.w - 2 * pad - 46;
  if (!fits || small) {
    const sizePx = small ? 14 : 18;
    drawIcon(pen, icon, x, y, sizePx, away ? colors.failText : colors.faint);
  } else {
    const how = { face: 'name', fill: colors.failText, align: 'right' } as const;
    const w = pen.text('state', away.label, right(box) - pad, y + 4, how);
    drawIcon(pen, icon, right(box) - pad - w - 10, y, 12, colors.failText);
  }
}

/** Its log: a tick for each of the newest records that it holds, in colour those of the newest write. */
function drawLog(pen: Pen, card: NodeCard, box: Rect, pad: number): void {
  const { colors } = pen;
  const { places, fresh, acked, away, segment, selectedLsn } = card;
  const base = bottom(box) - pad + 1;
  const [left, end] = [box.x + pad, right(box) - pad];
  const quiet = away ? colors.ghost : colors.tick;
  pen.lines('log', 'ruler', [left, base, end, base], { stroke: quiet, width: 1.5 });
  const pitch = (end - left - 6) / Math.max(11, places.length - 1);
  const height = Math.min(17, box.h * 0.2);
  const held = places.flatMap((lsn, k) =>
    holds(segment, lsn) ? [{ lsn, x: left + 3 + k * pitch }] : [],
  );
  const old = held.filter(({ lsn }) => !fresh.includes(lsn));
  const marks = old.flatMap(({ x }) => [x, base, x, base - height * 0.62]);
  pen.lines('records', 'ruler', marks, { stroke: quiet, width: 1.5 });
  const size = { w: Math.min(5, pitch - 1.5), h: height };
  for (const { lsn, x } of held)
    if (fresh.includes(lsn))
      drawRecord(pen, lsn, { x, y: base - 1, ...size }, acked, lsn === selectedLsn ? 3 : 1);
}

/** A change on the ruler of a copy that has it: green once the writer knows. `x` is its middle, `y` its foot. */
export function drawRecord(
  pen: Pen,
  lsn: Lsn,
  { x, y, w, h }: Rect,
  acked: boolean,
  width = 1,
): void {
  const { colors } = pen;
  const [fill, stroke] = acked ? [colors.ack, colors.ackStroke] : [colors.redo, colors.redoStroke];
  const bar = { x: x - w / 2, y: y - h, w, h };
  pen.rect(`record-${lsn}`, 'pip', bar, 1.5, { fill, stroke, width });
}

/** The plate of a machine: dashed while it does not answer, hatched without power. */
export function drawBody(pen: Pen, box: Rect, up: boolean, hatch: number, strength = 1): void {
  const { colors } = pen;
  const edge = up
    ? { stroke: colors.lineStrong, width: 1.25 }
    : { stroke: colors.failStroke, width: 2, dash: [6, 4] };
  pen.rect('plate', 'frame', box, 10, { fill: colors.surface, ...edge }, strength);
  if (hatch > 0) pen.hatch('down', box, 10, colors.fail, hatch);
}

/** Between the name and the log. A plate too low for a third line has its label outside, away from the hexagon. */
function labelPlace(box: Rect, { narrow, center, widthPx }: LandingLayout) {
  const [x, y] = [box.x + padOf(box), box.y + box.h / 2 + 4];
  const maxWidth = box.w - 2 * padOf(box) + 4;
  if (box.h >= 72) return { x, y, maxWidth, align: 'left' } as const;
  if (narrow) return { x, y: box.y - 5, maxWidth, align: 'left' } as const;
  return box.x < center.x
    ? ({ x: box.x - 6, y, maxWidth: box.x - 12, align: 'right' } as const)
    : ({ x: right(box) + 6, y, maxWidth: widthPx - right(box) - 12, align: 'left' } as const);
}

function drawLabel(pen: Pen, { label, acked }: NodeCard, box: Rect, layout: LandingLayout): void {
  if (!label) return;
  const { colors } = pen;
  const size = box.w < 110 || box.h < 90 ? 12 : 14;
  const isName = label.kind === 'name';
  const face = isName ? sized('ui', size, 500) : sized('mono', Math.min(size, 13), 600);
  const fill = isName ? colors.muted : acked ? colors.ackText : colors.redoText;
  const { x, y, maxWidth, align } = labelPlace(box, layout);
  pen.text('label', pen.wording(label.wordings, face, maxWidth), x, y, { face, fill, align });
}

/** A storage node with its copy: its name, its power, its log. */
export function drawNodeCard(pen: Pen, card: NodeCard, box: Rect, layout: LandingLayout): void {
  const { colors } = pen;
  const small = box.w < 110;
  const low = box.h < 60;
  const pad = padOf(box);
  const up = card.away === null;
  drawBody(pen, box, up, hatchOf(card));
  const face = small || low ? 'countSmall' : 'plate';
  const fill = up ? colors.text : colors.failText;
  pen.text('name', card.name, box.x + pad, box.y + pad + (face === 'plate' ? 15 : 12), {
    face,
    fill,
  });
  drawState(pen, card, box, pad);
  drawLabel(pen, card, box, layout);
  drawLog(pen, card, box, pad);
}
