import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { EventSentence, NodeEvent } from './machine-events.ts';

/** What a track shows: a line of the story, as long as it took. */
export interface TrackSlice {
  readonly node: string;
  readonly line: EventSentence;
  readonly fromNs: number;
  /** The same as `fromNs` for what takes no time. */
  readonly toNs: number;
  /** The message that arrived with it, and those that left, by their numbers. */
  readonly arrived: number | null;
  readonly left: readonly number[];
}

/** A figure from now on. */
export interface TrackFigure {
  readonly node: string;
  readonly name: string;
  readonly unit: string;
  readonly atNs: number;
  readonly value: number;
}

const NS_PER_US = 1_000;

/** The marks of a run, in the order of its events. */
export function marksOf(events: readonly NodeEvent[]): readonly TrackSlice[] {
  let us: Micros = -1;
  let ns = 0;
  return events.flatMap(({ event: { timeUs }, node, lines, received, sent }) => {
    if (timeUs !== us) ns = 0;
    us = timeUs;
    const sliceLines = received === null ? lines : withInstant(lines);
    const arrival = sliceLines.findIndex(({ tookUs }) => tookUs === 0);
    return sliceLines.map((line, i): TrackSlice => {
      // What happens within one microsecond stands a nanosecond apart, so that its order is seen.
      const after = line.tookUs > 0 ? 0 : Math.min(ns++, NS_PER_US - 1);
      const toNs = timeUs * NS_PER_US + after;
      return {
        node,
        line,
        fromNs: toNs - line.tookUs * NS_PER_US,
        toNs,
        arrived: i === arrival ? (received?.order ?? null) : null,
        left: i === sliceLines.length - 1 ? sent.map(({ order }) => order) : [],
      };
    });
  });
}

/** An arrow leads to the beginning of a mark, so no message can arrive with one that began long before. */
function withInstant(lines: readonly EventSentence[]): readonly EventSentence[] {
  const [first] = lines;
  if (first === undefined || lines.some(({ tookUs }) => tookUs === 0)) return lines;
  return [{ ...first, tookUs: 0 }, ...lines];
}

/** How far the durable point is behind the newest record, and each replica behind the writer. */
export function levelsOf(events: readonly NodeEvent[]): readonly TrackFigure[] {
  const lags = new Map<string, DurableLag>();
  return events.flatMap(({ event: { timeUs, notes }, node }) =>
    notes.flatMap((note): readonly TrackFigure[] => {
      const at = { node, atNs: timeUs * NS_PER_US };
      if (note.type === 'read-view')
        return [{ ...at, name: 'replica lag', unit: 'µs', value: note.lagUs }];
      // A writer that was replaced goes on for a while, with a count of its own.
      const lag = lags.get(node) ?? new DurableLag();
      lags.set(node, lag);
      const value = lag.after(note);
      return value === null
        ? []
        : [{ ...at, name: 'records not yet durable', unit: 'records', value }];
    }),
  );
}

/** Records above the VDL. A stretch of time may begin between the two notes that it takes to know. */
class DurableLag {
  #newest: number | null = null;
  #vdl: number | null = null;

  after(note: AuroraNote): number | null {
    switch (note.type) {
      case 'mtr-closed':
        this.#newest = note.records.at(-1)?.lsn ?? this.#newest;
        break;
      case 'vdl':
        this.#vdl = note.to;
        break;
      case 'volume-opened':
        this.#newest = note.vdl;
        this.#vdl = note.vdl;
        break;
      default:
        return null;
    }
    return this.#newest === null || this.#vdl === null ? null : this.#newest - this.#vdl;
  }
}
