import type { AuroraNote, NoteOf } from '../../sim/aurora/notes/notes.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Micros, Position } from '../../sim/engine/time.ts';

/**
 * The volume's consistency points and the replicas' read points, valid from `at` until the next
 * sample. A point is 0 while it is unknown, as it is without a writer.
 */
export interface LsnProgressSample {
  readonly at: Position;
  /** The highest LSN allocated. */
  readonly allocated: Lsn;
  readonly vcl: Lsn;
  readonly vdl: Lsn;
  /** The LSN at which each replica opens new read views. */
  readonly readPoints: ReadonlyMap<ActorId, Lsn>;
}

/** The number of samples to retain. The oldest are evicted once there are twice as many. */
const MAX_SAMPLES = 8_000;

/** Records the allocated LSN, the VCL, the VDL and the replicas' read points over time. */
export class LsnProgressHistory {
  #samples: LsnProgressSample[] = [];
  #fromUs: Micros = 0;

  /** The time from which the history is complete. Zero until a sample has been evicted. */
  get fromUs(): Micros {
    return this.#fromUs;
  }

  /** One sample for each event that changed a value, oldest first. */
  get samples(): readonly LsnProgressSample[] {
    return this.#samples;
  }

  read(note: AuroraNote, at: Position): void {
    switch (note.type) {
      case 'mtr-closed':
        this.#recordSample(at, { allocated: note.records.at(-1)?.lsn ?? 0 });
        break;
      case 'vcl':
        this.#recordSample(at, { vcl: note.to });
        break;
      case 'vdl':
        this.#recordSample(at, { vdl: note.to });
        break;
      case 'recovery-points':
        // The LSNs above the VCL are annulled, and would otherwise count as records in flight.
        this.#recordSample(at, { allocated: note.vcl, vcl: note.vcl, vdl: note.vdl });
        break;
      case 'volume-opened':
        this.#recordSample(at, { allocated: note.next - 1, vcl: note.vdl, vdl: note.vdl });
        break;
      case 'instance':
        if (note.state !== 'up') this.#endReadPoint(note.instance, at);
        break;
      case 'recovery':
        this.#endReadPoint(note.instance, at);
        break;
      case 'read-view':
        this.#onReadView(note, at);
    }
  }

  /** The consistency points are the writer's own, and end with it. */
  endWriter(at: Position): void {
    this.#recordSample(at, { allocated: 0, vcl: 0, vdl: 0 });
  }

  /** A replica that is down or promoted has no read point. */
  #endReadPoint(instance: ActorId, at: Position): void {
    const readPoints = new Map(this.#samples.at(-1)?.readPoints);
    if (readPoints.delete(instance)) this.#recordSample(at, { readPoints });
  }

  #onReadView({ replica, to }: NoteOf<'read-view'>, at: Position): void {
    const readPoints = new Map(this.#samples.at(-1)?.readPoints);
    readPoints.set(replica, to);
    this.#recordSample(at, { readPoints });
  }

  #recordSample(at: Position, change: Partial<LsnProgressSample>): void {
    const last = this.#samples.at(-1);
    const sample = { ...(last ?? INITIAL_SAMPLE), ...change, at };
    if (last?.at.timeUs === at.timeUs && last.at.n === at.n) this.#samples.pop();
    this.#samples.push(sample);
    if (this.#samples.length <= 2 * MAX_SAMPLES) return;
    this.#samples = this.#samples.slice(-MAX_SAMPLES);
    this.#fromUs = this.#samples[0]?.at.timeUs ?? 0;
  }
}

const INITIAL_SAMPLE: Omit<LsnProgressSample, 'at'> = {
  allocated: 0,
  vcl: 0,
  vdl: 0,
  readPoints: new Map(),
};
