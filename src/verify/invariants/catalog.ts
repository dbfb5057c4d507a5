/**
 * The catalog of safety invariants. An `Invariant` states one property of the protocol and supplies
 * the checks for it (see `invariant.ts`). `InvariantChecker` calls these checks as a run executes.
 * They compare the actors' state and messages with the `Ledger`, the checker's independent record
 * of the run, and return a `Breach` on a mismatch.
 *
 * I1 to I46 are defined in this folder, grouped by topic. H1 to H9 are the rules of the client
 * history checker. The liveness properties, L1 to L10, are listed in `liveness.ts`.
 */

import { HISTORY_RULES } from '../client-history/rules.ts';
import { APPLICATION_INVARIANTS } from './application.ts';
import { CONSISTENCY_INVARIANT } from './consistency.ts';
import { DURABILITY_INVARIANTS } from './durability.ts';
import { EPOCH_INVARIANTS } from './epochs.ts';
import type { Invariant } from './invariant.ts';
import { LOG_ORDER_INVARIANTS } from './log-order.ts';
import { LOG_POSITION_INVARIANTS } from './log-positions.ts';
import { MAINTENANCE_INVARIANTS } from './maintenance.ts';
import { MEMBERSHIP_INVARIANTS, SUSPICION_INVARIANT } from './membership.ts';
import { PROMOTION_INVARIANT, RESTART_INVARIANT } from './promotion.ts';
import { READ_INVARIANTS } from './reads.ts';
import { REPLICA_INVARIANTS } from './replicas.ts';
import { ZONE_INVARIANT } from './zones.ts';

/** All safety invariants, ordered by ID. */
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
  PROMOTION_INVARIANT,
  ...APPLICATION_INVARIANTS,
  SUSPICION_INVARIANT,
  RESTART_INVARIANT,
  // `ClientHistory` reports violations of these rules, so they have no checks against the ledger.
  ...Object.entries(HISTORY_RULES).map(([id, rule]) => ({ id, ...rule, checks: {} })),
];
