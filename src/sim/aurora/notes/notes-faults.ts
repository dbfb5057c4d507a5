import type { FaultInjection } from '../../database/statements/system.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';
import type { HostId } from '../volume/topology.ts';

/** What somebody breaks and mends, and the load. */
export type FaultNote =
  | {
      readonly type: 'node';
      readonly host: HostId;
      readonly state:
        | 'down'
        | 'restarting'
        | 'up'
        | 'slow'
        | 'normal speed'
        | 'isolated'
        | 'connected'
        | 'patching'
        | 'lost';
    }
  | {
      readonly type: 'instance';
      readonly instance: ActorId;
      readonly state: 'down' | 'restarting' | 'up';
      /** Pages in a buffer cache that survived a restart of the engine; absent if the cache was lost. */
      readonly cachedPages?: number;
    }
  | {
      readonly type: 'writer-patch';
      readonly instance: ActorId;
      readonly state: 'waiting' | 'given up' | 'restarting' | 'done' | 'abandoned';
      /** Those in its way while it waits or is given up; otherwise all. */
      readonly sessions: number;
      /** Statements that came during the restart. */
      readonly held: number;
      /** Since the state before. */
      readonly tookUs: Micros;
    }
  | { readonly type: 'zone'; readonly az: string; readonly state: 'down' | 'restored' }
  | {
      readonly type: 'instance-not-started';
      readonly az: string;
      readonly reason: 'zone-down' | 'limit';
    }
  | { readonly type: 'drop-armed'; readonly target: ActorId }
  | { readonly type: 'loss-rate'; readonly ppm: number }
  | { readonly type: 'duplicate-rate'; readonly ppm: number }
  | {
      readonly type: 'partition';
      readonly from: readonly ActorId[];
      readonly to: readonly ActorId[];
      readonly state: 'cut' | 'mended';
    }
  | {
      readonly type: 'simulated-fault';
      readonly is: FaultInjection['is'];
      readonly state: 'begun' | 'over';
      /** Segments, or replicas. */
      readonly targets: readonly ActorId[];
      readonly forUs: Micros;
      /** All segments that fail now, by whichever query. */
      readonly failing: readonly ActorId[];
    }
  | { readonly type: 'control'; readonly state: 'down' | 'up' }
  | { readonly type: 'workload'; readonly on: boolean; readonly perSecond: number };
