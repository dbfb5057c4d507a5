import type { Note } from '../effect.ts';
import { mixHash } from '../random/keyed-random.ts';

/** Folds a note's numbers into a hash: LSNs, counts and times, whatever the note has. */
export function mixNoteIntoHash(hash: number, note: Note): number {
  let h = hash;
  const fields = note as unknown as Readonly<Record<string, unknown>>;
  for (const name in fields) {
    const value = fields[name];
    if (typeof value === 'number') h = mixHash(h, value);
  }
  return h;
}
