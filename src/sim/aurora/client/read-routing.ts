/**
 * Decides which instance gets each of the workload's reads. It models an application that knows the
 * cluster's replicas and retries failed reads, because Aurora's reader endpoint balances only
 * connections (AWS documentation: Reader endpoints).
 *
 * A replica joins the driver's list when it attaches to the writer. It leaves when it refuses a
 * read or is promoted, and is skipped while it is partitioned or owes a reply (protocol choice).
 */
import { withoutItem } from '../../engine/containers/arrays.ts';
import type { ActorId } from '../../engine/effect.ts';
import { deriveRandom, randomIntBelow } from '../../engine/random/keyed-random.ts';
import type { Micros } from '../../engine/time.ts';
import type { ReadFailedMessage } from '../messages/messages-reads.ts';
import { CLUSTER_ENDPOINT, compareInstanceIds } from '../volume/topology.ts';

interface KnownReplicas {
  /** The replicas that the driver believes to be open, and when each opened. */
  readonly open: readonly { readonly id: ActorId; readonly sinceUs: Micros }[];
  /** The instances at which a read has timed out, and that have not replied since. */
  readonly silent: readonly ActorId[];
  readonly partitioned: readonly ActorId[];
}

export interface ReadRouting {
  readonly known: KnownReplicas;
  /** The replicas that get the reads. If there are none, the writer does. */
  readonly targets: readonly ActorId[];
  /** The targets that have had no read since they joined. They get the next ones. */
  readonly newcomers: readonly ActorId[];
  /** The reads sent to each target, or else to the writer, since `targets` last changed. */
  readonly counts: readonly number[];
}

/** The key passed to `deriveRandom` when choosing the replica for a read. */
const REPLICA_CHOICE_DRAW = 11;

const zeroCounts = (targets: readonly ActorId[]): readonly number[] =>
  targets.length === 0 ? [0] : targets.map(() => 0);

export const newReadRouting = (replicas: readonly ActorId[]): ReadRouting => ({
  known: { open: replicas.map((id) => ({ id, sinceUs: -1 })), silent: [], partitioned: [] },
  targets: replicas,
  newcomers: [],
  counts: zeroCounts(replicas),
});

/** Chooses a read's endpoint, other than the instance at which it has failed, and counts the read. */
export function routeRead(
  { known, targets, newcomers, counts }: ReadRouting,
  random: number,
  failedAt?: ActorId,
): readonly [ReadRouting, endpoint: ActorId] {
  const others = failedAt ? withoutItem(targets, failedAt) : targets;
  const replica =
    newcomers.find((id) => id !== failedAt) ??
    others[randomIntBelow(deriveRandom(random, REPLICA_CHOICE_DRAW), others.length)];
  const index = replica ? targets.indexOf(replica) : 0;
  const isTarget = replica !== undefined || targets.length === 0;
  const next: ReadRouting = {
    known,
    targets,
    newcomers: newcomers.length > 0 && replica ? withoutItem(newcomers, replica) : newcomers,
    counts: isTarget ? counts.with(index, (counts[index] ?? 0) + 1) : counts,
  };
  return [next, replica ?? CLUSTER_ENDPOINT];
}

/** Keeps the same `targets` array unless its contents change. */
function withKnown(routing: ReadRouting, changes: Partial<KnownReplicas>): ReadRouting {
  const known = { ...routing.known, ...changes };
  const targets = known.open
    .map(({ id }) => id)
    .filter((id) => !known.silent.includes(id) && !known.partitioned.includes(id))
    .sort(compareInstanceIds);
  if (targets.join() === routing.targets.join()) return { ...routing, known };
  const newcomers = targets.filter(
    (id) => routing.newcomers.includes(id) || !routing.targets.includes(id),
  );
  return { known, targets, newcomers, counts: zeroCounts(targets) };
}

export function withOpenReplica(routing: ReadRouting, id: ActorId, sinceUs: Micros): ReadRouting {
  const open = [...routing.known.open.filter((each) => each.id !== id), { id, sinceUs }];
  return withKnown(routing, { open });
}

/** Messages can overtake each other, so a replica that has opened again since `closedUs` stays. */
export const withoutReplica = (routing: ReadRouting, id: ActorId, closedUs: Micros): ReadRouting =>
  withKnown(routing, {
    open: routing.known.open.filter((each) => each.id !== id || each.sinceUs >= closedUs),
  });

/** A dropped connection alone does not count against a replica, because a schema change causes one. */
export function withFailedRead(
  routing: ReadRouting,
  { instance, cause, failedUs }: ReadFailedMessage,
): ReadRouting {
  if (cause === 'disconnected') return routing;
  if (cause === 'refused') return withoutReplica(routing, instance, failedUs);
  return withKnown(routing, { silent: [...withoutItem(routing.known.silent, instance), instance] });
}

export const withResponse = (routing: ReadRouting, instance: ActorId): ReadRouting =>
  withKnown(routing, { silent: withoutItem(routing.known.silent, instance) });

export const withPartitioned = (
  routing: ReadRouting,
  partitioned: readonly ActorId[],
): ReadRouting => withKnown(routing, { partitioned });
