import type { Act } from '../aurora/intervention.ts';
import type { Position } from '../engine/time.ts';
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
  | { readonly op: 'crash-zone'; readonly az: Zone }
  | { readonly op: 'restore-zone'; readonly az: Zone }
  | Omit<Extract<Act, { readonly op: 'sql' }>, 'endpoint'>
  /** Runs one read of the built-in workload. */
  | { readonly op: 'read' };

export interface BaselineIntervention {
  readonly at: Position;
  readonly act: BaselineAct;
}
