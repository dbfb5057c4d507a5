import type { Az } from '../../../sim/aurora/volume/topology.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import type { ComponentStatus } from '../../../status/components/component-status.ts';
import type { Period } from '../../events/period.ts';
import type { Bucket, Duration } from '../clients/bucket.ts';

export interface MachineState {
  /** An old writer has been replaced, and may not have noticed. */
  readonly role: 'writer' | 'old writer' | 'replica' | 'storage';
  readonly status: ComponentStatus;
}

export type MachineSpan = MachineState & Period;

export interface MachineHistory {
  readonly id: string;
  readonly az: Az;
  /** These cover the machine's life without gaps. */
  readonly spans: readonly MachineSpan[];
}

export interface ReplicaLag {
  readonly id: string;
  /** How old the redo was whenever the replica applied some, or stopped being a replica without it. */
  readonly lags: readonly Bucket[];
  /** When the oldest redo that it still lacks became durable. Null unless that is long ago. */
  readonly behindSinceUs: Micros | null;
  /** How long after each commit of the user's own it could show that commit. */
  readonly arrivals: readonly Duration[];
}

const STOPPED = ['down', 'starting', 'restarting', 'patching', 'fenced', 'removed'];

export const isRunningReplica = ({ role, status }: MachineState): boolean =>
  role === 'replica' && !STOPPED.includes(status.name);

/** Returns the period that includes a time. The last one also covers later times, if it is open. */
export const periodAt = <T extends Period>(periods: readonly T[], us: Micros): T | undefined =>
  periods.findLast(({ fromUs, toUs, isOpen }) => fromUs <= us && (isOpen || us < toUs));
