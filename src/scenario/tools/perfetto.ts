import type { Run } from '../run.ts';
import type { NodeEvent } from './machine-events.ts';
import { levelsOf, marksOf, type TrackSlice } from './perfetto-marks.ts';
import { ANNOTATION, EVENT, PACKET, TRACE, TYPE } from './perfetto-schema.ts';
import { Tracks } from './perfetto-tracks.ts';
import { ProtobufWriter } from './protobuf.ts';

/** One entry of a track. */
interface Entry {
  readonly atNs: number;
  readonly type: number;
  readonly track: number;
  /** What is shown, where something begins. */
  readonly mark?: TrackSlice;
  readonly value?: number;
}

/**
 * A trace for ui.perfetto.dev, in the format that it documents for whoever has times of their own: a track for
 * each machine, with what took time, what was reported, and an arrow for each message.
 */
export function perfettoTrace(
  events: readonly NodeEvent[],
  { scenario, seed }: Run,
  link: string,
): Uint8Array<ArrayBuffer> {
  const tracks = new Tracks();
  const entries = [...slices(marksOf(events), tracks), ...figures(events, tracks)];
  // What ends makes room for what begins at the same moment.
  const isEnd = ({ type }: Entry): number => Number(type === TYPE.end);
  entries.sort((a, b) => a.atNs - b.atNs || isEnd(b) - isEnd(a));
  const out = new ProtobufWriter();
  tracks.write(out, `Redoscope: ${scenario.title}, seed ${seed}, all times simulated. ${link}`);
  for (const entry of entries) write(out, entry);
  return out.bytes;
}

/** Slices of one track may not overlap: those that would get a track of their own. */
function slices(marks: readonly TrackSlice[], tracks: Tracks): readonly Entry[] {
  const busyUntil = new Map<string, number[]>();
  const inTime = marks.toSorted((a, b) => a.fromNs - b.fromNs);
  return inTime.flatMap((mark): readonly Entry[] => {
    const { node, fromNs, toNs } = mark;
    if (fromNs === toNs)
      return [{ atNs: toNs, type: TYPE.instant, track: tracks.ofEvents(node, 0), mark }];
    const lanes = busyUntil.get(node) ?? [];
    busyUntil.set(node, lanes);
    const free = lanes.findIndex((endNs) => endNs <= fromNs);
    const lane = free < 0 ? lanes.length : free;
    lanes[lane] = toNs;
    const track = tracks.ofEvents(node, lane + 1);
    return [
      { atNs: fromNs, type: TYPE.begin, track, mark },
      { atNs: toNs, type: TYPE.end, track },
    ];
  });
}

const figures = (events: readonly NodeEvent[], tracks: Tracks): readonly Entry[] =>
  levelsOf(events).map(({ node, name, unit, atNs, value }) => {
    const track = tracks.ofFigures(node, name, unit);
    return { atNs, type: TYPE.counter, track, value };
  });

/** All packets of one writer have the same number, whichever it is. */
const SEQUENCE = 1;

const write = (out: ProtobufWriter, { atNs, type, track, mark, value }: Entry): void =>
  out.message(TRACE.packet, () => {
    out.uint(PACKET.timestamp, atNs);
    out.uint(PACKET.sequence, SEQUENCE);
    out.message(PACKET.trackEvent, () => {
      out.uint(EVENT.type, type);
      out.uint(EVENT.track, track);
      if (value !== undefined) out.uint(EVENT.value, value);
      if (mark !== undefined) writeMark(out, mark);
    });
  });

function writeMark(out: ProtobufWriter, { line, arrived, left }: TrackSlice): void {
  out.text(EVENT.name, line.sentence);
  out.message(EVENT.annotation, () => {
    out.text(ANNOTATION.name, 'why');
    out.text(ANNOTATION.text, line.why);
  });
  for (const message of left) out.fixed64(EVENT.flow, message);
  if (arrived !== null) out.fixed64(EVENT.lastOfFlow, arrived);
}
