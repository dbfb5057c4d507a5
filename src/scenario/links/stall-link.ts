import { StallError } from '../../sim/engine/stall.ts';
import type { Run } from '../run.ts';
import { encodeLink } from './link.ts';

/** What a stalled run is reported with. Plain data, so that a worker can send it. */
export interface StallReport {
  /** Names the seed, the simulated time and the cause. */
  readonly message: string;
  /** Opens the run at the event that stalls. */
  readonly link: string;
}

/** A stall together with the link of its run, which the kernel does not have. */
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

/** Adds the run's link to a stall. Any other error is returned unchanged. */
export const withStallLink = (error: unknown, run: Run): unknown =>
  error instanceof StallError ? new StalledRunError(createStallReport(error, run)) : error;

/** Calls `play`, which plays `run`, and adds the run's link to a stall. */
export function runWithStallLink<T>(run: Run, simulate: () => T): T {
  try {
    return simulate();
  } catch (error) {
    throw withStallLink(error, run);
  }
}
