import type { FaultInjection } from '../../database/statements/system.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';

/** A fault that `ALTER SYSTEM SIMULATE` has asked for, with those whom it meets. */
export interface SimulatedFault {
  readonly is: FaultInjection['is'];
  /** Segments, or replicas. */
  readonly targets: readonly ActorId[];
  /** So many in a million of the requests to them are lost. */
  readonly lossPpm: number;
  /** Each of the others takes longer by a time between these. */
  readonly delayUs: readonly [from: Micros, to: Micros];
  readonly forUs: Micros;
}

/** It begins, or its time is over. The client that asked keeps that time, since no fault can stop a client. */
export interface FaultSimulationMessage {
  readonly type: 'SIMULATION';
  readonly fault: SimulatedFault;
  readonly untilUs: Micros;
  readonly on: boolean;
}

/** An instance crashes. */
export interface CrashMessage {
  readonly type: 'CRASH';
  /** Only the database engine crashes; the host and the buffer cache stay up. */
  readonly engineOnly?: true;
}
