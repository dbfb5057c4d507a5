import type { Value } from '../ids.ts';
import type { Select } from './select.ts';

/** `@@name`, or `@@GLOBAL.name`: what new sessions begin with. */
export interface SystemVariable {
  readonly is: 'variable';
  readonly name: string;
  readonly global?: true;
}

/** What `ALTER SYSTEM SIMULATE` can ask for (AWS documentation: Fault injection). */
export type FaultInjection =
  /** Of all replicas, or of one. */
  | { readonly is: 'replica-failure'; readonly replica: string | null }
  | { readonly is: 'disk-failure'; readonly in: DiskFaultTarget }
  | {
      readonly is: 'disk-congestion';
      readonly in: DiskFaultTarget;
      readonly fromMs: number;
      readonly toMs: number;
    };

/** A protection group or a storage node by its number from 0; null for the whole volume. */
export type DiskFaultTarget = { readonly of: 'disk' | 'node'; readonly index: number } | null;

/** What is asked of an instance about itself, or done to it: no page is looked at. */
export type SystemStatement = { readonly kind: 'system' } & (
  | {
      readonly does: 'select-variables';
      readonly columns: readonly {
        readonly value:
          | Value
          | { readonly is: 'default' | 'now' | 'today' | 'last-id' | 'database' }
          | SystemVariable;
        readonly as: string;
      }[];
    }
  | { readonly does: 'show-variables'; readonly like: string; readonly global?: true }
  | { readonly does: 'show-volume-status' }
  /** Of `information_schema.replica_host_status`. */
  | { readonly does: 'select-replicas'; readonly select: Select }
  | { readonly does: 'crash'; readonly what: 'instance' | 'dispatcher' | 'node' }
  | {
      readonly does: 'simulate';
      readonly fault: FaultInjection;
      /** How much fails, in parts per million. */
      readonly ppm: number;
      readonly seconds: number;
    }
);
