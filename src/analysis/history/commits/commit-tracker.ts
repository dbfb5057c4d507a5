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

/** That the writer heard that a copy has a commit's record. */
export interface CommitAck {
  readonly segment: SegmentId;
  /** The segment's letter within its group. */
  readonly member: string;
  readonly host: HostId;
  readonly atUs: Micros;
  /** It is the one that completed the write quorum. */
  readonly completesQuorum: boolean;
}

/** A transaction's commit, from the closing of its last mini-transaction to its client's answer. */
export interface CommitLifecycle {
  readonly txn: TxnId;
  /** Its commit record, the last one it wrote. */
  readonly lsn: Lsn;
  /** Null when the record was written before there are accounts. */
  readonly group: GroupId | null;
  readonly instance: ActorId;
  readonly closedUs: Micros;
  /** When it began to wait, and with which event. */
  readonly queuedUs: Micros;
  readonly queuedN: number;
  /** In order of arrival; those that come after the answer, too. */
  readonly acks: readonly CommitAck[];
  /** When its record's group had a write quorum. */
  readonly quorumUs: Micros | null;
  /** When the durable point passed it. */
  readonly durableUs: Micros | null;
  /** When its client was answered. */
  readonly returned: Position | null;
  /** When its writer went away first. */
  readonly interruptedUs: Micros | null;
}

type MutableCommit = { -readonly [K in keyof CommitLifecycle]: CommitLifecycle[K] } & {
  acks: CommitAck[];
};

/** Older ones are let go of, some at a time. */
const MAX_COMMITS = 1_000;
const TRIM_FACTOR = 1.25;
const MAX_RECORDS = 4_000;
/** Of each group: acknowledgements of older ones are not waited for any longer. */
const MAX_AWAITING_ACKS = 128;

/** Commits and what each waits for. */
export class CommitTracker {
  #all: MutableCommit[] = [];
  /** Neither answered nor broken. */
  readonly #pending = new Map<Lsn, MutableCommit>();
  /** By group, in order: those that not every member has acknowledged. */
  readonly #awaitingAcks = new Map<GroupId, MutableCommit[]>();
  /** Where newest records belong and when their mini-transaction closed. */
  readonly #closedRecords = new Map<Lsn, { readonly group: GroupId; readonly atUs: Micros }>();

  /** In the order in which they began to wait. */
  get all(): readonly CommitLifecycle[] {
    return this.#all;
  }

  /** Reads what an event told at an actor. Answers with the commit that it answered, if any. */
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

  /** The group has the commit record: an acknowledgement that has come just now completed the quorum. */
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
