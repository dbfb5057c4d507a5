import { fateOf, isKept, type WriteFate } from '../../writes/write-fate.ts';
import { hasLostWriter } from '../../writes/write-progress.ts';
import { mainStep, type WriteLifecycle } from './write-lifecycle.ts';

/** Returns the write's fate once its steps have ended, and null until then. */
export function finalFate(write: WriteLifecycle): WriteFate | null {
  const kind = mainStep(write);
  return kind === 'outcome' || (kind === 'answered' && !hasLostWriter(write))
    ? fateOf(write)
    : null;
}

/** True if the write's steps have ended with a commit that its client knows of, and that still holds. */
export function hasCommitted(write: WriteLifecycle): boolean {
  const fate = finalFate(write);
  return fate?.client === 'committed' && isKept(fate);
}

/** True if the write is committed, but a segment still lacks records that the user dropped. */
export const awaitsGossip = (write: WriteLifecycle): boolean =>
  !!write.losses?.missing.length && !hasLostWriter(write) && mainStep(write) === 'answered';
