import { least, sum } from 'd3-array';
import { formatList } from '../../../text/format.ts';
import type { MeasureText, Rect } from '../drawing/display-list.ts';
import { bottom, center, clamp, insetRect, overlapArea, rect, right } from '../drawing/geometry.ts';
import { Pen } from '../drawing/pen.ts';
import { canvasFonts } from '../theme/fonts.ts';
import type { Theme } from '../theme/palettes.ts';
import { sceneColors } from '../theme/scene-colors.ts';
import type { DiagramPicture } from './diagram.ts';
import type { QuestionViewport } from './question-viewport.ts';

/** A labeled, dotted frame around parts of a picture, such as the nodes that are about to fail. */
export interface Outline {
  /** Keys of the picture's `boxes`. Parts that the picture does not show are ignored. */
  readonly ids: readonly string[];
  readonly label: string;
}

const LABEL_HEIGHT_PX = 22;
/** These boxes are backgrounds, which a label may cover. */
const BACKGROUND_KEY = /^(?:zone:|logs$)/;

function boundsOf(boxes: readonly Rect[]): Rect {
  const x = Math.min(...boxes.map((box) => box.x));
  const y = Math.min(...boxes.map((box) => box.y));
  return rect(x, y, Math.max(...boxes.map(right)) - x, Math.max(...boxes.map(bottom)) - y);
}

const textBoxes = ({ scene }: DiagramPicture): readonly Rect[] =>
  [...scene.ground, ...scene.actors].flatMap((item) => {
    if (item.kind !== 'text') return [];
    const { x, y, w, size, align } = item;
    return rect(x - { left: 0, center: w / 2, right: w }[align], y - size, w, size);
  });

/** Returns the place beside `frame` that covers the least of the picture. */
function placeLabel(
  frame: Rect,
  w: number,
  obstacles: readonly Rect[],
  { widthPx, top, captionY }: QuestionViewport,
): Rect {
  const [{ x, y }, h] = [center(frame), LABEL_HEIGHT_PX];
  const at = (left: number, upper: number): Rect =>
    rect(clamp(left, 0, widthPx - w), clamp(upper, top, captionY - h), w, h);
  const [xs, ys] = [
    [x - w / 2, right(frame) - w, frame.x],
    [y - h / 2, frame.y, bottom(frame) - h],
  ];
  const candidates = [
    ...ys.flatMap((upper) => [at(frame.x - w - 2, upper), at(right(frame) + 2, upper)]),
    ...xs.flatMap((left) => [at(left, frame.y - h - 2), at(left, bottom(frame) + 2)]),
  ];
  return least(candidates, (box) => sum(obstacles, (each) => overlapArea(box, each))) ?? frame;
}

/** Draws outlines over a picture, and adds them to its description. */
export function withOutlines(
  picture: DiagramPicture,
  outlines: readonly Outline[],
  viewport: QuestionViewport,
  theme: Theme,
  measure: MeasureText,
): DiagramPicture {
  if (outlines.length === 0) return picture;
  const { scene, boxes } = picture;
  const pen = new Pen(sceneColors(theme), measure);
  const { text, stage } = pen.colors;
  const face = canvasFonts[viewport.narrow ? 'name' : 'clientName'];
  const obstacles = [
    ...Object.entries(boxes).flatMap(([key, box]) => (BACKGROUND_KEY.test(key) ? [] : box)),
    ...textBoxes(picture),
  ];
  const sentences = [picture.description];
  for (const { ids, label } of outlines) {
    const parts = ids.flatMap((id) => boxes[id] ?? []);
    if (parts.length === 0) continue;
    const frame = insetRect(boundsOf(parts), viewport.narrow ? -2 : -4);
    const box = placeLabel(frame, measure(label, face.font) + 12, obstacles, viewport);
    obstacles.push(box);
    sentences.push(`${formatList(ids)}: ${label}.`);
    pen.withOwner(`outline:${ids.join()}`, 1, () => {
      pen.rect('frame', 'mark', frame, 12, { stroke: text, width: 1.75, dash: [1, 4] });
      pen.rect('chip', 'chip', box, 6, { fill: stage });
      pen.text('label', label, box.x + 6, center(box).y + face.size * 0.36, { face, fill: text });
    });
  }
  return {
    ...picture,
    scene: { ...scene, front: [...scene.front, ...pen.items] },
    description: sentences.join(' '),
  };
}
