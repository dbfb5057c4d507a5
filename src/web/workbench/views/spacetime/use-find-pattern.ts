import type { AccountEntry } from '../../../../analysis/account/account.ts';
import {
  coversPattern,
  entriesWithPattern,
} from '../../../../analysis/spacetime/excerpt/pattern-entries.ts';
import { describeNoteAsLocalEvent } from '../../../../analysis/spacetime/messages/local-events.ts';
import {
  findNextPatternEvent,
  findPatternEndNote,
  type MessagePattern,
} from '../../../../analysis/spacetime/messages/message-patterns.ts';
import { spacetimeActorName } from '../../../../graphics/scene/spacetime/message-text.ts';
import type { AuroraEvent } from '../../../../sim/aurora/aurora-event.ts';
import { formatMillis } from '../../../../text/time.ts';
import { type PageServices, usePage } from '../../../kit/hooks/page.ts';
import type { LaneCursor } from './keyboard-navigation.ts';
import { useAccountFeed, useShowEntry } from './use-excerpt.ts';

/** For each pattern, how the user can cause it. Shown when a search finds no occurrence. */
const PATTERN_TRIGGER_HINTS: Readonly<Record<MessagePattern, string>> = {
  'Quorum write': 'write a row',
  'Gap repair': 'drop a message to a storage node and keep writing',
  'Page read': 'read a row that is not in the buffer cache',
  Recovery: 'kill the writer and restart it',
  Failover: 'promote a read replica',
};

/** Shows the entry, or else the event, that completes the next (1) or previous (-1) occurrence of a pattern. */
export type FindMessagePattern = (pattern: MessagePattern, direction: 1 | -1) => void;

/** The cursor and description produced by keyboard navigation or a pattern search. */
export interface SpacetimeReadout {
  readonly cursor: LaneCursor | null;
  readonly text: string;
  /** The protection group that the diagram must switch to, or null to keep the current group. */
  readonly group: number | null;
  /** The run's event count when this readout was created. */
  readonly eventCount: number;
}

export function useFindMessagePattern(
  onFound: (readout: SpacetimeReadout) => void,
): FindMessagePattern {
  const { player, director } = usePage();
  const [feed, showEntry] = [useAccountFeed(), useShowEntry()];
  const show = (
    pattern: MessagePattern,
    found: AuroraEvent | AccountEntry | null,
    notFoundText: string,
    suffix = '',
  ): void => {
    if (found && 'span' in found) return void showEntry(found);
    const end = found && describePatternEnd(pattern, found);
    if (!found || !end) {
      const text = `${pattern}: ${notFoundText} in the recorded history. To cause one, ${PATTERN_TRIGGER_HINTS[pattern]}.`;
      onFound({ cursor: null, text, group: null, eventCount: player.count() });
      return;
    }
    director.pauseAt({ timeUs: found.timeUs, n: found.n });
    const actorLabel = spacetimeActorName(player.view(), end.actor);
    onFound({
      cursor: { lane: end.actor, markId: end.mark },
      text: `${pattern}: ${actorLabel} ${end.says}, at ${formatMillis(found.timeUs, 3)}.${suffix}`,
      group: groupOfEvent(found, end.actor),
      eventCount: found.count,
    });
  };
  return async (pattern, direction) => {
    const [count, nowUs] = [player.count(), player.position().timeUs];
    const listEntries = () =>
      entriesWithPattern(feed.state.getState().account?.entries ?? [], pattern);
    const entries = listEntries();
    const entryOf = ({ timeUs }: AuroraEvent, all = entries) =>
      all.find((each) => coversPattern(each, pattern, timeUs));
    const isUnlisted = (event: AuroraEvent): boolean => !entryOf(event);
    /** With an `offset` of 1, a backward search includes the present. */
    const findNearest = (way: 1 | -1, offset = 0) => {
      const event = findNextPatternEvent(player, pattern, count + offset, way, isUnlisted);
      const entry = entries
        .filter(({ span }) => way * (span.toUs - nowUs - offset) > 0)
        .at(way === 1 ? 0 : -1);
      return entry && (!event || way * (event.timeUs - entry.span.toUs) > 0) ? entry : event;
    };
    const nearest = findNearest(direction);
    if (nearest || direction === -1) return show(pattern, nearest, 'none earlier');
    const later = await searchAhead({ player, director }, pattern, isUnlisted);
    if (later) show(pattern, entryOf(later, listEntries()) ?? later, 'none');
    else if (later === null) show(pattern, findNearest(-1, 1), 'none', ' This is the last one.');
  };
}

/**
 * Simulates ahead to find the pattern. Resolves to its final event, to null if none was found, or
 * to undefined if a match was found but the seek was interrupted.
 */
async function searchAhead(
  { player, director }: Pick<PageServices, 'player' | 'director'>,
  pattern: MessagePattern,
  isWanted: (event: AuroraEvent) => boolean,
): Promise<AuroraEvent | null | undefined> {
  let found: AuroraEvent | null = null;
  director.stepTo((event) => {
    found = findPatternEndNote(pattern, event) && isWanted(event) ? event : null;
    return found !== null;
  });
  const didSettle = await player.settled();
  return found && !didSettle ? undefined : found;
}

function describePatternEnd(pattern: MessagePattern, event: AuroraEvent) {
  const note = findPatternEndNote(pattern, event);
  const description = note && describeNoteAsLocalEvent(note);
  if (!description) return null;
  const { actor = event.envelope.to, text } = description;
  return { actor, says: text, mark: `e${event.count}.${event.notes.indexOf(note)}` };
}

/**
 * Returns the protection group of the segment that completed the pattern or sent the completing
 * message, or null if no segment was involved.
 */
function groupOfEvent({ envelope }: AuroraEvent, actor: string): number | null {
  const segmentId = [actor, envelope.from].find((id) => id.includes('/'));
  return segmentId === undefined ? null : Number.parseInt(segmentId, 10);
}
