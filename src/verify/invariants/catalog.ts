import { HISTORY_RULES } from '../client-history/rules.ts';
import { CONSISTENCY_INVARIANT } from './consistency.ts';
import { DURABILITY_INVARIANTS } from './durability.ts';
import { EPOCH_INVARIANTS } from './epochs.ts';
import type { Invariant } from './invariant.ts';
import { LOG_ORDER_INVARIANTS } from './log-order.ts';
import { LOG_POSITION_INVARIANTS } from './log-positions.ts';
import { MAINTENANCE_INVARIANTS } from './maintenance.ts';
import { MEMBERSHIP_INVARIANTS } from './membership.ts';
import { READ_INVARIANTS } from './reads.ts';
import { REPLICA_INVARIANTS } from './replicas.ts';
import { ZONE_INVARIANT } from './zones.ts';

/** Every statement that is watched while a run goes on, in the order of their numbers. */
export const INVARIANTS: readonly Invariant[] = [
  ...LOG_ORDER_INVARIANTS,
  ...LOG_POSITION_INVARIANTS,
  ...DURABILITY_INVARIANTS,
  ...READ_INVARIANTS,
  ...REPLICA_INVARIANTS,
  ...EPOCH_INVARIANTS,
  ...MEMBERSHIP_INVARIANTS,
  ...MAINTENANCE_INVARIANTS,
  CONSISTENCY_INVARIANT,
  ZONE_INVARIANT,
  // These have no checks against the ledger: `ClientHistory` reports them.
  ...Object.entries(HISTORY_RULES).map(([id, rule]) => ({ id, ...rule, checks: {} })),
];
