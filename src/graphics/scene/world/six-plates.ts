import type { Rect } from '../drawing/display.ts';
import { type LandingLayout, mirrored, placed } from '../landing/layout.ts';
import { hexagonRect } from './copies.ts';
import type { QuestionViewport } from './question-room.ts';

/** Middles of the plates at the left, from the middle of the hexagon. */
const WIDE = [
  [-300, -170],
  [-484, 0],
  [-224, 200],
] as const;
const PHONE = [
  [-137, -130],
  [-139, 0],
  [-92, 146],
] as const;

/** In a low window the plates go further apart than everything else, up to so much. */
const APART = 1.3;

/** The six machines of the first stage, moved up to make room for the words. */
export function layoutSixNodes(viewport: QuestionViewport): LandingLayout {
  const { narrow, k, at, widthPx, heightPx, captionY } = viewport;
  const across = narrow ? k : Math.min(widthPx / 1_440, APART * k);
  const plates = (narrow ? PHONE : WIDE).map(([x, y]) => [x * across, y * k] as const);
  const shape = {
    cards: mirrored(plates),
    cardSize: narrow
      ? ([96 * k, 66 * k] as const)
      : ([164 * across, Math.max(62, 86 * k)] as const),
    r: (narrow ? 78 : 124) * k,
    centerY: at(0, narrow ? 276 : 350).y,
    clientY: at(0, narrow ? 86 : 92).y,
    sentenceY: captionY,
  };
  return placed(shape, { widthPx, heightPx, narrow, short: false });
}

/** Where its parts stand, for whoever moves between pictures; `hosts` in slot order. */
export function sixNodeBoxes(
  { cards, center, r, writer: writerBox }: LandingLayout,
  hosts: readonly string[],
  writer: string | undefined,
): Readonly<Record<string, Rect>> {
  const named = cards.flatMap((card, i) => {
    const host = hosts[i];
    return host ? [[host, card] as const] : [];
  });
  return {
    ...(writer ? { [writer]: writerBox } : {}),
    group: hexagonRect({ ...center, r }),
    ...Object.fromEntries(named),
  };
}
