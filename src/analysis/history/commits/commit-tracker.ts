/**
 * Reconstructs commits from simulation events. In Aurora, a commit is queued until the VDL reaches
 * its commit record, and is then acknowledged to the client (SIGMOD'17 §4.2.2). This file tracks
 * each commit through those steps, and `acked-commits.ts` adds the message traffic.
 * `aurora-commits.ts` and `mysql-commits.ts` hold the two sides of the comparison with mirrored
 * MySQL, matched by the keys from `submission-tracker.ts`.
 */
import type { AuroraNote, NoteOf } from '../../../sim/aurora/notes/notes.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import {
  type HostId,
  parseSegmentId,
  type SegmentId,
} from '../../../sim/aurora/volume/topology.ts';
import type { Lsn, TxnId } from '../../../sim/database/ids.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';
import type { Micros, Position } from '../../../sim/engine/time.ts';
import { isDownOrDestroyed } from '../../../status/components/nodes.ts';

/** A segment's acknowledgment of a commit record, as received by the writer. */
export interface CommitAck {
  readonly segment: SegmentId;
  /** The segment's letter within its group. */
  readonly member: string;
  readonly host: HostId;
  readonly atUs: Micros;
  /** True if this ack completed the write quorum. */
  readonly completesQuorum: boolean;
}

/**
 * The progress of a commit, from the close of the transaction's last mini-transaction to the
 * acknowledgment to the client.
 */
export interface CommitLifecycle {
  readonly txn: TxnId;
  /** The LSN of the commit record, which is the transaction's last record. */
  readonly lsn: Lsn;
  /**
   * The commit record's protection group. Null if the record was written before the tracker started
   * reading events.
   */
  readonly group: GroupId | null;
  readonly instance: ActorId;
  readonly closedUs: Micros;
  /** When the commit was queued. `queuedN` is the sequence number of that event. */
  readonly queuedUs: Micros;
  readonly queuedN: number;
  /**
   * The segment acks in order of arrival, including those that arrive after the client was
   * acknowledged.
   */
  readonly acks: readonly CommitAck[];
  /** When the commit record reached a write quorum in its group. */
  readonly quorumUs: Micros | null;
  /** When the VDL reached the commit record. */
  readonly durableUs: Micros | null;
  /** When the commit was acknowledged to the client. */
  readonly returned: Position | null;
  /** When the writer crashed or was fenced, if that happened while the commit was pending. */
  readonly interruptedUs: Micros | null;
}

type MutableCommit = { -readonly [K in keyof CommitLifecycle]: CommitLifecycle[K] } & {
  acks: CommitAck[];
};

/**
 * The number of commits to retain. The oldest are evicted in bulk once the list is `TRIM_FACTOR`
 * times this long.
 */
const MAX_COMMITS = 1_000;
const TRIM_FACTOR = 1.25;
const MAX_RECORDS = 4_000;
/**
 * The maximum number of commits per group for which outstanding acks are tracked. The oldest is
 * dropped first.
 */
const MAX_AWAITING_ACKS = 128;

/**
 * Tracks each commit through its acks, its write quorum and the VDL, until the client is
 * acknowledged.
 */
export class CommitLifecycleTracker {
  #all: MutableCommit[] = [];
  /** Commits that have been neither acknowledged nor interrupted, by LSN. */
  readonly #pending = new Map<Lsn, MutableCommit>();
  /** For each group, the commits that some segment has not yet acknowledged, in LSN order. */
  readonly #awaitingAcks = new Map<GroupId, MutableCommit[]>();
  /** The group of each recent record, and the time at which its mini-transaction closed. */
  readonly #closedRecords = new Map<Lsn, { readonly group: GroupId; readonly atUs: Micros }>();

  /** The retained commits, in the order in which they were queued. */
  get all(): readonly CommitLifecycle[] {
    return this.#all;
  }

