/** Names the local events and the messages that stand out, each kind where it first appears. */

import type {
  ActorLocalEvent,
  SentMessage,
} from '../../../../analysis/spacetime/messages/message.ts';
import { formatShortDuration } from '../../../../text/time.ts';
import type { SceneColors } from '../../theme/scene-colors.ts';
import { eventOpacity, isRoutineMark, messageOpacity } from '../emphasis.ts';
import { EVENT_STYLES, eventKindLabel } from '../event-styles.ts';
import { visibleOutages } from '../frame.ts';
import { messageLineOf } from '../message-lines.ts';
import { messageKindLabel } from '../message-text.ts';
import type { SpacetimeLayout, VisibleEvent, VisibleMessage } from '../spacetime-types.ts';
import type { LaneLabel } from './place-labels.ts';

/**
 * Labels at or above this priority are shown even in `few` mode, and each time. They include lost
 * and slow messages, outages and failovers.
 */
const IMPORTANT_PRIORITY = 7;
/** The limit for a diagram of all traffic. An excerpt has few marks, and names them all. */
const MAX_LABELS = 8;

interface MarkLabel extends LaneLabel {
  readonly priority: number;
}

function shortEventText({ action, step, page, text }: ActorLocalEvent): string {
  switch (action) {
    case 'read held':
      return text;
    case 'page in':
      return `page ${page}`;
    case 'down':
    case 'starting':
    case 'up':
      return text.replace(/^is /, '');
    default:
      return step ?? eventKindLabel(action);
  }
}

/** True for an excerpt's routine message that neither a write's labels nor the client's explain. */
const isUnexplained = ({ options, write }: SpacetimeLayout, { session }: SentMessage): boolean =>
  !!options.excerpt && !write && session === null;

function messageLabel(
  colors: SceneColors,
  layout: SpacetimeLayout,
  visible: VisibleMessage,
): MarkLabel | null {
  const { message } = visible;
  const { order, kind, lost, sentUs, dueUs } = message;
  const isSlow = layout.history.isSlow(message);
  if (!isSlow && isRoutineMark(message) && !isUnexplained(layout, message)) return null;
  const { x1: x, y1: y, state } = messageLineOf(layout, visible);
  if (state === 'under way') return null;
  const label = (text: string, color: string, priority: number): MarkLabel => {
    const fill = messageOpacity(layout, visible) < 1 ? colors.faint : color;
    return { id: `m${order}`, x, y, texts: [text], fill, priority };
  };
  if (lost !== null) return label(lost, colors.failText, layout.options.excerpt ? 6 : 12);
  if (message.isError) return label('error', colors.failText, 6);
  if (isSlow) return label(`slow, ${formatShortDuration(dueUs - sentUs)}`, colors.warnText, 8);
  return message.ignored ? null : label(messageKindLabel(kind).toLowerCase(), colors.muted, 2);
}

function eventLabel(
  colors: SceneColors,
  layout: SpacetimeLayout,
  { event, lane }: VisibleEvent,
): MarkLabel | null {
  const { priority } = EVENT_STYLES[event.action];
  // An excerpt's notes say more about these.
  if (
    priority === undefined ||
    (layout.options.excerpt && ['down', 'starting', 'fill'].includes(event.action))
  )
    return null;
  const fill = eventOpacity(layout, event) < 1 ? colors.faint : colors.text;
  const texts = [shortEventText(event)];
  return { id: `e${event.id}`, texts, x: layout.xOf(event.atUs), y: lane.y, fill, priority };
}

/** Names the outages that began before the visible time. */
const outageLabels = (
  { failText: fill }: SceneColors,
  layout: SpacetimeLayout,
): readonly MarkLabel[] =>
  visibleOutages(layout)
    .filter(({ x }) => x === layout.leftPx)
    .map(({ name: id, x, y }) => ({ id, texts: ['down'], x, y, fill, priority: 9 }));

/** Returns the labels with the most important first. Those of dimmed marks come last. */
export function markLabels(colors: SceneColors, layout: SpacetimeLayout): readonly LaneLabel[] {
  const { labels, excerpt } = layout.options;
  const named = new Set<string | undefined>();
  const isWanted = ({ priority, texts: [text], x }: MarkLabel): boolean => {
    if (x < layout.leftPx || x > layout.widthPx) return false;
    if (priority >= IMPORTANT_PRIORITY) return true;
    return labels !== 'few' && !named.has(text) && !!named.add(text);
  };
  const dimness = ({ fill }: MarkLabel): number => Number(fill === colors.faint);
  return [
    ...layout.events.map((each) => eventLabel(colors, layout, each)),
    ...layout.messages.map((each) => messageLabel(colors, layout, each)),
    ...(excerpt ? [] : outageLabels(colors, layout)),
  ]
    .filter((label) => label !== null)
    .filter(isWanted)
    .sort((a, b) => dimness(a) - dimness(b) || b.priority - a.priority)
    .slice(0, excerpt ? undefined : MAX_LABELS);
}
