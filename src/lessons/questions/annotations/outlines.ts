import { least, sum } from 'd3-array';
import type { MeasureText, Rect } from '../../../graphics/scene/drawing/display-list.ts';
import {
  bottom,
  center,
  clamp,
  insetRect,
  overlapArea,
  rect,
  right,
} from '../../../graphics/scene/drawing/geometry.ts';
import { Pen } from '../../../graphics/scene/drawing/pen.ts';
import type { QuestionViewport } from '../../../graphics/scene/lesson-diagrams/question-viewport.ts';
import { canvasFonts } from '../../../graphics/scene/theme/fonts.ts';
import type { Theme } from '../../../graphics/scene/theme/palettes.ts';
import { sceneColors } from '../../../graphics/scene/theme/scene-colors.ts';
import { formatList } from '../../../text/format.ts';
import type { Outline, QuestionPicture } from '../question.ts';

const LABEL_HEIGHT_PX = 22;

function boundsOf(boxes: readonly Rect[]): Rect {
  const x = Math.min(...boxes.map((box) => box.x));
  const y = Math.min(...boxes.map((box) => box.y));
  return rect(x, y, Math.max(...boxes.map(right)) - x, Math.max(...boxes.map(bottom)) - y);
}

const textBoxes = ({ scene }: QuestionPicture): readonly Rect[] =>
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
    rect(clamp(left, 0, widthPx - w), clamp(upper, top, captionY - 2 * h), w, h);
  const candidates = [
    at(x - w / 2, frame.y - h - 2),
    at(frame.x - w - 2, y - h / 2),
    at(right(frame) + 2, y - h / 2),
    at(x - w / 2, bottom(frame) + 2),
  ];
  return least(candidates, (box) => sum(obstacles, (each) => overlapArea(box, each))) ?? frame;
}

/** Draws outlines over a picture, and adds them to its description. */
export function withOutlines(
  picture: QuestionPicture,
  outlines: readonly Outline[],
  viewport: QuestionViewport,
  theme: Theme,
  measure: MeasureText,
): QuestionPicture {
  if (outlines.length === 0) return picture;
  const { scene, boxes } = picture;
  const pen = new Pen(sceneColors(theme), measure);
  const { text, stage } = pen.colors;
  const face = canvasFonts[viewport.narrow ? 'name' : 'clientName'];
  const obstacles = [...Object.values(boxes), ...textBoxes(picture)];
  const sentences = [picture.description];
  for (const { ids, label, crop } of outlines) {
    const parts = ids.flatMap((id) => boxes[id] ?? []);
    if (parts.length === 0) continue;
    const bounds = boundsOf(parts);
    const frame = crop?.(bounds) ?? insetRect(bounds, viewport.narrow ? -4 : -8);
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
