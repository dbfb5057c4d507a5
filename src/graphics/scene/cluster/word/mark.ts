/** Draws the mark of a node that holds the reader's word: a pill with the word, or a small badge. */
import type { WordHolder, WordModel } from '../../../../analysis/cluster/value-model.ts';
import type { Point, Rect } from '../../drawing/display-list.ts';
import { center, insetRect, rectAround } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import type { SceneColors } from '../../theme/scene-colors.ts';
import { drawWord, pageWordings } from '../values/word.ts';

type MarkState = 'durable' | 'pending' | 'down';

export const wordState = ({ isKept }: WordModel): MarkState => (isKept ? 'durable' : 'pending');

export const holderState = (word: WordModel, { isDown }: WordHolder): MarkState =>
  isDown ? 'down' : wordState(word);

/** The states differ without color too: one is outlined, one filled and one dashed. */
function styleOf(colors: SceneColors, state: MarkState) {
  const { card, ackStroke, ackText, redo, redoStroke, onRedo, lineStrong, muted } = colors;
  return {
    durable: { fill: card, stroke: ackStroke, width: 2, ink: ackText },
    pending: { fill: redo, stroke: redoStroke, width: 1, ink: onRedo },
    down: { fill: card, stroke: lineStrong, width: 1.5, dash: [3, 3], ink: muted },
  }[state];
}

const MAX_LINE_PX = 17;

export function drawPill(pen: Pen, name: string, word: string, state: MarkState, box: Rect): void {
  const { ink, ...style } = styleOf(pen.colors, state);
  pen.rect(name, 'mark', box, box.h / 2, style);
  const line = insetRect(box, 3, Math.max(0, (box.h - MAX_LINE_PX) / 2));
  drawWord(pen, name, pageWordings(word), line, ink);
}

export const badgeBox = (at: Point, r: number): Rect => rectAround(at, 2 * r);

/** An opening quotation mark, in a circle of radius 6. */
const QUOTE_PATH =
  'M-.5 2.4H-3.1V0Q-3.1-2.5-.9-2.8V-1.7Q-1.9-1.5-1.9-.2H-.5ZM3.1 2.4H.5V0Q.5-2.5 2.7-2.8V-1.7Q1.7-1.5 1.7-.2H3.1Z';

/** A durable badge is filled, because a green ring is an ack. The amber one has corners instead. */
export function drawBadge(pen: Pen, name: string, state: MarkState, box: Rect): void {
  const { ack, onAck, card } = pen.colors;
  const { ink, ...style } = {
    durable: { fill: ack, stroke: card, width: 1, ink: onAck },
    pending: styleOf(pen.colors, state),
    down: { ...styleOf(pen.colors, state), width: 1.25, dash: [2, 2] },
  }[state];
  const { x, y } = center(box);
  pen.rect(name, 'mark', box, box.h / (state === 'pending' ? 5 : 2), style);
  pen.path(`${name}-quote`, 'mark', QUOTE_PATH, [x, y, box.w / 12], { fill: ink });
}
