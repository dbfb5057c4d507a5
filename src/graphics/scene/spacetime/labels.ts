import type {
  ActorLocalEvent,
  LocalEventKind,
} from '../../../analysis/history/messages/message.ts';
import { durationText } from '../drawing/amount-words.ts';
import type { Rect } from '../drawing/display.ts';
import { rect } from '../drawing/geometry.ts';
import { type LabelWish, placeLabels } from '../drawing/labels.ts';
import type { Pen } from '../drawing/pen.ts';
import { eventStrength, strengthOf } from './emphasis.ts';
import { eventLabel } from './event-labels.ts';
import { lineOf } from './lines.ts';
import type { SeenMessage, SpacetimePlan } from './seen.ts';

const MAX_LABELS = 8;
/** From here on: what is lost or slow, goes down or changes hands. */
const MATTERS = 7;
/** What is selected or pointed at comes before all else. */
const PICKED = 20;

/** Words beside the marks that matter most, wherever they cover nothing. */
export function drawMarkLabels(pen: Pen, plan: SpacetimePlan, taken: readonly Rect[]): void {
  const { bottomPx, widthPx, leftPx } = plan;
  const area = rect(leftPx, 0, widthPx - leftPx, bottomPx);
  const wishes = [...eventWishes(pen, plan), ...messageWishes(pen, plan)].filter(
    ({ anchors: [at] }) => at !== undefined && at.x > leftPx && at.x < widthPx,
  );
  if (wishes.length === 0) return;
  const obstacles = [...taken, ...heads(plan)];
  const minPriority = plan.options.labels === 'few' ? MATTERS : 0;
  const rules = { maxLabels: MAX_LABELS, minPriority, repeats: true };
  const placed = placeLabels(wishes, area, obstacles, pen.measure, rules);
  for (const { wish, x, y, box } of placed) {
    pen.rect(`paper ${wish.id}`, 'label', box, 2, { fill: pen.colors.band }, 0.85);
    pen.text(`label ${wish.id}`, wish.text, x, y, { face: 'figure', fill: wish.fill });
  }
}

const HEAD_HALF_PX = 5;

/** Glyphs at the heads of messages: nothing may stand over them. */
const heads = (plan: SpacetimePlan): readonly Rect[] =>
  plan.messages.map((seen) => {
    const { x1, y1 } = lineOf(plan, seen);
    return rect(x1 - HEAD_HALF_PX, y1 - HEAD_HALF_PX, 2 * HEAD_HALF_PX, 2 * HEAD_HALF_PX);
  });

/** Deeds that have a word, and how much it matters. */
const LABEL_PRIORITIES: Partial<Readonly<Record<LocalEventKind, number>>> = {
  down: 10,
  open: 10,
  fenced: 10,
  failover: 9,
  stall: 9,
  'bad block': 8,
  'read held': 8,
  truncate: 6,
  recover: 6,
  gap: 6,
  fill: 5,
  up: 5,
  member: 4,
  'page in': 3,
};

function* eventWishes({ colors }: Pen, plan: SpacetimePlan): Generator<LabelWish> {
  for (const { event, lane } of plan.events) {
    const priority = LABEL_PRIORITIES[event.action];
    if (priority === undefined) continue;
    const anchors = [{ x: plan.xOf(event.atUs), y: lane.y }];
    const text = shortEventText(event);
    const fill = eventStrength(plan, event) < 1 ? colors.faint : colors.text;
    const wish = { id: `e${event.id}`, text, fill, anchors, clear: 15, priority };
    yield isPicked(plan, eventStrength(plan, event)) ? picked(wish) : wish;
  }
}

/** One word or two: of what has steps, which one. */
function shortEventText({ action, step, page, text }: ActorLocalEvent): string {
  switch (action) {
    case 'read held':
      return text;
    case 'page in':
      return `page ${page}`;
    case 'recover':
    case 'failover':
      return step ?? text;
    default:
      return eventLabel(action);
  }
}

function* messageWishes(pen: Pen, plan: SpacetimePlan): Generator<LabelWish> {
  for (const seen of plan.messages) {
    const wish = fateWish(pen, plan, seen);
    if (!wish) continue;
    const strength = strengthOf(plan, seen);
    // What steps back keeps its words, but they step back as well.
    if (strength < 1) yield { ...wish, fill: pen.colors.faint };
    else yield isPicked(plan, strength) ? picked(wish) : wish;
  }
}

/** Whether it stands out because something is selected or pointed at. */
const isPicked = ({ cone }: SpacetimePlan, strength: number): boolean =>
  strength === 1 && cone !== null;

const picked = (wish: LabelWish): LabelWish => ({ ...wish, priority: wish.priority + PICKED });

/** Whatever is lost or slow says so. */
function fateWish({ colors }: Pen, plan: SpacetimePlan, seen: SeenMessage): LabelWish | null {
  const { order, lost, sentUs, dueUs } = seen.message;
  const { x0, y0, x1, y1, state } = lineOf(plan, seen);
  const id = `m${order}`;
  if (state === 'lost' && lost !== null) {
    const anchors = [{ x: x1, y: y1 }];
    return { id, text: lost, fill: colors.failText, anchors, clear: 9, priority: 12 };
  }
  if (state !== 'arrived' || !plan.history.isSlow(seen.message)) return null;
  const text = `slow, ${durationText(dueUs - sentUs)}`;
  const anchors = [{ x: (x0 + x1) / 2, y: (y0 + y1) / 2 }];
  return { id, text, fill: colors.warnText, anchors, clear: 4, priority: 8 };
}
