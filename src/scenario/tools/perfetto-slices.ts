import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { EventDescription, NodeEvent } from './node-events.ts';

/** What a track shows: a line of the story, as long as it took. */
export interface TrackSlice {
  readonly node: string;
  readonly line: EventDescription;
  readonly fromNs: number;
  /** The same as `fromNs` for what takes no time. */
  readonly toNs: number;
  /** The message that arrived with it, and those that left, by their numbers. */
  readonly receivedId: number | null;
  readonly sentIds: readonly number[];
}

/** A figure from now on. */
export interface CounterSample {
  readonly node: string;
  readonly name: string;
  readonly unit: string;
  readonly atNs: number;
  readonly value: number;
}

const NS_PER_US = 1_000;

/** The marks of a run, in the order of its events. */
export function toTrackSlices(events: readonly NodeEvent[]): readonly TrackSlice[] {
  let us: Micros = -1;
  let ns = 0;
  return events.flatMap(({ event: { timeUs }, node, lines, received, sent }) => {
    if (timeUs !== us) ns = 0;
    us = timeUs;
    const sliceLines = received === null ? lines : ensureInstantLine(lines);
    const arrival = sliceLines.findIndex(({ tookUs }) => tookUs === 0);
    return sliceLines.map((line, i): TrackSlice => {
      // What happens within one microsecond stands a nanosecond apart, so that its order is seen.
      const offsetNs = line.tookUs > 0 ? 0 : Math.min(ns++, NS_PER_US - 1);
      const toNs = timeUs * NS_PER_US + offsetNs;
      return {
        node,
        line,
        fromNs: toNs - line.tookUs * NS_PER_US,
        toNs,
        receivedId: i === arrival ? (received?.order ?? null) : null,
        sentIds: i === sliceLines.length - 1 ? sent.map(({ order }) => order) : [],
      };
    });
  });
}

/** An arrow leads to the beginning of a mark, so no message can arrive with one that began long before. */
function ensureInstantLine(lines: readonly EventDescription[]): readonly EventDescription[] {
  const [first] = lines;
  if (first === undefined || lines.some(({ tookUs }) => tookUs === 0)) return lines;
  return [{ ...first, tookUs: 0 }, ...lines];
}

/** How far the durable point is behind the newest record, and each replica behind the writer. */
export function toLagSamples(events: readonly NodeEvent[]): readonly CounterSample[] {
  const lags = new Map<string, DurableLagTracker>();
  return events.flatMap(({ event: { timeUs, notes }, node }) =>
    notes.flatMap((note): readonly CounterSample[] => {
      const base = { node, atNs: timeUs * NS_PER_US };
      if (note.type === 'read-view')
        return [{ ...base, name: 'replica lag', unit: 'µs', value: note.lagUs }];
      // A writer that was replaced goes on for a while, with a count of its own.
      const lag = lags.get(node) ?? new DurableLagTracker();
      lags.set(node, lag);
      const value = lag.update(note);
      return value === null
        ? []
        : [{ ...base, name: 'records not yet durable', unit: 'records', value }];
    }),
  );
}

/** Records above the VDL. A stretch of time may begin between the two notes that it takes to know. */
class DurableLagTracker {
  #latestLsn: number | null = null;
  #vdl: number | null = null;

  update(note: AuroraNote): number | null {
    switch (note.type) {
      case 'mtr-closed':
        this.#latestLsn = note.records.at(-1)?.lsn ?? this.#latestLsn;
        break;
      case 'vdl':
        this.#vdl = note.to;
        break;
      case 'volume-opened':
        this.#latestLsn = note.vdl;
        this.#vdl = note.vdl;
        break;
      default:
        return null;
    }
    return this.#latestLsn === null || this.#vdl === null ? null : this.#latestLsn - this.#vdl;
  }
}
