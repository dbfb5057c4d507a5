import type { Rect } from '../drawing/display-list.ts';
import { appendMirrored, type LandingLayout, layoutFromGeometry } from '../landing/layout.ts';
import type { QuestionViewport } from './question-viewport.ts';
import { hexagonRect } from './segments.ts';

/** The centers of the three left-hand node cards, relative to the hexagon's center. */
const WIDE_CARD_OFFSETS = [
  [-300, -170],
  [-484, 0],
  [-224, 200],
] as const;
const PHONE_CARD_OFFSETS = [
  [-137, -130],
  [-139, 0],
  [-92, 146],
] as const;

/**
 * In a short window, the cards spread horizontally by up to this multiple of the picture's scale.
 */
const MAX_SPREAD_RATIO = 1.3;

/**
 * Lays out the six storage nodes as on the landing page, but higher up to leave space for the
 * lesson's caption.
 */
export function layoutSixNodes(viewport: QuestionViewport): LandingLayout {
  const { narrow, scale, toScreen, widthPx, heightPx, captionY } = viewport;
  const scaleX = narrow ? scale : Math.min(widthPx / 1_440, MAX_SPREAD_RATIO * scale);
  const cardOffsets = (narrow ? PHONE_CARD_OFFSETS : WIDE_CARD_OFFSETS).map(
    ([x, y]) => [x * scaleX, y * scale] as const,
  );
  const shape = {
    cards: appendMirrored(cardOffsets),
    cardSize: narrow
      ? ([96 * scale, 66 * scale] as const)
      : ([164 * scaleX, Math.max(62, 86 * scale)] as const),
    r: (narrow ? 78 : 124) * scale,
    centerY: toScreen(0, narrow ? 276 : 350).y,
    clientY: toScreen(0, narrow ? 86 : 92).y,
    captionY,
  };
  return layoutFromGeometry(shape, { widthPx, heightPx, narrow, short: false });
}

/**
 * Returns the bounds of the writer, the group and the nodes, for animating transitions between
 * diagrams. `hosts` must be in slot order.
 */
export function sixNodeBoxes(
  { cards, center, r, writer: writerBox }: LandingLayout,
  hosts: readonly string[],
  writer: string | undefined,
): Readonly<Record<string, Rect>> {
  const hostBoxes = cards.flatMap((card, i) => {
    const host = hosts[i];
    return host ? [[host, card] as const] : [];
  });
  return {
    ...(writer ? { [writer]: writerBox } : {}),
    group: hexagonRect({ ...center, r }),
    ...Object.fromEntries(hostBoxes),
  };
}
