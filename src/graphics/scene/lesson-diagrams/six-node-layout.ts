import type { Rect } from '../drawing/display-list.ts';
import { appendMirrored, type LandingLayout, layoutFromGeometry } from '../landing/layout.ts';
import type { QuestionViewport } from './question-viewport.ts';
import { hexagonRect } from './segments.ts';

/** Middles of the plates at the left, from the middle of the hexagon. */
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

/** In a low window the plates go further apart than everything else, up to so much. */
const MAX_SPREAD_RATIO = 1.3;

/** The six machines of the first stage, moved up to make room for the words. */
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

/** Where its parts stand, for whoever moves between pictures; `hosts` in slot order. */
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
