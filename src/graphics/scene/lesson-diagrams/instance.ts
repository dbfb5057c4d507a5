import type { PaintStyle, Rect } from '../drawing/display-list.ts';
import { bottom, center } from '../drawing/geometry.ts';
import { drawIcon } from '../drawing/icons.ts';
import type { Pen } from '../drawing/pen.ts';
import { createCanvasFont } from '../theme/fonts.ts';
import type { SceneColors } from '../theme/scene-colors.ts';

/** An instance of the database, as the questions show it. */
export interface InstanceAppearance {
  readonly name: string;
  /** All changes go through it. */
  readonly isWriter: boolean;
  readonly dead: boolean;
  /** It waits for the fourth answer before it opens: three quarters closed. */
  readonly isRecovering?: boolean;
  /** It says that it can be switched off and on. */
  readonly showPower?: boolean;
  /** The size of its name; it grows with the capsule where that is not said. */
  readonly fontPx?: number;
  /** What hung from it is cut when it dies. */
  readonly hasWires?: boolean;
}

/** Its six strings hang down when it dies, each so far. */
const CUT_WIRE_LENGTHS_PX = [46, 84, 62, 108, 72, 94] as const;

/** What is left of the ways to its copies. */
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

/** A capsule: the writer has a heavy outline, a dead one is hatched, and its strings are cut. */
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
