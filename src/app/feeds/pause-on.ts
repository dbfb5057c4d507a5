import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { isCommitEvent } from '../../sim/aurora/narration/key-events.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { PauseReason } from '../store/app-store.ts';

export interface PauseContext {
  /** Returns the cluster state just after the event being tested. */
  view(): ClusterView;
  passesFilter(event: AuroraEvent): boolean;
}

const areWritesBlocked = (view: ClusterView): boolean =>
  view.groups.some(({ writesOk }) => !writesOk);

/**
 * True for the notes that can change how many segments are available. Other events do not need a
 * quorum check.
 */
const changesHealth = ({ type }: AuroraNote): boolean =>
  type === 'node' || type === 'zone' || type === 'segment-state';

function isFailure(note: AuroraNote): boolean {
  switch (note.type) {
    case 'node':
      return note.state === 'down' || note.state === 'isolated' || note.state === 'slow';
    case 'instance':
    case 'zone':
      return note.state === 'down';
    default:
      return false;
  }
}

/**
 * Returns a predicate that is true for events that trigger one of the "Pause on" breakpoints, or
 * null if none is set. The player creates a new predicate for every frame. A quorum that is already
 * lost when the predicate is created does not pause playback again.
 */
export function createPausePredicate(
  reasons: readonly PauseReason[],
  context: PauseContext,
): ((event: AuroraEvent) => boolean) | null {
  if (reasons.length === 0) return null;
  let wasBlocked = reasons.includes('quorum lost') && areWritesBlocked(context.view());
  const losesQuorum = (event: AuroraEvent): boolean => {
    if (!event.notes.some(changesHealth)) return false;
    const isBlocked = areWritesBlocked(context.view());
    const lost = isBlocked && !wasBlocked;
    wasBlocked = isBlocked;
    return lost;
  };
  const tests: Readonly<Record<PauseReason, (event: AuroraEvent) => boolean>> = {
    'fourth ack': ({ notes }) =>
      notes.some((note) => note.type === 'acked' && note.copies === note.needed),
    commit: isCommitEvent,
    'quorum lost': losesQuorum,
    gap: ({ notes }) => notes.some(({ type }) => type === 'gap-found'),
    failure: ({ envelope, notes }) => envelope.lost !== null || notes.some(isFailure),
    filter: (event) => context.passesFilter(event),
  };
  return (event) => reasons.some((reason) => tests[reason](event));
}
