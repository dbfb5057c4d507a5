import type { QuorumModelName } from '../../../sim/aurora/settings/config.ts';
import { slotsOfModel } from '../../../sim/aurora/volume/quorum-model.ts';
import type { Slot } from '../../../sim/aurora/volume/topology.ts';

/** Identifies a quorum configuration to compare, or mirrored MySQL. */
export type QuorumRuleId = QuorumModelName | 'mysql';

interface QuorumRule {
  readonly id: QuorumRuleId;
  readonly name: string;
  /** Where the rule places its segments, and which of them must acknowledge a write. */
  readonly description: string;
}

/** Every rule that can be compared, starting with Aurora's. */
export const QUORUM_RULES: readonly QuorumRule[] = [
  {
    id: '4/6',
    name: '4 of 6',
    description: 'Aurora’s quorum: six copies, two in each of three Availability Zones.',
  },
  {
    id: '3/4',
    name: '3 of 4',
    description: 'Four copies, two in each of two Availability Zones.',
  },
  { id: '2/3', name: '2 of 3', description: 'Three copies, one in each Availability Zone.' },
  {
    id: '6/6',
    name: '6 of 6',
    description: 'Six copies, all of which must acknowledge every write.',
  },
  {
    id: 'full-tail',
    name: 'Full and tail',
    description:
      'Three full segments and three log-only tail segments. A write needs any four, or all three full ones.',
  },
  {
    id: 'mysql',
    name: 'Mirrored MySQL',
    description: 'A mirrored EBS volume in each of two Availability Zones, written in sequence.',
  },
];

/**
 * Returns the slots of a protection group that hold a segment under a rule. Returns none for MySQL,
 * which has no protection groups.
 */
export const slotsForRule = (id: QuorumRuleId): readonly Slot[] =>
  id === 'mysql' ? [] : slotsOfModel(id);

export const findQuorumRule = (id: string): QuorumRule | undefined =>
  QUORUM_RULES.find((rule) => rule.id === id);
