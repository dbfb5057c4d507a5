import type { AuroraNote } from '../../../sim/aurora/notes/notes.ts';

/** The instance or host that a note is about, if it is about one. */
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

/** What an event changed, in the words of `Look.changed`: what is lit for a breath. */
export const changeKeysOf = (notes: readonly AuroraNote[]): ReadonlySet<string> =>
  new Set(notes.flatMap((note) => changeKeyOf(note) ?? []));
