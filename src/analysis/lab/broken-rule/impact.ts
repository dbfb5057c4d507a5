import {
  PROTOCOL_MUTATIONS,
  type ProtocolMutation,
} from '../../../sim/aurora/settings/mutation-list.ts';
import { fuzzTargetForMutation } from '../../../verify/fuzz/mutation-targets.ts';

/** A group of invariants whose violations have a similar effect on clients. */
interface ImpactCategory {
  /** The heading under which the UI lists the broken rules that have this effect. */
  readonly title: string;
  /** A plain-language description of each violation, keyed by invariant ID. */
  readonly descriptions: Readonly<Record<string, string>>;
}

const IMPACT_CATEGORIES: readonly ImpactCategory[] = [
  {
    title: 'Lost commits',
    descriptions: {
      I13: 'An acknowledged commit was lost.',
      I15: 'A client read a row that was later lost.',
      H1: 'A transaction was reported as committed, but some of its changes were not committed.',
    },
  },
  {
    title: 'Wrong query results',
    descriptions: {
      I21: 'A SELECT returned the wrong rows.',
      I14: 'A rolled-back transaction left rows behind.',
      H3: 'A client read a change that was never reported as committed.',
      H6: 'Two reads in one transaction saw different snapshots.',
    },
  },
  {
    title: 'Commits that hang',
    descriptions: { L1: 'A commit hangs forever.' },
  },
  {
    title: 'Internal damage that clients cannot see yet',
    descriptions: {
      I2: 'The writer allocated LSNs beyond the range that crash recovery would truncate.',
      I3: 'A consistency point was placed in the middle of a mini-transaction.',
      I12: 'A durable redo record is on so few segments that a read quorum could miss it.',
      I19: 'A page in the buffer cache does not match the redo log.',
      I20: 'A read saw only part of a mini-transaction.',
      I27: 'A segment kept redo records that crash recovery had truncated.',
      I30: 'A segment was erased while it still counted toward a quorum.',
      I33: 'Garbage collection removed redo records that a read still needs.',
      I34: 'Garbage collection removed redo records that are stored nowhere else.',
      I39: 'A failover promoted a replica that was not first in line.',
      L2: 'A segment never catches up.',
    },
  },
];

/**
 * Returns a plain-language description of an invariant violation, falling back to the invariant's
 * title.
 */
export const describeViolationImpact = (invariant: string, title: string): string =>
  IMPACT_CATEGORIES.map(({ descriptions }) => descriptions[invariant]).find(
    (description) => description !== undefined,
  ) ?? `Invariant violated: ${title}.`;

/** Every protocol rule that can be broken, grouped by the effect on clients. */
export const MUTATIONS_BY_IMPACT: readonly {
  readonly title: string;
  readonly rules: readonly ProtocolMutation[];
}[] = IMPACT_CATEGORIES.map(({ title, descriptions }) => ({
  title,
  rules: PROTOCOL_MUTATIONS.filter(({ id }) =>
    fuzzTargetForMutation(id).shows.some((invariant) => invariant in descriptions),
  ),
}));
