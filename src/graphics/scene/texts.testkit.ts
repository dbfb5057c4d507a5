import type { DisplayItem, Scene, TextItem } from './drawing/display-list.ts';
import { overlaps } from './drawing/geometry.ts';
import type { PictureSize, Viewport } from './drawing/picture.ts';
import { estimateTextWidth } from './measure.testkit.ts';

/** The size of a view's diagram on screens of 1440 × 900, 1280 × 720 and 390 × 844 pixels. */
export const VIEWPORT_SIZES = [
  { widthPx: 1_016, heightPx: 560 },
  { widthPx: 856, heightPx: 390 },
  { widthPx: 358, heightPx: 380 },
] as const;

export const testViewport = (size: PictureSize = VIEWPORT_SIZES[0]): Viewport => ({
  ...size,
  theme: 'dark',
  measure: estimateTextWidth,
});

export const sceneItems = ({ ground, actors, front }: Scene) => [...ground, ...actors, ...front];

const sceneTextItems = (scene: Scene): readonly TextItem[] =>
  sceneItems(scene).filter((item): item is TextItem => item.kind === 'text' && item.text !== '');

export const sceneTexts = (scene: Scene): readonly string[] =>
  sceneTextItems(scene).map(({ text }) => text);

export const textBounds = ({ x, y, w, size, align }: TextItem) => ({
  x: x - { left: 0, center: w / 2, right: w }[align],
  y: y - size * 0.72,
  w,
  h: size * 0.72,
});

/** Returns the texts that overlap each other or extend outside the scene. */
export function findIllegibleTexts(scene: Scene): readonly string[] {
  const texts = sceneTextItems(scene).map((item) => ({ ...textBounds(item), text: item.text }));
  return texts.flatMap((a, i) => [
    ...(a.x < 0 || a.y < 0 || a.x + a.w > scene.width || a.y + a.h > scene.height ? [a.text] : []),
    ...texts
      .slice(i + 1)
      .filter((b) => overlaps(a, b))
      .map((b) => `${a.text} | ${b.text}`),
  ]);
}

/** Returns the numbers in hexagons that have no word to say what they count. */
export function findUnlabeledCounts(scene: Scene): readonly string[] {
  const texts = sceneTextItems(scene);
  const isLabelOf = (count: TextItem, { id, text }: TextItem): boolean =>
    id !== count.id &&
    id.replace(/(?:unit|needed|counted)$/, 'count') === count.id &&
    // The writer's count sits at the end of the wires that it counts, so a short label is enough.
    (id.startsWith('seat') || !/^(?:durable|of \d)$/.test(text));
  return texts
    .filter(({ id, text }) => /(?:^|\.)count$|^group:\d+\.number$/.test(id) && /^\d+%?$/.test(text))
    .filter((count) => !texts.some((each) => isLabelOf(count, each)))
    .map(({ text }) => text);
}

/** Returns the writer's count, such as "2 acks, needs 4". Its size decides how that is split. */
export function readCount(items: readonly DisplayItem[]): string {
  const [number = '', unit = '', goal] = ['count', 'needed', 'goal'].map(
    (name) => items.find((item): item is TextItem => item.id === `seat:.${name}`)?.text,
  );
  return `${/^\d/.test(unit) ? '' : number} ${unit}${goal ? `, ${goal}` : ''}`.trim();
}

/** True if the count shows as many acks as it needs. */
export function showsAckQuorum(items: readonly DisplayItem[]): boolean {
  const [, acks, needed] = /^(\d) (?:acks?, )?needs (\d)$/.exec(readCount(items)) ?? [];
  return Number(acks) >= Number(needed);
}
