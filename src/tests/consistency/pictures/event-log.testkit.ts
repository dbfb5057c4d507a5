import { wordOfAct } from '../../../scenario/acts/written-words.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import type { AuroraNote } from '../../../sim/aurora/notes/notes.ts';
import type { LogRecord } from '../../../sim/aurora/volume/record.ts';
import type { SegmentId } from '../../../sim/aurora/volume/topology.ts';
import { ReadLog } from './read-log.testkit.ts';

/** What the run's events show, and its actors no longer hold. */
export class EventLog {
  count = 0;
  readonly records: LogRecord[] = [];
  readonly reads = new ReadLog();
  /** The keys have a replica and an LSN. */
  readonly replayed = new Map<string, 'applied' | 'skipped'>();
  /** The segments that have answered the latest recovery. */
  readonly replies = new Set<string>();
  /** The segment that each replacement last asked for its pages, and when it had them all. */
  readonly copySources = new Map<string, SegmentId>();
  readonly copiedUs = new Map<string, number>();
  /** The current writer's records above its VDL, and its commits that have not returned. */
  undurable: LogRecord[] = [];
  readonly queued = new Set<number>();
  readonly pgcls = new Map<number, number>();
  readonly ackedScls = new Map<string, number>();
  hasRecovered = false;
  /** The reader's latest word, and how many records there were when it was sent. */
  word: { readonly text: string; readonly recordCount: number } | null = null;
  #hasReservedRow = false;

  read(event: AuroraEvent): void {
    const { count, envelope, sent, notes, timeUs } = event;
    this.reads.read(event);
    this.count = count;
    if (envelope.type === 'INTERVENTION') this.#readAct(envelope.message.intervention.act);
    if (envelope.type === 'COPIED') this.copiedUs.set(envelope.to, timeUs);
    for (const { message, from, to } of sent)
      if (message.type === 'COPY') this.copySources.set(from, to as SegmentId);
    for (const note of notes) {
      this.#readNote(note);
      this.#readDurability(note);
    }
  }

  #readAct(act: Act): void {
    const text = this.#hasReservedRow && wordOfAct(act);
    if (text) this.word = { text, recordCount: this.records.length };
    this.#hasReservedRow = act.op === 'reserve-row';
  }

  #readDurability(note: AuroraNote): void {
    const { type } = note;
    if (type === 'mtr-closed') this.undurable.push(...note.records);
    if (type === 'vdl') this.undurable = this.undurable.filter(({ lsn }) => lsn > note.to);
    if (type === 'commit-queued') this.queued.add(note.txn);
    if (type === 'commit-returned') this.queued.delete(note.txn);
    if (type === 'pgcl') this.pgcls.set(note.group, note.to);
    if (type === 'acked')
      this.ackedScls.set(note.segment, Math.max(note.scl, this.ackedScls.get(note.segment) ?? 0));
    if (type === 'recovery-points') {
      this.undurable = [];
      this.hasRecovered = true;
      this.queued.clear();
    }
  }

  #readNote(note: AuroraNote): void {
    const { type } = note;
    if (type === 'mtr-closed') this.records.push(...note.records);
    if (type === 'replica-applied') this.replayed.set(`${note.replica} ${note.lsn}`, 'applied');
    if (type === 'replica-skipped') this.replayed.set(`${note.replica} ${note.lsn}`, 'skipped');
    if (type === 'recovery' && note.phase === 'claiming') this.replies.clear();
    if (type === 'recovery-answered') this.replies.add(note.segment);
  }
}
