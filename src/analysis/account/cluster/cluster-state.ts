/** The diagnosis of one moment, as an account keeps it. */
import { deepEqual } from '../../../base/json-values.ts';
import { buildClusterView, type World } from '../../../sim/aurora/view/cluster-view.ts';
import { getInstance, instanceIds } from '../../../sim/aurora/view/view-actors.ts';
import type { Position } from '../../../sim/engine/time.ts';
import {
  ALL_PPM,
  type Condition,
  type ConditionKind,
  type Diagnosis,
  findCondition,
} from '../../../status/cluster/condition.ts';
import { diagnose } from '../../../status/cluster/diagnose.ts';
import { type CopyCount, worstCount } from '../../../status/cluster/group-copies.ts';
import { currentWriter } from '../../../status/components/nodes.ts';
import { type RepairOutlook, repairOutlook } from '../../../status/components/repair-outlook.ts';
import { findHeadGroup } from '../clients/log-head.ts';

/** A failed protection group that a request waits for, to store its record or to supply a page. */
export interface AwaitedGroup {
  readonly id: number;
  readonly by: 'write' | 'read';
}

export interface ClusterState
  extends Pick<Diagnosis, 'groups' | 'conditions' | 'writes' | 'reads'> {
  readonly at: Position;
  readonly writer: string;
  /** Undefined unless a writer is open, and only some of the groups have failed. */
  readonly awaited: AwaitedGroup | null | undefined;
  /** The storage nodes that hold no segment. */
  readonly spares: readonly string[];
  readonly repair: RepairOutlook;
  readonly instances: readonly {
    readonly id: string;
    readonly az: string;
    readonly isNew: boolean;
  }[];
}

export const lacksQuorum = ({ groups }: Pick<Diagnosis, 'groups'>, id: number): boolean =>
  !!groups[id]?.shortfall;

export function findAwaitedGroup(
  world: World,
  { groups }: Pick<Diagnosis, 'groups'>,
): AwaitedGroup | null {
  const id = findHeadGroup(world);
  if (id !== undefined && lacksQuorum({ groups }, id)) return { id, by: 'write' };
  // A connection's next write also waits behind its read at a replica.
  const read = instanceIds(world)
    .flatMap((each) => getInstance(world, each).context.reads)
    .find(
      ({ group }) =>
        lacksQuorum({ groups }, group) && !(groups[group]?.left && groups[group].servesReads),
    );
  return read ? { id: read.group, by: 'read' } : null;
}

/** Unchanged groups are shared with `previous`, so that the states of a large volume stay small. */
export function readClusterState(world: World, previous?: ClusterState): ClusterState {
  const view = buildClusterView(world);
  const { groups, conditions, writes, reads } = diagnose(view, world.network);
  const holders = new Set(view.groups.flatMap(({ segments }) => segments.map(({ host }) => host)));
  const failed = groups.filter(({ shortfall }) => shortfall > 0).length;
  // A recovery needs every group.
  const isPartial = failed > 0 && failed < groups.length && !conditions.some(isWriterOutage);
  return {
    awaited: isPartial ? findAwaitedGroup(world, { groups }) : undefined,
    at: world.position,
    groups: groups.map((group, k) => {
      const old = previous?.groups[k];
      return old && deepEqual(old, group) ? old : group;
    }),
    // Every record waits for its acks, so that is no cause of anything.
    conditions: conditions.filter(({ kind }) => kind !== 'record-waits'),
    writes,
    reads,
    writer: currentWriter(view)?.id ?? view.endpoint.writer,
    repair: repairOutlook(view),
    spares: view.hosts.flatMap(({ id }) => (holders.has(id) ? [] : id)),
    instances: view.instances.map(({ id, az, isNew }) => ({ id, az, isNew: !!isNew })),
  };
}

/** These come and go with the clients' requests, and not with an action or a step of Aurora's. */
const TRANSIENT: readonly ConditionKind[] = [
  'catching-up',
  'reconnecting',
  'row-lock',
  'stalled',
  'undo-limit',
  'undo-held',
];

export const isTransient = ({ kind }: Condition): boolean => TRANSIENT.includes(kind);

export const isWriterOutage = ({ kind, writes }: Condition): boolean =>
  (kind === 'no-writer' || kind === 'recovering' || kind === 'patch') && writes !== 'commit';

function isBlocker(condition: Condition): boolean {
  if (condition.kind === 'message-loss') return condition.ppm === ALL_PPM;
  const { writes } = condition;
  return (
    isWriterOutage(condition) ||
    (!isTransient(condition) && (writes === 'wait' || writes === 'would-block'))
  );
}

/** Returns the lasting conditions that stop writes, the gravest first. */
export const blockersOf = ({ conditions }: ClusterState): readonly Condition[] =>
  conditions.filter(isBlocker);

/** Returns the gravest lasting condition that only delays writes. */
export const dragOf = ({ conditions }: ClusterState): Condition | undefined =>
  conditions.find((each) => each.writes !== 'commit' && !isBlocker(each) && !isTransient(each));

export const isBlocked = ({ conditions }: ClusterState): boolean => conditions.some(isBlocker);

export const blocksAllWrites = (state: ClusterState): boolean =>
  blockersOf(state).some(({ writes }) => writes === 'wait');

export const lacksWriter = ({ conditions }: ClusterState): boolean =>
  conditions.some(isWriterOutage);

export const hasQuorum = (state: ClusterState): boolean => !findCondition(state, 'no-quorum');

/** Returns the replicas that have been created, but serve no reads. */
export const replicasOut = (state: ClusterState): readonly string[] =>
  findCondition(state, 'replica-away')?.replicas.filter((replica) =>
    state.instances.some(({ id, isNew }) => id === replica && !isNew),
  ) ?? [];

/** True if an instance serves no reads: it is down, partitioned, starting, taking over or deleted. */
export const isOut = (state: ClusterState, instance: string): boolean =>
  replicasOut(state).includes(instance) ||
  (state.writer === instance && lacksWriter(state)) ||
  state.instances.every(({ id }) => id !== instance);

/** True if no instance is open, apart from a writer that is partitioned. */
export const lacksInstance = (state: ClusterState): boolean =>
  state.reads === 'no-instance' ||
  (findCondition(state, 'no-writer')?.state === 'partitioned' &&
    state.instances.every(({ id, isNew }) => isNew || isOut(state, id)));

/**
 * Counts the worst of a storage node's groups, or of all groups if no node is given. Among many
 * nodes, a count such as “12 of 100 groups” must be that of the whole volume.
 */
export function countCopies(state: ClusterState, node = ''): CopyCount | null {
  const { groups } = state;
  const lost = findCondition(state, 'no-quorum')?.count;
  if (lost && (!node || lost.isAmongMany)) return lost;
  return worstCount(
    groups.filter(({ nodes, isAmongMany }) => !node || isAmongMany || nodes.includes(node)),
    groups.length,
  );
}
