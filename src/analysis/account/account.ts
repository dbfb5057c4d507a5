/**
 * The account of a run: its actions, what Aurora did by itself, and what clients experienced. The
 * list, the strip, a link's headline and the replay all show this one value. Times are simulated.
 */

import type { Micros, Position } from '../../sim/engine/time.ts';
import type { Caption } from '../../text/caption.ts';
import type { Period } from '../events/period.ts';
import type { Failover, Phase } from '../failover/phases.ts';
import type { RunAction } from './actions/action.ts';
import type { ClientExperience } from './clients/experience.ts';
import type { ClusterHistory } from './cluster/cluster-history.ts';
import type { SqlResult } from './cluster/console-session.ts';
import type { MachineStart } from './cluster/progress.ts';
import type { MachineHistory, ReplicaLag } from './machines/machine.ts';

/** One sentence of an entry, without its capital and its period. */
export interface EntryClause {
  readonly text: string;
  /** Identifies a state that consecutive actions can share. An outage, a loss or a reply has none. */
  readonly fact?: string;
  /** True if it qualifies the figure before it. The list states it below its entries. */
  readonly isCaveat?: true;
}

export interface Summary extends Caption {
  /** The sentences of the detail that must accompany the headline's figure. */
  readonly caveat?: string;
}

/** One line of the list. */
export interface AccountEntry {
  /** Stays the same while the run grows, and when an action is left out. */
  readonly key: string;
  /** Null for something that Aurora did by itself. */
  readonly action: RunAction | null;
  /** Where a click goes: the first moment that shows the entry. */
  readonly at: Position;
  /** The time that shows its consequence, such as an outage, a catch-up or a statement's wait. */
  readonly span: Period;
  /** In the past tense, such as "Killed zone C". */
  readonly title: string;
  /** The few words above the strip, such as "zone C killed". */
  readonly label: string;
  /** Such as "killing zone C". Not every action has a phrase that fits within a sentence. */
  readonly gerund?: string;
  /** The keywords that name an action's SQL statements, such as "UPDATE". */
  readonly keywords?: readonly string[];
  /** True if the title names a machine that was the writer at the time. */
  readonly targetsWriter?: boolean;
  /** One line with its caveats, such as "Three nodes left, four needed: writes stopped." */
  readonly consequence: string;
  /** The sentences of the consequence. The first is the immediate one. */
  readonly clauses: readonly EntryClause[];
  /** The machines that one of Aurora's own entries is about, the main one first. */
  readonly machines?: readonly string[];
  /** How many of Aurora's own events are folded into the entry, if there are several. */
  readonly repeats?: number;
  /** The answer to an action that is SQL, or null while it has none. */
  readonly answer?: SqlResult | null;
  /** The machines that the action restarted or added. */
  readonly starts?: readonly MachineStart[];
  readonly tone: 'normal' | 'slower' | 'stopped';
  /** True for a scheduled action that the run has not reached. Its line says when it is due. */
  readonly isAhead: boolean;
}

export interface Account extends ClientExperience {
  /** The account knows nothing that happened after this time. */
  readonly untilUs: Micros;
  /** In the order of time. */
  readonly entries: readonly AccountEntry[];
  /** The cluster's diagnosis at the start, and after each change. */
  readonly states: ClusterHistory['states'];
  /** Each time that an instance had to become the writer, whether or not a write waited for it. */
  readonly failovers: readonly Failover[];
  /** The wait and the copying of each repair, if there is any. Overlapping repairs count as one. */
  readonly repairPhases?: readonly Phase[];
  /** The instances, and then the storage nodes. */
  readonly machines: readonly MachineHistory[];
  /** Every instance that has been a replica. */
  readonly replicas: readonly ReplicaLag[];
  /** True if a failover, a repair or a machine's start is unfinished at the end. */
  readonly isHealing?: boolean;
  /** Sums up the run. Null before the first action. */
  readonly summary: Summary | null;
}
