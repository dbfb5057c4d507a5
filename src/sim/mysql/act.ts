import type { Act } from '../aurora/intervention.ts';
import type { Micros, Position } from '../engine/time.ts';
import type { Zone } from './topology.ts';

/**
 * A fault or user command for the mirrored MySQL baseline. Acts are plain data, so a run can record
 * and replay them.
 */
export type BaselineAct =
  | Extract<
      Act,
      { readonly op: 'crash' | 'restore' | 'slow' | 'write' | 'workload' | 'reserve-row' }
    >
  /** Zone C has the replica. */
  | { readonly op: 'crash-zone'; readonly az: Zone | 'C' }
  | { readonly op: 'restore-zone'; readonly az: Zone | 'C' }
  | (Omit<Extract<Act, { readonly op: 'sql' }>, 'endpoint'> & { readonly onReplica?: true })
  /** Adds the read replica, whose machine starts in `launchUs` and then copies `bytes` of data. */
  | { readonly op: 'add-replica'; readonly launchUs: Micros; readonly bytes: number }
  /** Runs one read of the built-in workload. */
  | { readonly op: 'read' };

export interface BaselineIntervention {
  readonly at: Position;
  readonly act: BaselineAct;
}
