/**
 * Every SCL, PGCL, VCL, VDL and commit decision of a run, recomputed from its trace alone. It reads
 * JSON lines and shares no code with the protocol, as an outsider would write it after docs/trace.md.
 */

export interface TraceRecord {
  readonly lsn: number;
  readonly group: number;
  readonly cpl: boolean;
  readonly prevVolumeLsn: number;
  readonly prevSegmentLsn: number;
}

/** One note of a trace line; which fields it has follows from its type. */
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

/** Where everything stands, as told by the trace or as recomputed. */
export interface ConsistencyPoints {
  readonly pgcl: Readonly<Record<number, number>>;
  readonly vcl: number;
  readonly vdl: number;
  readonly returned: readonly number[];
}

const groupOf = (segment: string): number => Number(segment.split('/')[0]);
/** A segment without its host: what write sets call it by its letter. */
const memberOf = (segment: string): string => segment.split('@')[0] ?? '';

/** So many of these letters, each of several times: `4/6 of abcdef AND 4/6 of abcdeg`. */
type WriteSet = readonly { readonly quorumSize: number; readonly slots: string }[];
const INITIAL_WRITE_SET: WriteSet = [{ quorumSize: 4, slots: 'abcdef' }];
const parseWriteSet = (write: string): WriteSet =>
  [...write.matchAll(/(\d+)\/\d+ of (\w+)/g)].map(([, min, letters]) => ({
    quorumSize: Number(min),
    slots: letters ?? '',
  }));

export class TraceRecomputer {
  /** Records issued, in order, and how many of them the volume is complete to. */
  readonly #log: TraceRecord[] = [];
  #completeCount = 0;
  #vdl = 0;
  /** For each group, the LSN that follows an LSN. */
  readonly #nextLsn = new Map<number, Map<number, number>>();
  /** What each segment holds above its SCL, and its SCL. */
  readonly #storedLsns = new Map<string, Set<number>>();
  readonly #scl = new Map<string, number>();
  /** What the writer has been told of each segment's SCL. */
  readonly #ackedScl = new Map<string, number>();
  /** Write sets by group and epoch, those that the writer goes by, and what was durable by them. */
  readonly #writeSetsByEpoch = new Map<string, string>();
  readonly #writeSets = new Map<number, WriteSet>();
  readonly #lastPgcl = new Map<number, number>();
  readonly #queuedCommits = new Map<number, number>();
  readonly #returnedCommits: number[] = [];
  /** The LSN everything begins at: what the first record of the run points back to. */
  #initialLsn = 0;

  /** Takes one event in; contradictions come back in words. */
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

  /** Transactions whose commit record lies at or below a durable point and that wait for an answer. */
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

  /** Records now on a segment's disk, and its SCL: as far as the chain of back-pointers reaches. */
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
    return scl <= actualScl ? null : `${segment} said ${scl} and is complete only to ${actualScl}`;
  }

  #sclOf(segment: string): number {
    return this.#scl.get(segment) ?? this.#initialScl(segment);
  }

  /** Members that are added later begin with nothing. */
  #initialScl(segment: string): number {
    return /\/[a-f]$/.test(segment) ? this.#initialLsn : 0;
  }

  /** The writer goes by another write set from now on; what was durable by the last one stays so. */
  #adoptMembership({ actor, group, epoch }: TraceNote): string | null {
    if (actor !== 'W') return null;
    const write = this.#writeSetsByEpoch.get(`${group} ${epoch}`);
    if (write === undefined) return `nobody decided epoch ${epoch} of group ${group}`;
    this.#pgcl(group);
    this.#writeSets.set(group, parseWriteSet(write));
    return null;
  }

  /** The greatest SCL that so many members of every part of the write set have reached. */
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