  /**
   * Processes a note emitted by `actor`. Returns the commit if the note acknowledges one to its
   * client, and null otherwise.
   */
  read(note: AuroraNote, actor: ActorId, at: Position, count: number): CommitLifecycle | null {
    switch (note.type) {
      case 'mtr-closed':
        this.#onMtrClosed(note, at.timeUs);
        break;
      case 'commit-queued':
        this.#onCommitQueued(note, actor, at.timeUs, count);
        break;
      case 'acked':
        this.#onAcked(note, at.timeUs);
        break;
      case 'pgcl':
        this.#onPgclAdvanced(note, at.timeUs);
        break;
      case 'vdl':
        for (const commit of this.#pending.values())
          if (commit.lsn <= note.to) commit.durableUs ??= at.timeUs;
        break;
      case 'commit-returned':
        return this.#onCommitReturned(note.lsn, at);
      case 'instance':
        if (isDownOrDestroyed(note)) this.#onWriterLost(note.instance, at.timeUs);
        break;
      case 'fenced':
        this.#onWriterLost(note.instance, at.timeUs);
    }
    return null;
  }

  #onMtrClosed({ records }: NoteOf<'mtr-closed'>, atUs: Micros): void {
    for (const { lsn, group } of records) this.#closedRecords.set(lsn, { group, atUs });
    for (const lsn of this.#closedRecords.keys()) {
      if (this.#closedRecords.size <= MAX_RECORDS) break;
      this.#closedRecords.delete(lsn);
    }
  }

  #onCommitQueued(
    note: NoteOf<'commit-queued'>,
    instance: ActorId,
    atUs: Micros,
    count: number,
  ): void {
    const { txn, lsn } = note;
    const closed = this.#closedRecords.get(lsn);
    const commit: MutableCommit = {
      txn,
      lsn,
      group: closed?.group ?? null,
      instance,
      closedUs: closed?.atUs ?? atUs,
      queuedUs: atUs,
      queuedN: count,
      acks: [],
      quorumUs: null,
      durableUs: null,
      returned: null,
      interruptedUs: null,
    };
    this.#all.push(commit);
    this.#pending.set(lsn, commit);
    if (closed) this.#trackAcks(closed.group, commit);
    if (this.#all.length > TRIM_FACTOR * MAX_COMMITS) this.#all = this.#all.slice(-MAX_COMMITS);
  }

  #trackAcks(group: GroupId, commit: MutableCommit): void {
    const awaiting = this.#awaitingAcks.get(group) ?? [];
    awaiting.push(commit);
    if (awaiting.length > MAX_AWAITING_ACKS) awaiting.shift();
    this.#awaitingAcks.set(group, awaiting);
  }

  #onAcked({ segment, host, scl, members }: NoteOf<'acked'>, atUs: Micros): void {
    const { group, member } = parseSegmentId(segment);
    const awaiting = this.#awaitingAcks.get(group);
    if (!awaiting || awaiting.length === 0) return;
    for (const { lsn, acks } of awaiting) {
      if (lsn > scl) break;
      if (acks.some((ack) => ack.segment === segment)) continue;
      acks.push({ segment, member, host, atUs, completesQuorum: false });
    }
    const remaining = awaiting.filter(
      ({ acks, quorumUs }) => quorumUs === null || acks.length < members,
    );
    if (remaining.length < awaiting.length) this.#awaitingAcks.set(group, remaining);
  }

  /**
   * Marks the commits up to the new PGCL as having a quorum. An ack that arrived at this same
   * instant is the one that completed it.
   */
  #onPgclAdvanced({ group, to }: NoteOf<'pgcl'>, atUs: Micros): void {
    for (const commit of this.#awaitingAcks.get(group) ?? []) {
      if (commit.lsn > to) break;
      if (commit.quorumUs !== null) continue;
      commit.quorumUs = atUs;
      const last = commit.acks.at(-1);
      if (last?.atUs === atUs)
        commit.acks[commit.acks.length - 1] = { ...last, completesQuorum: true };
    }
  }

  #onCommitReturned(lsn: Lsn, at: Position): CommitLifecycle | null {
    const commit = this.#pending.get(lsn);
    if (!commit) return null;
    this.#pending.delete(lsn);
    commit.returned = at;
    return commit;
  }

  #onWriterLost(instance: ActorId, atUs: Micros): void {
    for (const [lsn, commit] of this.#pending) {
      if (commit.instance !== instance) continue;
      commit.interruptedUs = atUs;
      this.#pending.delete(lsn);
    }
  }
}
