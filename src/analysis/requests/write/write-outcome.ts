import type { WriteLifecycle } from './write-lifecycle.ts';
import { hasLostWriter, mainStep } from './write-lifecycle.ts';
import { hasSurvivedRecovery } from './write-progress.ts';

/**
 * How a write ended. `survived` and `lost` apply to a write whose client received no confirmation.
 * `commit-lost` needs an unsafe quorum rule. `failed` is an error in the statement itself.
 */
export type WriteOutcome =
  | 'committed'
  | 'survived'
  | 'lost'
  | 'commit-lost'
  | 'unchanged'
  | 'failed';

/** A reply that leaves the transaction open promises nothing. */
const hasFinalSuccess = ({ reply, steps }: WriteLifecycle): boolean =>
  reply?.problem === null && !steps.some(({ kind }) => kind === 'open');

/** Returns how the write ended, or null if that is still open. */
export function writeOutcome(write: WriteLifecycle): WriteOutcome | null {
  const kind = mainStep(write);
  if (kind === 'answered') return hasLostWriter(write) ? null : 'committed';
  if (kind !== 'outcome') return null;
  const { isConfirmed, isAccepted, recovery } = write;
  const isSuccess = hasFinalSuccess(write);
  if (isSuccess && !isConfirmed) return 'unchanged';
  if (!isAccepted || !recovery?.isComplete) return 'failed';
  if (hasSurvivedRecovery(write)) return isSuccess ? 'committed' : 'survived';
  return isSuccess ? 'commit-lost' : 'lost';
}

/** True if the write is committed, but a segment still lacks records that the user dropped. */
export const awaitsGossip = (write: WriteLifecycle): boolean =>
  !!write.losses?.missing.length && !hasLostWriter(write) && mainStep(write) === 'answered';
