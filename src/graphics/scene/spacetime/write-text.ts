import type { FollowedWrite } from '../../../analysis/spacetime/messages/followed-write.ts';
import type { ActorLocalEvent, SentMessage } from '../../../analysis/spacetime/messages/message.ts';
import { capitalize, spellCount } from '../../../text/format.ts';
import { formatShortDuration } from '../../../text/time.ts';
import { isRoutineMark } from './emphasis.ts';
import { messageKindLabel, spacetimeActorName } from './message-text.ts';
import type { SpacetimeLayout } from './spacetime-types.ts';

/** Describes the followed write, or else the selected mark, or else the last event that is not routine. */
export function spacetimeCaption(layout: SpacetimeLayout): string {
  const { write, selectedMark, events, messages, history } = layout;
  if (layout.options.excerpt) return layout.options.excerpt.description;
  if (write) {
    const isCutOff = layout.xOf(write.commit.closedUs) < layout.leftPx;
    return write.caption.text + (isCutOff ? ' The write began before this time range.' : '');
  }
  const mark = selectedMark ?? events.findLast(({ event }) => !isRoutineMark(event))?.event;
  if (mark) return describeMark(layout, mark);
  if (history.activePeriods.length === 0) return 'Nothing has happened yet.';
  const count = messages.length;
  return `This time range has ${spellCount(count, 'message')} and no complete write on these nodes.`;
}

function describeMark(
  { view, lanes }: SpacetimeLayout,
  mark: ActorLocalEvent | SentMessage,
): string {
  const nameOf = (actor: string): string => {
    const lane = lanes.forActor(actor);
    if (actor === 'W') return 'the writer';
    return lane?.kind === 'member' ? lane.name : spacetimeActorName(view, actor);
  };
  if ('action' in mark) return capitalize(`${nameOf(mark.actor)} ${mark.text}.`);
  return `${messageKindLabel(mark.kind)} from ${nameOf(mark.from)} to ${nameOf(mark.to)}.`;
}

export function writeStatusLabel({ commit }: FollowedWrite): string {
  const { durableUs, interruptedUs, closedUs } = commit;
  if (durableUs !== null) return `durable after ${formatShortDuration(durableUs - closedUs)}`;
  return interruptedUs === null ? 'not durable yet' : 'writer stopped';
}
