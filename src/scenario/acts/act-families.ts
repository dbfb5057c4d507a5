/**
 * Groups the kinds of act, so that the compiler can ask about every trait of a new one.
 *
 * Code that treats some acts specially names the rest: a `switch` with `act satisfies ActOf<…>` in
 * its default, and a lookup with `ActTable`. It names a family of faults only if the default suits
 * the whole family. A new act is therefore an error in all of those places, and once it joins a
 * family, only in those that handle its relatives. These are types, so they add nothing to the build.
 */
import type { Act } from '../../sim/aurora/intervention.ts';

export type ActOf<Op extends Act['op']> = Extract<Act, { readonly op: Op }>;

/** A lookup that needs an entry for each kind of act except the `Optional` ones. */
export type ActTable<Value, Optional extends Act['op']> = Readonly<
  Record<Exclude<Act['op'], Optional>, Value> & Partial<Record<Optional, Value>>
>;

export type CrashOp = 'crash' | 'crash-zone' | 'lose';
export type PartitionOp = 'isolate' | 'isolate-zone' | 'partition';
export type DropOp = 'drop-next' | 'drop-redo' | 'drop-ack';
export type MessageFaultOp = DropOp | 'loss' | 'duplicate';
export type SlowdownOp = 'slow';

type ClientOp = 'sql' | 'write' | 'read' | 'records' | 'workload' | 'reserve-row';
type InstanceOp = 'promote' | 'add-instance' | 'remove-instance' | 'set-tier';
export type VolumeOp = 'replace' | 'patch' | 'extended-loss' | 'grow' | 'restore-volume';

/** The acts that never inject a fault. */
export type CommandOp = ClientOp | InstanceOp | VolumeOp | 'restore' | 'restore-zone';
