import type { FlightView } from '../../../sim/aurora/view/view.ts';
import type { Lsn, PageNo, SessionId } from '../../../sim/database/ids.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import type { CommitTiming } from '../../writes/commit-timing.ts';

/** The class of network path between a sender and a receiver. It determines the typical delay. */
export type NetworkDistance = 'same zone' | 'across zones' | 'to a client' | 'to a service';

/**
 * A message, from its sending until its arrival or loss. `sentN` and `arrivedN` are the sequence
 * numbers of the corresponding events in the run.
 */
export interface SentMessage extends Omit<FlightView, 'id' | 'fromHost' | 'toHost' | 'isError'> {
  /** The message's position in sending order, which is unique within the run. */
  readonly order: number;
  readonly sentN: number;
  /** Set for a statement and its reply. */
  readonly session: SessionId | null;
  readonly isError: boolean;
  /** Null while the message is in flight, and permanently if it is lost. */
  readonly arrivedN: number | null;
  /** True if the message arrived but the receiver was in a state that does not accept it. */
  readonly ignored: boolean;
  /** True if it is lost or ignored. */
  readonly isMissed: boolean;
  readonly distance: NetworkDistance;
}

/** The kinds of local event that are marked on an actor's lane in the space-time diagram. */
export type LocalEventKind =
  | 'persist'
  | 'gap'
  | 'fill'
  | 'coalesce'
  | 'collect'
  | 'truncate'
  | 'new epoch'
  | 'replay'
  | 'close'
  | 'queue'
  | 'durable'
  | 'return'
  | 'apply'
  | 'skip'
  | 'read view'
  | 'read held'
  | 'page in'
  | 'stall'
  | 'recover'
  | 'open'
  | 'fenced'
  | 'failover'
  | 'member'
  | 'bad block'
  | 'down'
  | 'starting'
  | 'up';

/** An event that takes place within one actor, as opposed to a message between two. */
export interface ActorLocalEvent {
  readonly id: string;
  readonly n: number;
  readonly atUs: Micros;
  /** The ID of the actor or host at which the event took place. */
  readonly actor: ActorId;
  readonly action: LocalEventKind;
  readonly lsn: Lsn | null;
  readonly page: PageNo | null;
  /** For an event that ends a wait, the duration of that wait. */
  readonly waitedUs?: Micros;
  /** For a recovery, a failover or a repair, a short label for the current step. */
  readonly step?: string;
  /**
   * A description of the event, written to follow the actor's name, such as "queues the commit at
   * LSN 1009".
   */
  readonly text: string;
}

/** The redo message that carries a commit record to one segment, and that segment's ack. */
export interface SegmentRoundTrip {
  readonly redo: SentMessage | null;
  readonly ack: SentMessage | null;
  readonly slot: string;
  /** The ack's part in the write quorum. It is `open` if still awaited, and `late` if not needed. */
  readonly role: 'open' | 'counted' | 'completes-quorum' | 'late';
}

export interface WriteMessages {
  readonly commit: CommitTiming;
  /** The number of acks that formed the quorum, or that have arrived so far. */
  readonly ackCount: number;
  readonly roundTrips: readonly SegmentRoundTrip[];
  readonly query: SentMessage | null;
  readonly reply: SentMessage | null;
}

/** A period during which a host or an instance was down. `toUs` is null while it lasts. */
export interface NodeOutage {
  readonly id: string;
  readonly fromUs: Micros;
  readonly toUs: Micros | null;
}
