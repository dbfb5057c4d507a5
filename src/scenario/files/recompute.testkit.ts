/**
 * Recomputes every SCL, PGCL, VCL, VDL and commit decision of a run from its trace alone. It shares
 * no code with the protocol, like a checker that a third party would write from docs/trace.md.
 */

export interface TraceRecord {
  readonly lsn: number;
  readonly group: number;
  readonly cpl: boolean;
  readonly prevVolumeLsn: number;
  readonly prevSegmentLsn: number;
}

/** A note in a trace line. Which fields are present depends on `type`. */
export interface TraceNote {
  readonly type: string;
  readonly segment: string;
  readonly group: number;
  readonly first: number;
  readonly last: number;
  readonly count: number;
  readonly scl: number;
  readonly sclTo: number;
  readonly byBlocks: boolean;
  readonly epoch: number;
  readonly write: string;
  readonly actor: string;
  readonly to: number;
  readonly txn: number;
  readonly lsn: number;
  readonly records: readonly TraceRecord[];
}

export interface TraceEvent {
  readonly i: number;
  readonly notes: readonly TraceNote[];
}

/**
 * The consistency points and acknowledged commits, either as reported in the trace or as
 * recomputed.
 */
export interface ConsistencyPoints {
  readonly pgcl: Readonly<Record<number, number>>;
  readonly vcl: number;
  readonly vdl: number;
  readonly returned: readonly number[];
}

const groupOf = (segment: string): number => Number(segment.split('/')[0]);
/**
 * Strips the host from a segment ID, so that `0/g@B4` becomes `0/g`. Write sets identify a segment
 * by that letter.
 */
const memberOf = (segment: string): string => segment.split('@')[0] ?? '';

/** A list of quorums that must all be met, such as `4/6 of abcdef AND 4/6 of abcdeg`. */
type WriteSet = readonly { readonly quorumSize: number; readonly slots: string }[];
const INITIAL_WRITE_SET: WriteSet = [{ quorumSize: 4, slots: 'abcdef' }];
const parseWriteSet = (write: string): WriteSet =>
  [...write.matchAll(/(\d+)\/\d+ of (\w+)/g)].map(([, min, letters]) => ({
    quorumSize: Number(min),
    slots: letters ?? '',
  }));

export class TraceRecomputer {
  /**
   * All issued records, in LSN order. The first `#completeCount` of them are at or below the VCL.
   */
  readonly #log: TraceRecord[] = [];
  #completeCount = 0;
  #vdl = 0;
  /** For each protection group, maps an LSN to the next LSN in that group. */
  readonly #nextLsn = new Map<number, Map<number, number>>();
  /** The LSNs that each segment has stored. */
  readonly #storedLsns = new Map<string, Set<number>>();
  readonly #scl = new Map<string, number>();
  /** The highest SCL that each segment has acknowledged to the writer. */
  readonly #ackedScl = new Map<string, number>();
  /** Every write set announced so far, keyed by protection group and membership epoch. */
  readonly #writeSetsByEpoch = new Map<string, string>();
  readonly #writeSets = new Map<number, WriteSet>();
  readonly #lastPgcl = new Map<number, number>();
  readonly #queuedCommits = new Map<number, number>();
  readonly #returnedCommits: number[] = [];
  /** The LSN at which the volume starts, taken from the first record's back-pointer. */
  #initialLsn = 0;

  /** Applies one event, and returns a message for each inconsistency found. */
  applyEvent({ i, notes }: TraceEvent): readonly string[] {
    const problems: string[] = [];
    for (const note of notes) {
      const problem = this.#applyNote(note);
      if (problem !== null) problems.push(`event ${i}, ${note.type}: ${problem}`);
    }
    return problems;
  }

