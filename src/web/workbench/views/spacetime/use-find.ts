import { describeLocalEvent } from '../../../../analysis/history/messages/deeds.ts';
import {
  findNextPatternEvent,
  findPatternEndNote,
  type MessagePattern,
} from '../../../../analysis/history/messages/motifs.ts';
import type { RunPlayer } from '../../../../app/run/run-player.ts';
import {
  actorDisplayName,
  formatTimestampMs,
} from '../../../../graphics/scene/spacetime/message-words.ts';
import type { AuroraEvent } from '../../../../sim/aurora/aurora-happening.ts';
import { usePage } from '../../hooks/page.ts';
import type { LaneCursor } from './moves.ts';

/** What brings about a pattern that is nowhere yet. */
const HOW: Readonly<Record<MessagePattern, string>> = {
  'Quorum write': 'write a row',
  'Gap repair': 'drop a message to a segment and keep writing',
  'Page read': 'read a row that is not in the buffer cache',
  Recovery: 'kill the writer and restart it',
  Failover: 'promote a read replica',
};

/** Goes to the end of a pattern, later or earlier. */
export type Find = (motif: MessagePattern, direction: 1 | -1) => void;

/** What keys, or the search for a pattern, have gone to. */
export interface Reading {
  readonly cursor: LaneCursor | null;
  readonly text: string;
  /** The group that it is of, where the picture has to turn to that. */
  readonly group: number | null;
  /** The event that the run stood at. */
  readonly count: number;
}

export function useFind(onFound: (reading: Reading) => void): Find {
  const { player } = usePage();
  const show = (
    motif: MessagePattern,
    found: AuroraEvent | null,
    none: string,
    more = '',
  ): void => {
    const end = found && endedBy(motif, found);
    if (!found || !end) {
      const text = `${motif}: ${none} in the recorded history. To cause one, ${HOW[motif]}.`;
      onFound({ cursor: null, text, group: null, count: player.count() });
      return;
    }
    player.pause();
    player.seek({ timeUs: found.timeUs, n: found.n });
    const who = actorDisplayName(player.view(), end.actor);
    onFound({
      cursor: { lane: end.actor, markId: end.mark },
      text: `${motif}: ${who} ${end.says}, at ${formatTimestampMs(found.timeUs)}.${more}`,
      group: groupOf(found, end.actor),
      count: found.count,
    });
  };
  return async (motif, direction) => {
    const here = player.count();
    const recorded = findNextPatternEvent(player, motif, here, direction);
    if (recorded || direction === -1) return show(motif, recorded, 'none earlier');
    const later = await ahead(player, motif);
    if (later) show(motif, later, 'none');
    else if (later === null)
      show(
        motif,
        findNextPatternEvent(player, motif, here + 1, -1),
        'none',
        ' This is the last one.',
      );
  };
}

/** Looks beyond what was computed: null when none is on its way, undefined when the search was cut short. */
async function ahead(
  player: RunPlayer,
  motif: MessagePattern,
): Promise<AuroraEvent | null | undefined> {
  let found: AuroraEvent | null = null;
  player.stepTo((event) => {
    found = findPatternEndNote(motif, event) && event;
    return found !== null;
  });
  const didSettle = await player.settled();
  return found && !didSettle ? undefined : found;
}

/** Who completes a pattern, and how its mark in the diagram is called. */
function endedBy(motif: MessagePattern, event: AuroraEvent) {
  const note = findPatternEndNote(motif, event);
  const description = note && describeLocalEvent(note, event.envelope.to);
  if (!description) return null;
  const { actor = event.envelope.to, text } = description;
  return { actor, says: text, mark: `e${event.count}.${event.notes.indexOf(note)}` };
}

/** The group whose copy completes a pattern, or has sent what does. */
function groupOf({ envelope }: AuroraEvent, actor: string): number | null {
  const segmentId = [actor, envelope.from].find((id) => id.includes('/'));
  return segmentId === undefined ? null : Number.parseInt(segmentId, 10);
}
