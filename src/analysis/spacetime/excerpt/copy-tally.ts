/** Counts the records that each copy of a group missed, and those that it fetched from its peers. */
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { AuroraNote, NoteOf } from '../../../sim/aurora/notes/notes.ts';
import { getSegment, type World } from '../../../sim/aurora/view/view-actors.ts';
import type { GroupId, LogRecord } from '../../../sim/aurora/volume/record.ts';
import { parseSegmentId, type SegmentId } from '../../../sim/aurora/volume/topology.ts';
import type { Lsn } from '../../../sim/database/ids.ts';
import type { Micros } from '../../../sim/engine/time.ts';

type Fill = NoteOf<'gossip-filled'> & { readonly atUs: Micros };

function holdsRecord(world: World, segment: string, lsn: Lsn): boolean {
  const { scl, aboveGap } = getSegment(world, segment as SegmentId).context;
  return lsn <= scl || aboveGap.some((record) => record.lsn === lsn);
}

export class CopyTally {
  /** For each copy, when each record first failed to reach it. */
  readonly missed = new Map<string, Map<Lsn, Micros>>();
  readonly fills: Fill[] = [];
  /** The copies that have begun to catch up, or to be rebuilt. */
  readonly behind = new Set<string>();
  readonly group: GroupId;
  readonly fromUs: Micros;
  #hasBegun = false;

  /** A record that a copy missed before `fromUs` counts only if the copy still lacks it then. */
  constructor(group: GroupId, fromUs: Micros) {
    this.group = group;
    this.fromUs = fromUs;
  }

  read({ timeUs: atUs, envelope, accepted, notes }: AuroraEvent, world: World): void {
    if (!this.#hasBegun && atUs >= this.fromUs) this.#begin(world);
    for (const note of notes) this.#onNote(note, atUs);
    const { message, to, lost } = envelope;
    if (message.type === 'WRITE' && message.group === this.group && (lost || !accepted))
      this.#onMissed(to, message.records, atUs, world);
  }

  #onNote(note: AuroraNote, atUs: Micros): void {
    if (note.type === 'segment-state' && ['hydrating', 'catching up'].includes(note.state))
      this.behind.add(note.segment);
    if (note.type !== 'gossip-filled' || !this.#hasBegun) return;
    if (parseSegmentId(note.segment).group === this.group) this.fills.push({ ...note, atUs });
  }

  #onMissed(to: string, records: readonly LogRecord[], atUs: Micros, world: World): void {
    const missed = this.missed.get(to) ?? new Map<Lsn, Micros>();
    this.missed.set(to, missed);
    for (const { lsn } of records)
      if (!missed.has(lsn) && !holdsRecord(world, to, lsn)) missed.set(lsn, atUs);
  }

  #begin(world: World): void {
    this.#hasBegun = true;
    for (const [copy, missed] of this.missed)
      for (const lsn of missed.keys()) if (holdsRecord(world, copy, lsn)) missed.delete(lsn);
  }
}