  points(): ConsistencyPoints {
    const pgcl = Object.fromEntries([...this.#nextLsn.keys()].map((id) => [id, this.#pgcl(id)]));
    for (;;) {
      const record = this.#log[this.#completeCount];
      if (record === undefined || record.lsn > (pgcl[record.group] ?? 0)) break;
      if (record.cpl) this.#vdl = record.lsn;
      this.#completeCount++;
    }
    const vcl = this.#log[this.#completeCount - 1]?.lsn ?? this.#initialLsn;
    return {
      pgcl,
      vcl,
      vdl: Math.max(this.#vdl, this.#initialLsn),
      returned: this.#returnedCommits,
    };
  }

  /**
   * Returns the transactions that still await a reply although their commit record is at or below
   * `vdl`.
   */
  dueCommits(vdl: number): readonly number[] {
    return [...this.#queuedCommits].filter(([, lsn]) => lsn <= vdl).map(([txn]) => txn);
  }

  #applyNote(note: TraceNote): string | null {
    switch (note.type) {
      case 'mtr-closed':
        this.#appendRecords(note.records);
        return null;
      case 'persisted':
        return this.#storeRecords(note, false);
      case 'gossip-filled':
        return this.#storeRecords(note, note.byBlocks);
      case 'acked':
        return this.#applyAck(note);
      case 'membership':
        this.#writeSetsByEpoch.set(`${note.group} ${note.epoch}`, note.write);
        return null;
      case 'membership-adopted':
        return this.#adoptMembership(note);
      case 'commit-queued':
        this.#queuedCommits.set(note.txn, note.lsn);
        return null;
      case 'commit-returned':
        this.#returnedCommits.push(note.txn);
        return this.#queuedCommits.delete(note.txn) ? null : `${note.txn} was not waiting`;
      default:
        return null;
    }
  }

  #appendRecords(records: readonly TraceRecord[]): void {
    if (this.#log.length === 0) this.#initialLsn = records[0]?.prevVolumeLsn ?? 0;
    this.#log.push(...records);
    for (const { group, lsn, prevSegmentLsn } of records) {
      const next = this.#nextLsn.get(group) ?? new Map();
      this.#nextLsn.set(group, next.set(prevSegmentLsn, lsn));
    }
  }

  /**
   * Adds records to a segment and recomputes its SCL by following the chain of back-pointers.
   * Returns a message if the trace disagrees.
   */
  #storeRecords(
    { segment, first, last, count, sclTo }: TraceNote,
    byBlocks: boolean,
  ): string | null {
    const next = this.#nextLsn.get(groupOf(segment)) ?? new Map<number, number>();
    const received = [...next.values()].filter((lsn) => first <= lsn && lsn <= last);
    if (!byBlocks && received.length !== count) return `${received.length} records, not ${count}`;
    const stored = this.#storedLsns.get(segment) ?? new Set();
    this.#storedLsns.set(segment, stored);
    for (const lsn of received) stored.add(lsn);
    let scl = this.#sclOf(segment);
    if (byBlocks) scl = Math.max(scl, last);
    for (;;) {
      const lsn = next.get(scl);
      if (lsn === undefined || !stored.has(lsn)) break;
      scl = lsn;
    }
    this.#scl.set(segment, scl);
    return scl === sclTo ? null : `SCL of ${segment} is ${scl}, not ${sclTo}`;
  }

  #applyAck({ segment, scl }: TraceNote): string | null {
    const previous = this.#ackedScl.get(memberOf(segment)) ?? this.#initialScl(segment);
    this.#ackedScl.set(memberOf(segment), Math.max(previous, scl));
    const actualScl = this.#sclOf(segment);
    return scl <= actualScl
      ? null
      : `${segment} acknowledged ${scl} but is complete only to ${actualScl}`;
  }

  #sclOf(segment: string): number {
    return this.#scl.get(segment) ?? this.#initialScl(segment);
  }

  /** The original six segments start at the initial LSN. Segments added later start empty. */
  #initialScl(segment: string): number {
    return /\/[a-f]$/.test(segment) ? this.#initialLsn : 0;
  }

  /**
   * Switches the writer to a new write set. The PGCL is computed first, so that records durable
   * under the old set stay durable.
   */
  #adoptMembership({ actor, group, epoch }: TraceNote): string | null {
    if (actor !== 'W') return null;
    const write = this.#writeSetsByEpoch.get(`${group} ${epoch}`);
    if (write === undefined) return `no membership note for epoch ${epoch} of group ${group}`;
    this.#pgcl(group);
    this.#writeSets.set(group, parseWriteSet(write));
    return null;
  }

  /**
   * Returns the highest SCL that a quorum in every part of the write set has acknowledged. The
   * result never decreases.
   */
  #pgcl(group: number): number {
    const sets = this.#writeSets.get(group) ?? INITIAL_WRITE_SET;
    const sclOf = (slot: string): number =>
      this.#ackedScl.get(`${group}/${slot}`) ?? this.#initialScl(`${group}/${slot}`);
    const reached = sets.map(
      ({ quorumSize, slots }) =>
        [...slots].map(sclOf).toSorted((a, b) => b - a)[quorumSize - 1] ?? this.#initialLsn,
    );
    const durable = Math.max(this.#lastPgcl.get(group) ?? this.#initialLsn, Math.min(...reached));
    this.#lastPgcl.set(group, durable);
    return durable;
  }
}
