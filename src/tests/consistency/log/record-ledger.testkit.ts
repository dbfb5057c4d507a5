/** What the engine did with each record, from its disk jobs and its actors. It uses none of Log's code. */

import type { Account } from '../../../analysis/account/account.ts';
import type { CopyState, LogCopies } from '../../../analysis/log/model.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { AuroraNote, NoteOf } from '../../../sim/aurora/notes/notes.ts';
import { getSegment, getStorageNode, type World } from '../../../sim/aurora/view/view-actors.ts';
import type { LogRecord } from '../../../sim/aurora/volume/record.ts';
import type { SegmentId } from '../../../sim/aurora/volume/topology.ts';

export interface LedgerRecord extends LogRecord {
  readonly issuedUs: number;
  /** The segments that wrote the writer's batch to disk, and whether their SCL covered it already. */
  readonly written: Map<string, { readonly atUs: number; readonly wasThere: boolean }>;
  durableUs?: number;
  isAnnulled?: boolean;
}

export class RecordLedger {
  readonly records = new Map<number, LedgerRecord>();
  readonly #open = new Set<LedgerRecord>();
  readonly ranges: { readonly above: number; readonly upTo: number }[] = [];
  readonly ackedScls = new Map<SegmentId, number>();
  /** The replies that the latest recovery had when it found the log's end. */
  replies: readonly NoteOf<'recovery-answered'>[] = [];
  #answers: NoteOf<'recovery-answered'>[] = [];
  /** The instance that has computed the VDL last, until it fails or another one begins to recover. */
  vdlOwner: string | null = 'W';

  read(event: AuroraEvent): void {
    for (const note of event.notes) {
      if (note.type === 'mtr-closed') this.#issue(note.records, event.timeUs);
      if (note.type === 'persisted') this.#persist(event, note.sclFrom);
      if (note.type === 'vdl') this.#advance(note.from, note.to, event.timeUs);
      if (note.type === 'range-recorded') this.#annul(note);
      if (note.type === 'acked') this.ackedScls.set(note.segment, note.scl);
      this.#readRecovery(note);
    }
  }

  isDurable({ lsn, durableUs }: LedgerRecord): boolean {
    return !!durableUs || this.ranges.some(({ above }) => lsn <= above);
  }

  #readRecovery(note: AuroraNote): void {
    if (note.type === 'recovery' && note.phase === 'claiming') {
      this.#answers = this.#answers.filter(({ instance }) => instance !== note.instance);
      this.vdlOwner = null;
    }
    if (note.type === 'recovery-answered') this.#answers.push(note);
    if (note.type === 'recovery-points') {
      this.replies = this.#answers.filter(({ instance }) => instance === note.instance);
      this.vdlOwner = note.instance;
    }
    const hasFailed = note.type === 'fenced' || (note.type === 'instance' && note.state !== 'up');
    if (hasFailed && note.instance === this.vdlOwner) this.vdlOwner = null;
  }

  #issue(records: readonly LogRecord[], issuedUs: number): void {
    for (const each of records) {
      const isAnnulled = this.ranges.some(({ upTo }) => each.lsn <= upTo);
      const record = { ...each, issuedUs, written: new Map(), isAnnulled };
      this.records.set(each.lsn, record);
      this.#open.add(record);
    }
  }

  #persist({ envelope, timeUs: atUs }: AuroraEvent, scl: number): void {
    if (envelope.type !== 'DISK_DONE' || envelope.message.job.kind !== 'write') return;
    for (const { lsn } of envelope.message.job.write.records) {
      const { written } = this.records.get(lsn)!;
      if (!written.has(envelope.to)) written.set(envelope.to, { atUs, wasThere: lsn <= scl });
    }
  }

  #advance(from: number, to: number, us: number): void {
    for (const record of this.#open)
      if (from < record.lsn && record.lsn <= to && this.#open.delete(record)) record.durableUs = us;
  }

  #annul(range: RecordLedger['ranges'][number]): void {
    this.ranges.push(range);
    for (const record of this.records.values())
      record.isAnnulled ||= range.above < record.lsn && record.lsn <= range.upTo;
  }
}

export function isOnDisk(world: World, segment: SegmentId, lsn: number): boolean {
  const { state, context } = getSegment(world, segment);
  return state !== 'absent' && (lsn <= context.scl || context.aboveGap.some((r) => r.lsn === lsn));
}

export interface Evidence {
  readonly world: World;
  readonly account: Account;
  readonly ledger: RecordLedger;
  /** Those of the shown group. */
  readonly records: readonly LedgerRecord[];
  readonly log: LogCopies;
}

/** Returns the marks that are true of a record on a segment. A peer may overtake the writer's batch. */
export function trueStates(
  world: World,
  id: SegmentId,
  record: LedgerRecord,
): readonly CopyState[] {
  const { state, context } = getSegment(world, id);
  if (state === 'absent') return ['lost', 'missed', 'arriving'];
  if (!isOnDisk(world, id, record.lsn))
    return getStorageNode(world, context.host).state === 'up' ? ['missed', 'arriving'] : ['missed'];
  const written = record.written.get(id);
  if (written && !written.wasThere) return ['stored'];
  const isRace = (written?.atUs ?? world.position.timeUs) - record.issuedUs < 50_000;
  return isRace ? ['stored', 'fetched'] : ['fetched'];
}
