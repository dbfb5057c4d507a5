import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { EventDescription, NodeEvent } from './node-events.ts';

/** One line of an event's description, as an interval on a node's track. */
export interface TrackSlice {
  readonly node: string;
  readonly line: EventDescription;
  readonly fromNs: number;
  /** Equal to `fromNs` for an instant event. */
  readonly toNs: number;
  /**
   * The ID (`order`) of the message received at this slice, or null if there is none. `sentIds`
   * holds the IDs of the messages sent from the slice.
   */
  readonly receivedId: number | null;
  readonly sentIds: readonly number[];
}

/** A counter's value from `atNs` until its next sample. */
export interface CounterSample {
  readonly node: string;
  readonly name: string;
  readonly unit: string;
  readonly atNs: number;
  readonly value: number;
}

const NS_PER_US = 1_000;

/** Converts node events into track slices, in event order. */
export function toTrackSlices(events: readonly NodeEvent[]): readonly TrackSlice[] {
  let us: Micros = -1;
  let ns = 0;
  return events.flatMap(({ event: { timeUs }, node, lines, received, sent }) => {
    if (timeUs !== us) ns = 0;
    us = timeUs;
    const sliceLines = received === null ? lines : ensureInstantLine(lines);
    const arrival = sliceLines.findIndex(({ tookUs }) => tookUs === 0);
    return sliceLines.map((line, i): TrackSlice => {
      // Space instant events within the same microsecond 1 ns apart, so that their order is
      // visible.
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

/**
 * Prepends a zero-duration line if every line has a duration, so that a message's flow arrow can
 * end there. Perfetto draws the arrow to the start of a slice, so an arrow to a slice with a
 * duration would show the message arriving too early.
 */
function ensureInstantLine(lines: readonly EventDescription[]): readonly EventDescription[] {
  const [first] = lines;
  if (first === undefined || lines.some(({ tookUs }) => tookUs === 0)) return lines;
  return [{ ...first, tookUs: 0 }, ...lines];
}

/** Returns counter samples for the number of records above the VDL and for each replica's lag. */
export function toLagSamples(events: readonly NodeEvent[]): readonly CounterSample[] {
  const positions = new Map<string, LogPositions>();
  return events.flatMap(({ event: { timeUs, notes }, node }) =>
    notes.flatMap((note): readonly CounterSample[] => {
      const base = { node, atNs: timeUs * NS_PER_US };
      if (note.type === 'read-view')
        return [{ ...base, name: 'replica lag', unit: 'µs', value: note.lagUs }];
      // Track each node separately, because a replaced writer keeps running for a while with its
      // own LSNs.
      const after = positionsAfter(positions.get(node) ?? {}, note);
      if (after) positions.set(node, after);
      if (after?.latestLsn === undefined || after.vdl === undefined) return [];
      const value = after.latestLsn - after.vdl;
      return [{ ...base, name: 'records not yet durable', unit: 'records', value }];
    }),
  );
}

/** A trace can start mid-run, so a node's positions are unknown until it has logged them. */
interface LogPositions {
  readonly latestLsn?: number | undefined;
  readonly vdl?: number;
}

/** Returns null for a note that moves neither position. */
function positionsAfter(before: LogPositions, note: AuroraNote): LogPositions | null {
  if (note.type === 'mtr-closed')
    return { ...before, latestLsn: note.records.at(-1)?.lsn ?? before.latestLsn };
  if (note.type === 'vdl') return { ...before, vdl: note.to };
  return note.type === 'volume-opened' ? { latestLsn: note.vdl, vdl: note.vdl } : null;
}
