/** What the captions about the two replicas are made from. */
import type { ReplicaAnswer, Side } from '../model.ts';
import type { ReplicaPair } from '../replica-pair.ts';
import type { ApplierPace } from './applier-log.ts';
import type { Burst } from './bursts.ts';

export interface ReplicaFacts extends ReplicaPair {
  /** True if the reader's latest action added the replicas, or hit one of them. */
  readonly isSubject: boolean;
  /** The burst that is under way, or that the shown race has followed. */
  readonly burst: Burst | null;
  /** The appliers' pace during that burst, if it has ended and built up a queue. */
  readonly pace: ApplierPace | null;
  /** True while both zones of MySQL's primary and standby are down. */
  readonly isAlone: boolean;
  /** True if MySQL's replica is open, and cannot show a commit that has been confirmed. */
  readonly lacksCommits: boolean;
  /** Set during a race, and while the replicas are alone. */
  readonly answers: Readonly<Record<Side, ReplicaAnswer>> | null;
}
