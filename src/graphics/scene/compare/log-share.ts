import type { CommitStep } from '../../../analysis/compare/commit-path.ts';

/** Returns the number of hops that write one of MySQL's logs, and the time that they take. */
export function logShare(steps: readonly CommitStep[], log: string) {
  const hops = steps.filter((step) => step.log === log);
  return { hops: hops.length, tookUs: (hops.at(-1)?.toUs ?? 0) - (hops[0]?.fromUs ?? 0) };
}
