import type { FlightView } from '../../../sim/aurora/view/view.ts';
import type { Lsn, PageNo } from '../../../sim/database/ids.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';
import type { Micros } from '../../../sim/engine/time.ts';

/** How far apart two ends of a message are, as far as delays go. */
export type NetworkDistance = 'same zone' | 'across zones' | 'to a client' | 'to a service';

/** One message from sending to its end. `N` counts events of the run: what has the lower one came first. */
export interface SentMessage extends Omit<FlightView, 'id' | 'fromHost' | 'toHost'> {
  /** Its order among everything sent: unique in the run. */
  readonly order: number;
  readonly sentN: number;
  /** Null while it is on its way, and for ever when it is lost. */
  readonly arrivedN: number | null;
  /** It arrived, and its receiver was in no state to take it. */
  readonly ignored: boolean;
  readonly distance: NetworkDistance;
}

/** What an actor does by itself, as far as it is worth a mark on its lane. */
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
  | 'up';

/** Something that happened at one actor. */
export interface ActorLocalEvent {
  readonly id: string;
  readonly n: number;
  readonly atUs: Micros;
  /** The actor, or a host. */
  readonly actor: ActorId;
  readonly action: LocalEventKind;
  readonly lsn: Lsn | null;
  readonly page: PageNo | null;
  /** Of what ends a wait: how long that was. */
  readonly waitedUs?: Micros;
  /** For a recovery or a failover: a word or two that name this step. */
  readonly step?: string;
  /** The same as a sentence without its subject. */
  readonly text: string;
}

/** A host or an instance being down. */
export interface NodeOutage {
  readonly id: ActorId;
  readonly fromUs: Micros;
  /** Null while it lasts. */
  readonly toUs: Micros | null;
}
