import type { AuroraNote } from '../../../sim/aurora/notes/notes.ts';

/** Returns the ID of the instance, host or AZ that a note concerns, or null if there is none. */
function actorOf(note: AuroraNote): string | null {
  switch (note.type) {
    case 'stream-received':
    case 'replica-applied':
    case 'replica-skipped':
    case 'read-view':
      return note.replica;
    case 'page-admitted':
    case 'evicted':
    case 'instance':
      return note.instance;
    case 'node':
      return note.host;
    case 'zone':
      return note.az;
    default:
      return null;
  }
}

function changeKeyOf(note: AuroraNote): string | null {
  if (note.type === 'acked') return `acked:${note.segment}`;
  if (note.type === 'commit-returned') return 'commits';
  return actorOf(note) ?? ('segment' in note ? note.segment : null);
}

/**
 * Returns the keys of the entities that an event changed, for `DisplayOptions.changed`. These
 * entities are highlighted briefly.
 */
export const changeKeysOf = (notes: readonly AuroraNote[]): ReadonlySet<string> =>
  new Set(notes.flatMap((note) => changeKeyOf(note) ?? []));
