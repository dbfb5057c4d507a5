import type { Note } from '../effect.ts';
import { mixHash } from '../random/keyed-random.ts';

/** Mixes all numeric fields of a note, such as LSNs, counts and times, into a hash. */
export function mixNoteIntoHash(hash: number, note: Note): number {
  let h = hash;
  const fields = note as unknown as Readonly<Record<string, unknown>>;
  for (const name in fields) {
    const value = fields[name];
    if (typeof value === 'number') h = mixHash(h, value);
  }
  return h;
}
