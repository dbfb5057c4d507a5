/** Recolors finished display items, so that the code that draws a mark is the same for any subject. */
import type { DisplayItem, PaintStyle, PolyItem, RectItem } from '../../drawing/display-list.ts';
import { blend } from '../../theme/color.ts';
import type { SceneColors } from '../../theme/scene-colors.ts';
import { boundsOf } from './bounds.ts';

function quietFill(fill: string, colors: SceneColors): string {
  const { card, surface, zone, raised, stage, record, redo, dark } = colors;
  if ([card, surface, zone, raised, stage].includes(fill)) return fill;
  if ([colors.cardDown, colors.cardDestroyed, colors.cardSlow].includes(fill)) return fill;
  if (fill === colors.ackTint || fill === colors.pageTint) return blend(fill, card, 0.3);
  if (fill === colors.fail) return blend(fill, card, 0.86);
  if (fill === colors.text) return colors.lineStrong;
  return blend(fill, card, fill === record ? 0.4 : fill === redo && !dark ? 0.73 : 0.82);
}

function quietStroke(stroke: string, { role }: DisplayItem, colors: SceneColors): string {
  const { card, text, line, lineStrong, onAck, muted, failStroke, failText } = colors;
  if (stroke === failStroke || stroke === failText) return blend(stroke, card, 0.25);
  if (role === 'pip' && stroke === card) return card;
  if (stroke === onAck) return muted;
  if (stroke === line) return line;
  const isGray = stroke === text || stroke === lineStrong;
  return isGray
    ? blend(lineStrong, card, role === 'edge' ? 0.35 : 0.55)
    : blend(stroke, card, 0.62);
}

/**
 * Returns an item that is not the subject. Its hue remains as a tint, and its text keeps a contrast
 * of 4.5:1. Icons are controls, and hatching marks a failure, so neither changes.
 */
export function quiet(item: DisplayItem, colors: SceneColors): DisplayItem {
  if (item.kind === 'text')
    return item.fill === colors.failText ? item : { ...item, fill: colors.muted };
  if (item.role === 'icon' || item.role === 'band' || item.kind === 'hatch') return item;
  const { fill, stroke, width } = item as PaintStyle;
  return {
    ...item,
    ...(fill && { fill: quietFill(fill, colors) }),
    ...(stroke && { stroke: quietStroke(stroke, item, colors) }),
    ...(width && width > 1.5 && { width: Math.max(1.5, width * 0.6) }),
  };
}

/** With a strong outline, the narrow marks of other discarded records would read as zeros. */
function isDiscardedValue(item: RectItem | PolyItem, { record }: SceneColors): boolean {
  const { w, h } = boundsOf(item);
  return item.role === 'pip' && item.stroke === record && w > h;
}

function strongShape(item: RectItem | PolyItem, colors: SceneColors, scale: number): DisplayItem {
  const { text, lineStrong, pageStroke, record } = colors;
  const { kind, role, fill, stroke } = item;
  const outlined = (ink: string) => ({
    ...item,
    stroke: ink,
    width: Math.min(2.5 * scale, 1.7 * (item.width ?? scale)),
  });
  if (fill === colors.ackTint) return outlined(colors.ackStroke);
  if (!stroke)
    return role === 'pip' && fill === record
      ? { ...item, fill: blend(record, lineStrong, 0.5) }
      : item;
  const unlessGray = (ink: string): string => (stroke === lineStrong ? ink : stroke);
  if (role === 'edge') return { ...item, alpha: 1 };
  if (isDiscardedValue(item, colors)) return outlined(text);
  if (role === 'chip' && kind === 'poly') return outlined(unlessGray(pageStroke));
  return role === 'frame' ? outlined(unlessGray(text)) : item;
}

/** Returns an item of the subject. What is gray in the full picture gains weight. */
export function strong(item: DisplayItem, colors: SceneColors, scale: number): DisplayItem {
  if (item.kind === 'text' && item.fill === colors.muted) return { ...item, fill: colors.text };
  return item.kind === 'rect' || item.kind === 'poly' ? strongShape(item, colors, scale) : item;
}
