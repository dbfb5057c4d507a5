import type { SentMessage } from '../../../analysis/history/messages/message.ts';
import { drawGlyph, drawLoss, glyphs, tint } from '../drawing/glyphs.ts';
import type { Pen } from '../drawing/pen.ts';
import { isRoutine, strengthOf } from './emphasis.ts';
import type { SeenMessage, SpacetimePlan } from './seen.ts';

/** A message in the picture: from where it was sent to where it has come. */
export interface MessageLine {
  readonly x0: number;
  readonly y0: number;
  readonly x1: number;
  readonly y1: number;
  readonly state: 'under way' | 'arrived' | 'lost';
}

export function lineOf(
  { xOf, options }: SpacetimePlan,
  { message, from, to }: SeenMessage,
): MessageLine {
  const { sentUs, dueUs, lost, reach } = message;
  const [x0, endX] = [xOf(sentUs), xOf(dueUs)];
  const endY = from.y + (to.y - from.y) * reach;
  if (dueUs <= options.nowUs)
    return { x0, y0: from.y, x1: endX, y1: endY, state: lost === null ? 'arrived' : 'lost' };
  const nowX = xOf(options.nowUs);
  const share = endX > x0 ? Math.min(1, (nowX - x0) / (endX - x0)) : 1;
  return { x0, y0: from.y, x1: nowX, y1: from.y + (endY - from.y) * share, state: 'under way' };
}

/** Every message but those of the write that is followed: routine ones without colour, a few strokes for all. */
export function drawMessages(pen: Pen, plan: SpacetimePlan): void {
  const { write, cone, selectedMark, options } = plan;
  const writeMessages = [
    write?.query,
    write?.reply,
    ...(write?.trips.flatMap(({ redo, back }) => [redo, back]) ?? []),
  ];
  const strokes = { cone: [] as number[], plain: [] as number[], aside: [] as number[] };
  const special: SeenMessage[] = [];
  const others = plan.messages.filter(
    ({ message }) => !writeMessages.includes(message) || message.lost !== null,
  );
  for (const seen of others) {
    const { message } = seen;
    if (
      message === selectedMark ||
      options.pointed === `m${message.order}` ||
      !isRoutine(message)
    ) {
      special.push(seen);
      continue;
    }
    const { x0, y0, x1, y1 } = lineOf(plan, seen);
    strokes[cone?.messages.has(message.order) ? 'cone' : faintOf(seen)].push(x0, y0, x1, y1);
  }
  const { ghost, muted } = pen.colors;
  pen.lines('aside', 'flight', strokes.aside, { stroke: ghost, width: 1 }, 0.35);
  pen.lines('plain', 'flight', strokes.plain, { stroke: ghost, width: 1 }, 0.8);
  pen.lines('cone', 'flight', strokes.cone, { stroke: muted, width: 1 }, 0.8);
  for (const seen of special)
    pen.for(`m${seen.message.order}`, strengthOf(plan, seen), () => drawMessage(pen, plan, seen));
}

/** What goes to replicas, and to the copies of other groups, steps back furthest. */
const faintOf = ({ message, from, to }: SeenMessage): 'plain' | 'aside' =>
  message.kind === 'stream' || from.kind === 'others' || to.kind === 'others' ? 'aside' : 'plain';

/** A message in its colour, with the shape of its kind at the head. */
function drawMessage(pen: Pen, plan: SpacetimePlan, seen: SeenMessage): void {
  const { message } = seen;
  const { x0, y0, x1, y1, state } = lineOf(plan, seen);
  const { stroke } = tint(pen.colors, glyphs[message.kind].color);
  const style = { stroke, width: 1.5, ...dashOf(message, plan.history.isSlow(message)) };
  pen.lines('line', 'flight', [x0, y0, x1, y1], style);
  if (state === 'lost') drawLoss(pen, x1, y1, 1);
  else
    drawGlyph(pen, message.kind, x1, y1, {
      back: message.undoes > 0 && message.undoes === message.count,
    });
  if (message.ignored)
    pen.circle('unheard', 'mark', x1, y1, 8, { stroke: pen.colors.failText, width: 1.25 });
}

function dashOf({ kind }: SentMessage, slow: boolean): { readonly dash?: readonly number[] } {
  if (slow) return { dash: [8, 5] };
  return glyphs[kind].line === 'dotted' ? { dash: [1.5, 3] } : {};
}
