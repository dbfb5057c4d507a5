import { PbfWriter } from 'pbf';
import type { Run } from '../run.ts';
import type { NodeEvent } from './node-events.ts';
import {
  DEBUG_ANNOTATION_FIELD,
  PACKET_FIELD,
  TRACE_FIELD,
  TRACK_EVENT_FIELD,
  TRACK_EVENT_TYPE,
} from './perfetto-schema.ts';
import { type TrackSlice, toLagSamples, toTrackSlices } from './perfetto-slices.ts';
import { TrackRegistry } from './perfetto-tracks.ts';

/** An event on a Perfetto track, before serialization. */
interface TrackEvent {
  readonly atNs: number;
  readonly type: number;
  readonly track: number;
  /** The slice to display. Set only for begin and instant events. */
  readonly slice?: TrackSlice;
  readonly value?: number;
}

/**
 * Builds a trace for ui.perfetto.dev in Perfetto's protobuf format for synthetic track events. Each
 * node gets a track, with slices for timed operations, instant events for other notes, and a flow
 * arrow for each message.
 */
export function buildPerfettoTrace(
  events: readonly NodeEvent[],
  { scenario, seed }: Run,
  link: string | null,
): Uint8Array<ArrayBuffer> {
  const tracks = new TrackRegistry();
  const entries = [...sliceEvents(toTrackSlices(events), tracks), ...counterEvents(events, tracks)];
  // At equal timestamps, sort end events first so that the lane is free for the next slice.
  const isEnd = ({ type }: TrackEvent): number => Number(type === TRACK_EVENT_TYPE.end);
  entries.sort((a, b) => a.atNs - b.atNs || isEnd(b) - isEnd(a));
  const out = new PbfWriter();
  tracks.write(
    out,
    `Redoscope: ${scenario.title}, seed ${seed}, all times simulated.${link === null ? '' : ` ${link}`}`,
    scenario.config,
  );
  for (const entry of entries) out.writeMessage(TRACE_FIELD.packet, writePacket, entry);
  return out.finish().slice();
}

/**
 * Converts slices to track events. Slices on one track must not overlap, so each takes the node's
 * first free lane.
 */
function sliceEvents(slices: readonly TrackSlice[], tracks: TrackRegistry): readonly TrackEvent[] {
  const busyUntil = new Map<string, number[]>();
  const sorted = slices.toSorted((a, b) => a.fromNs - b.fromNs);
  return sorted.flatMap((slice): readonly TrackEvent[] => {
    const { node, fromNs, toNs } = slice;
    if (fromNs === toNs)
      return [
        { atNs: toNs, type: TRACK_EVENT_TYPE.instant, track: tracks.eventTrack(node, 0), slice },
      ];
    const lanes = busyUntil.get(node) ?? [];
    busyUntil.set(node, lanes);
    const free = lanes.findIndex((endNs) => endNs <= fromNs);
    const lane = free < 0 ? lanes.length : free;
    lanes[lane] = toNs;
    const track = tracks.eventTrack(node, lane + 1);
    return [
      { atNs: fromNs, type: TRACK_EVENT_TYPE.begin, track, slice },
      { atNs: toNs, type: TRACK_EVENT_TYPE.end, track },
    ];
  });
}

const counterEvents = (
  events: readonly NodeEvent[],
  tracks: TrackRegistry,
): readonly TrackEvent[] =>
  toLagSamples(events).map(({ node, name, unit, atNs, value }) => {
    const track = tracks.counterTrack(node, name, unit);
    return { atNs, type: TRACK_EVENT_TYPE.counter, track, value };
  });

/** An arbitrary ID. Perfetto requires only that all packets from one producer share it. */
const PACKET_SEQUENCE_ID = 1;

function writePacket(event: TrackEvent, out: PbfWriter): void {
  out.writeVarintField(PACKET_FIELD.timestamp, event.atNs);
  out.writeVarintField(PACKET_FIELD.sequence, PACKET_SEQUENCE_ID);
  out.writeMessage(PACKET_FIELD.trackEvent, writeTrackEvent, event);
}

function writeTrackEvent({ type, track, slice, value }: TrackEvent, out: PbfWriter): void {
  out.writeVarintField(TRACK_EVENT_FIELD.type, type);
  out.writeVarintField(TRACK_EVENT_FIELD.track, track);
  if (value !== undefined) out.writeVarintField(TRACK_EVENT_FIELD.value, value);
  if (slice !== undefined) writeSliceDetails(slice, out);
}

function writeReason(why: string, out: PbfWriter): void {
  out.writeStringField(DEBUG_ANNOTATION_FIELD.name, 'why');
  out.writeStringField(DEBUG_ANNOTATION_FIELD.text, why);
}

function writeSliceDetails({ line, receivedId, sentIds }: TrackSlice, out: PbfWriter): void {
  out.writeStringField(TRACK_EVENT_FIELD.name, line.sentence);
  out.writeMessage(TRACK_EVENT_FIELD.annotation, writeReason, line.why);
  for (const message of sentIds) out.writeFixed64Field(TRACK_EVENT_FIELD.flow, message);
  if (receivedId !== null) out.writeFixed64Field(TRACK_EVENT_FIELD.terminatingFlow, receivedId);
}
