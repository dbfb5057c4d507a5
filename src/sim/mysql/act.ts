import type { SessionId } from '../database/ids.ts';
import type { Statement } from '../database/statements/statement.ts';
import type { WorkloadConfig } from '../database/workload.ts';
import type { ActorId } from '../engine/effect.ts';
import type { Position } from '../engine/time.ts';
import type { Zone } from './topology.ts';

/**
 * A fault or user command for the mirrored MySQL baseline. Acts are plain data, so a run can record
 * and replay them.
 */
export type BaselineAct =
  | { readonly op: 'crash'; readonly target: ActorId }
  | { readonly op: 'restore'; readonly target: ActorId }
  | { readonly op: 'crash-zone'; readonly az: Zone }
  | { readonly op: 'restore-zone'; readonly az: Zone }
  | { readonly op: 'slow'; readonly target: ActorId; readonly on: boolean }
  | {
      readonly op: 'sql';
      readonly session: SessionId;
      readonly statements: readonly Statement[];
      readonly text: string;
    }
  /** Runs `count` write transactions of the built-in workload. */
  | { readonly op: 'write'; readonly count: number }
  /** Runs one read of the built-in workload. */
  | { readonly op: 'read' }
  | { readonly op: 'workload'; readonly workload: WorkloadConfig };

export interface BaselineIntervention {
  readonly at: Position;
  readonly act: BaselineAct;
}
