import type { PageDelta } from '../../../sim/database/pages/delta.ts';
import { describeDelta } from '../../../sim/database/pages/describe-delta.ts';

/**
 * Describes a redo record that may not be durable yet. A commit record exists before its transaction
 * has committed, so it is named instead of being reported as a commit.
 */
export const describeRecord = (delta: PageDelta): string =>
  delta.kind === 'end' && delta.outcome === 'committed'
    ? `commit record of transaction ${delta.txn}`
    : describeDelta(delta);
