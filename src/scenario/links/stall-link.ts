import { StallError } from '../../sim/engine/stall.ts';
import type { Run } from '../run.ts';
import { encodeLink } from './link.ts';

/** Describes a stalled run. It is serializable, so that a worker can post it. */
export interface StallReport {
  /** States the seed, the simulated time and the cause. */
  readonly message: string;
  /** A link that opens the run at the stalling event. */
  readonly link: string;
}

/**
 * A stall error that includes a link to the run. The kernel's `StallError` has no access to the
 * link.
 */
export class StalledRunError extends Error implements StallReport {
  override readonly name = 'StalledRunError';
  readonly link: string;

  constructor({ message, link }: StallReport) {
    super(message);
    this.link = link;
  }
}

export const createStallReport = ({ message, at }: StallError, run: Run): StallReport => ({
  message,
  link: encodeLink({ run, at, play: false, title: '', ui: {} }),
});

export const withStallLink = (error: unknown, run: Run): unknown =>
  error instanceof StallError ? new StalledRunError(createStallReport(error, run)) : error;

export function runWithStallLink<T>(run: Run, simulate: () => T): T {
  try {
    return simulate();
  } catch (error) {
    throw withStallLink(error, run);
  }
}
