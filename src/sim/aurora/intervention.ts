import type { SessionId } from '../database/ids.ts';
import type { Statement } from '../database/statements/statement.ts';
import type { WorkloadConfig } from '../database/workload.ts';
import type { ActorId } from '../engine/effect.ts';
import type { Micros, Position } from '../engine/time.ts';
import type { GroupId } from './volume/record.ts';
import type { Az } from './volume/topology.ts';

/**
 * A fault or user command applied to a running cluster. Acts are plain data, so they are stored in
 * runs, links, the undo history and traces. A `target` is a storage node ("B2") or an instance
 * ("W", "R1").
 */
export type Act =
  | { readonly op: 'crash'; readonly target: ActorId }
  | { readonly op: 'restore'; readonly target: ActorId }
  | { readonly op: 'crash-zone'; readonly az: Az }
  | { readonly op: 'restore-zone'; readonly az: Az }
  | { readonly op: 'slow'; readonly target: ActorId; readonly on: boolean }
  | { readonly op: 'isolate'; readonly target: ActorId; readonly on: boolean }
  /**
   * Partitions a zone from the rest of the network. Nodes within the zone can still reach each
   * other.
   */
  | { readonly op: 'isolate-zone'; readonly az: Az; readonly on: boolean }
  /** Drops the next message to the target, which may also be a segment such as "0/c". */
  | { readonly op: 'drop-next'; readonly target: ActorId }
  /** Drops the redo records in flight that were sent to a storage node's segment at `sentUs`. */
  | {
      readonly op: 'drop-redo';
      readonly target: ActorId;
      readonly group: GroupId;
      readonly sentUs: Micros;
    }
  /** Drops the ack in flight that a storage node's segment sent at `sentUs`. */
  | {
      readonly op: 'drop-ack';
      readonly target: ActorId;
      readonly group: GroupId;
      readonly sentUs: Micros;
    }
  /** Sets the loss rate of messages to and from segments, in parts per million. */
  | { readonly op: 'loss'; readonly ppm: number }
  /**
   * Submits statements on a console session to `endpoint`: an instance or the cluster endpoint.
   * `text` is for display only.
   */
  | {
      readonly op: 'sql';
      readonly session: SessionId;
      readonly endpoint: ActorId;
      readonly statements: readonly Statement[];
      readonly text: string;
    }
  /**
   * Runs `count` write transactions of the built-in workload. With `perSecond`, they are instead
   * updates of 24 orders over 64 connections, at that rate. `appliers` sets how many transactions
   * MySQL's replica applies at a time from then on, and `logMb` the size of MySQL's redo log, in
   * megabytes. Aurora ignores both.
   */
  | {
      readonly op: 'write';
      readonly count: number;
      readonly perSecond?: number;
      readonly appliers?: number;
      readonly logMb?: number;
    }
  /**
   * Writes one mini-transaction of raw redo records, one per listed protection group in order,
   * bypassing the database layer.
   */
  | { readonly op: 'records'; readonly groups: readonly GroupId[] }
  /** Runs one read of the built-in workload on the target instance. */
  | { readonly op: 'read'; readonly target: ActorId }
  | { readonly op: 'workload'; readonly workload: WorkloadConfig }
  /** Keeps the built-in workload away from one row of `orders`, until another is reserved. */
  | { readonly op: 'reserve-row'; readonly id: number }
  /**
   * Sets the probability that a message to or from a segment is delivered twice, in parts per
   * million.
   */
  | { readonly op: 'duplicate'; readonly ppm: number }
  /**
   * Blocks messages from the nodes in `from` to the nodes in `to`, in that direction only. Nodes
   * may be storage hosts or instances.
   */
  | {
      readonly op: 'partition';
      readonly from: readonly ActorId[];
      readonly to: readonly ActorId[];
      readonly on: boolean;
    }
  /** Starts or stops the control plane. It does not respond to requests while it is down. */
  | { readonly op: 'control'; readonly on: boolean }
  /** Destroys a storage host and the data on its disk. If the host is restored, it starts empty. */
  | { readonly op: 'lose'; readonly target: ActorId }
  /** Corrupts one page on a segment's disk. */
  | { readonly op: 'corrupt'; readonly target: ActorId; readonly page: number }
  /** Promotes a replica to writer. If `target` is null, uses the first live replica in the failover order. */
  | { readonly op: 'promote'; readonly target: ActorId | null }
  /**
   * Creates an instance in a zone. It starts as a replica, or as the writer if the cluster has none.
   * `tier` and `size` need a deployment, and default to 1 and the writer's size. `launchUs` is the
   * time that it takes to start, which defaults to two minutes. In zone C, `mysqlReplica` gives
   * MySQL a replica too, in the Compare view.
   */
  | {
      readonly op: 'add-instance';
      readonly az: Az;
      readonly tier?: number;
      readonly size?: string;
      readonly launchUs?: Micros;
      readonly mysqlReplica?: true;
    }
  /** Deletes an instance of a deployment. If it is the writer, a failover comes first. */
  | { readonly op: 'remove-instance'; readonly target: ActorId }
  /** Changes the promotion tier of an instance of a deployment. This causes no failover. */
  | { readonly op: 'set-tier'; readonly target: ActorId; readonly tier: number }
  /**
   * Replaces a segment, or every segment on a host, because it is suspected of failure or its disk
   * is hot.
   */
  | {
      readonly op: 'replace';
      readonly target: ActorId;
      readonly reason: 'suspected' | 'hot';
    }
  /**
   * Applies a software patch to one storage host, to a zone's hosts one at a time, or to the
   * writer. A patched writer keeps its sessions.
   */
  | { readonly op: 'patch'; readonly target: ActorId }
  /**
   * Marks a zone as lost for an extended period, which changes the write quorum from 4 of 6 to 3 of
   * 4 (SIGMOD'18 §4.1). `on: false` readmits the zone.
   */
  | { readonly op: 'extended-loss'; readonly az: Az; readonly on: boolean }
  /**
   * Adds a protection group to the volume, unless one is being added. With `count`, the control plane
   * queues that many instead, and adds them one at a time, up to `maxGroups`.
   */
  | { readonly op: 'grow'; readonly count?: number }
  /** Restores a new volume from backup, as of time `toUs`. */
  | { readonly op: 'restore-volume'; readonly toUs: Micros };

/** An act together with the position in a run at which it is applied. */
export interface Intervention {
  /**
   * The act is applied immediately after this position. If the position is event n of a
   * microsecond, the act becomes event n + 1.
   */
  readonly at: Position;
  readonly act: Act;
}

/** An act that drops a message which is already in flight. */
export type DropAct = Extract<Act, { readonly op: 'drop-redo' | 'drop-ack' }>;

export const isDropAct = (act: Act): act is DropAct =>
  act.op === 'drop-redo' || act.op === 'drop-ack';

export type SqlAct = Extract<Act, { readonly op: 'sql' }>;

/**
 * True for the UPDATE of the reader's word, which comes right after the act that reserves its row.
 * Typed SQL reserves none. Row 0 stands for any key that is not a small integer.
 */
export function isWordUpdate(before: Act | undefined, act: Act): act is SqlAct {
  const statement = act.op === 'sql' ? act.statements[0] : undefined;
  if (before?.op !== 'reserve-row' || statement?.kind !== 'update') return false;
  const { id } = before;
  return id === 0 || statement.where.some((each) => 'value' in each && Number(each.value) === id);
}
