import type { FaultInjection } from '../../database/statements/system.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';

/** A fault requested with `ALTER SYSTEM SIMULATE`, with its targets resolved. */
export interface SimulatedFault {
  readonly is: FaultInjection['is'];
  /** The affected segments or replicas. */
  readonly targets: readonly ActorId[];
  /** The share of requests to the targets that are dropped, in parts per million. */
  readonly lossPpm: number;
  /** The range of extra delay for each request that is not dropped. */
  readonly delayUs: readonly [from: Micros, to: Micros];
  readonly forUs: Micros;
}

/**
 * Starts or ends a simulated fault. The client that requested the fault runs the timer that ends
 * it, because clients never crash.
 */
export interface FaultSimulationMessage {
  readonly type: 'SIMULATION';
  readonly fault: SimulatedFault;
  readonly untilUs: Micros;
  readonly on: boolean;
}

export interface CrashMessage {
  readonly type: 'CRASH';
  /** Only the database engine crashes; the host and the buffer cache stay up. */
  readonly engineOnly?: true;
}
