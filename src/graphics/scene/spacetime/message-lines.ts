import { interpolateNumber } from 'd3-interpolate';
import type { SentMessage } from '../../../analysis/spacetime/messages/message.ts';
import { boundsOf } from '../cluster/subject/bounds.ts';
import { drawMarkLabel } from '../cluster/subject/callout.ts';
import { rect, rectAround } from '../drawing/geometry.ts';
import { drawGlyph, drawLostMessageMark, glyphColors, MESSAGE_GLYPHS } from '../drawing/glyphs.ts';
import type { Pen } from '../drawing/pen.ts';
import { isRoutineMark, messageOpacity } from './emphasis.ts';
import type { SpacetimeLayout, VisibleMessage } from './spacetime-types.ts';

/**
 * The line of a message, from its send point to its end point. While the message is in flight, the
 * line ends at the current time.
 */
export interface MessageLine {
  readonly x0: number;
  readonly y0: number;
  readonly x1: number;
  readonly y1: number;
  readonly state: 'under way' | 'arrived' | 'lost';
}

export function messageLineOf(
  { xOf, options }: SpacetimeLayout,
  { message, from, to }: VisibleMessage,
): MessageLine {
  const { sentUs, dueUs, lost, reach } = message;
  const [x0, endX] = [xOf(sentUs), xOf(dueUs)];
  const endY = interpolateNumber(from.y, to.y)(reach);
  if (dueUs <= options.nowUs)
    return { x0, y0: from.y, x1: endX, y1: endY, state: lost === null ? 'arrived' : 'lost' };
  const nowX = xOf(options.nowUs);
  const progress = endX > x0 ? Math.min(1, (nowX - x0) / (endX - x0)) : 1;
  const y1 = interpolateNumber(from.y, endY)(progress);
  return { x0, y0: from.y, x1: nowX, y1, state: 'under way' };
}

/**
 * Draws all messages except those of the followed write. Routine messages are gray and are batched
 * into three display items.
 */
export function drawMessageLines(pen: Pen, layout: SpacetimeLayout): void {
  const { write, cone, selectedMark, options } = layout;
  const writeMessages = [
    write?.query,
    write?.reply,
    ...(write?.roundTrips.flatMap(({ redo, ack }) => [redo, ack]) ?? []),
  ];
  const strokes = { cone: [] as number[], plain: [] as number[], aside: [] as number[] };
  const highlighted: VisibleMessage[] = [];
  const others = layout.messages.filter(
    ({ message }) => !writeMessages.includes(message) || message.isMissed,
  );
  for (const visible of others) {
    const { message } = visible;
    if (
      options.excerpt ||
      (message.ignored && writeMessages.includes(message)) ||
      message === selectedMark ||
      options.hoveredMarkId === `m${message.order}` ||
      !isRoutineMark(message)
    ) {
      highlighted.push(visible);
      continue;
    }
    const { x0, y0, x1, y1 } = messageLineOf(layout, visible);
    const group = cone?.messages.has(message.order) ? 'cone' : strokeGroupOf(visible);
    strokes[group].push(x0, y0, x1, y1);
  }
  const { ghost, muted } = pen.colors;
  pen.lines('aside', 'flight', strokes.aside, { stroke: ghost, width: 1, alpha: 0.35 });
  pen.lines('plain', 'flight', strokes.plain, { stroke: ghost, width: 1, alpha: 0.8 });
  pen.lines('cone', 'flight', strokes.cone, { stroke: muted, width: 1, alpha: 0.8 });
  for (const visible of highlighted)
    pen.withOwner(
      `m${visible.message.order}`,
      visible.message.isMissed ? 1 : messageOpacity(layout, visible),
      () => drawMessage(pen, layout, visible),
    );
}

const strokeGroupOf = ({ message, from, to }: VisibleMessage): 'plain' | 'aside' =>
  message.kind === 'stream' || from.kind === 'others' || to.kind === 'others' ? 'aside' : 'plain';

/** Draws a message in the color of its kind, with the kind's glyph at the head of the line. */
function drawMessage(pen: Pen, layout: SpacetimeLayout, visible: VisibleMessage): void {
  const { message } = visible;
  const { x0, y0, x1, y1, state } = messageLineOf(layout, visible);
  const kind = message.isError ? 'refusal' : message.kind;
  const { stroke } = glyphColors(pen.colors, MESSAGE_GLYPHS[kind].color);
  const style = { stroke, width: 1.5, ...dashOf(message, layout.history.isSlow(message)) };
  pen.lines('line', 'flight', [x0, y0, x1, y1], { ...style, alpha: message.ignored ? 0.5 : 1 });
  if (state === 'lost' || message.ignored) drawLostMessageMark(pen, x1, y1);
  else
    drawGlyph(pen, kind, x1, y1, {
      isUndo: message.undoes > 0 && message.undoes === message.count,
    });
}

function dashOf({ kind }: SentMessage, slow: boolean): { readonly dash?: readonly number[] } {
  if (slow) return { dash: [8, 5] };
  return MESSAGE_GLYPHS[kind].line === 'dotted' ? { dash: [1.5, 3] } : {};
}

const DOT_PX = 5;

/** Labels the user's own statement at its query or, if that has scrolled out of view, at its reply. */
export function drawMarkedStatement(pen: Pen, layout: SpacetimeLayout): void {
  const { options, messages, leftPx, widthPx, bottomPx } = layout;
  const { marked } = options;
  // A followed write has its own labels.
  if (!marked || marked.txn === layout.write?.commit.txn) return;
  const later = messages.filter(({ message }) => message.sentUs >= marked.sentUs);
  const query = later.find(({ message }) => message.from === marked.client);
  const reply = later.find(({ message }) => message.to === marked.client);
  const ends = [query, reply].flatMap((visible) => {
    if (!visible) return [];
    const { x0, y0, x1, y1 } = messageLineOf(layout, visible);
    pen.poly(`marked-${visible.message.kind}`, 'mark', [x0, y0, x1, y1], {
      stroke: pen.colors.text,
      width: 2,
    });
    return visible === query ? { x: x0, y: y0 } : { x: x1, y: y1 };
  });
  const end = ends.find(({ x }) => x >= leftPx && x <= widthPx);
  if (!end) return;
  const anchor = rectAround(end, 2 * DOT_PX);
  const texts = pen.items.flatMap((item) => (item.kind === 'text' ? boundsOf(item) : []));
  drawMarkLabel(pen, marked.label, anchor, texts, rect(leftPx, 0, widthPx - leftPx, bottomPx));
}
