import type { PaintStyle, Rect } from '../drawing/display-list.ts';
import { bottom, center } from '../drawing/geometry.ts';
import { drawIcon } from '../drawing/icons.ts';
import type { Pen } from '../drawing/pen.ts';
import { createCanvasFont } from '../theme/fonts.ts';
import type { SceneColors } from '../theme/scene-colors.ts';

/** How a database instance is drawn. */
export interface InstanceAppearance {
  readonly name: string;
  readonly isWriter: boolean;
  readonly dead: boolean;
  /**
   * True while the instance is recovering. Only three quarters of its outline are then drawn, to
   * suggest a quorum that still needs a fourth reply.
   */
  readonly isRecovering?: boolean;
  /** True to draw a power icon. */
  readonly showPower?: boolean;
  /** The font size of the name. By default, it scales with the instance's height. */
  readonly fontPx?: number;
  /** True (the default) to draw cut wires below a dead instance. */
  readonly hasWires?: boolean;
}

/** The lengths of the six cut wires that hang below a dead instance. */
const CUT_WIRE_LENGTHS_PX = [46, 84, 62, 108, 72, 94] as const;

/** Draws the stubs of a dead instance's wires to its segments. */
function drawCutWires(pen: Pen, box: Rect, scale: number): void {
  const { colors } = pen;
  const y = bottom(box) + 1;
  CUT_WIRE_LENGTHS_PX.forEach((length, i) => {
    const x = box.x + box.w * (0.16 + 0.136 * i);
    const end = y + length * scale * 0.75;
    pen.lines(`cut-${i}`, 'edge', [x, y, x, end], { stroke: colors.failStroke, width: 1.5 }, 0.7);
    pen.withOwner(`${pen.owner}.${i}`, 0.8, () =>
      pen.circle('end', 'edge', x, end, 2.5, { fill: colors.failStroke }),
    );
  });
}

function outlineStyle(
  { isWriter, dead, isRecovering = false }: InstanceAppearance,
  { w, h }: Rect,
  colors: SceneColors,
): PaintStyle {
  const { surface: fill, failStroke, text, lineStrong } = colors;
  if (dead) return { fill, stroke: failStroke, width: 2, dash: [6, 4] };
  if (!isRecovering)
    return { fill, stroke: isWriter ? text : lineStrong, width: isWriter ? 2 : 1.25 };
  const perimeter = 2 * (w - h) + Math.PI * h;
  return { stroke: text, width: 2, dash: [0.75 * perimeter, 0.25 * perimeter] };
}

/**
 * Draws an instance as a capsule. The writer has a heavy outline, and a dead instance is hatched
 * and has its wires cut.
 */
export function drawInstance(pen: Pen, box: Rect, appearance: InstanceAppearance): void {
  const { colors } = pen;
  const { name, dead, showPower = false, hasWires = true } = appearance;
  const r = box.h / 2;
  const { x, y } = center(box);
  if (dead && hasWires) drawCutWires(pen, box, box.h / 52);
  if (appearance.isRecovering && !dead) {
    const open = { fill: colors.surface, stroke: colors.lineStrong, width: 1.25 };
    pen.rect('open', 'frame', box, r, open);
  }
  pen.rect('capsule', 'frame', box, r, outlineStyle(appearance, box, colors));
  if (dead) pen.hatch('down', box, r, colors.fail, 0.4);
  const size = appearance.fontPx ?? Math.max(13, Math.round(box.h * (showPower ? 0.36 : 0.42)));
  const fill = dead ? colors.failText : colors.text;
  const offsetX = showPower ? box.h * 0.24 : 0;
  pen.text('name', name, x - offsetX, y + size * 0.35, {
    face: createCanvasFont('ui', size, 650),
    fill,
    align: 'center',
  });
  if (showPower)
    drawIcon(pen, 'power', box.x + box.w - r, y, 16, dead ? colors.failText : colors.faint);
}
