import { PbfWriter } from 'pbf';
import type { InstancePlacement } from '../../sim/aurora/volume/topology.ts';
import type { Run } from '../run.ts';
import { compareNodeNames, isClient, zoneOfNode } from '../sequence/participants.ts';
import type { NodeEvent } from './node-events.ts';
import { type TrackSlice, toLagSamples, toTrackSlices } from './perfetto-slices.ts';

/**
 * Protobuf field numbers and enum values, as published in the protos/perfetto/trace directory of
 * Perfetto's repository.
 */
const TRACE_FIELD = { packet: 1 };
const PACKET_FIELD = { timestamp: 8, sequence: 10, trackEvent: 11, trackDescriptor: 60 };
const TRACK_DESCRIPTOR_FIELD = {
  uuid: 1,
  name: 2,
  parent: 5,
  counter: 8,
  childOrdering: 11,
  rank: 12,
  description: 14,
};
const CHILD_ORDERING_EXPLICIT = 3;
const COUNTER_DESCRIPTOR_FIELD = { unitName: 6 };
const TRACK_EVENT_FIELD = {
  annotation: 4,
  type: 9,
  track: 11,
  name: 23,
  value: 30,
  flow: 47,
  terminatingFlow: 48,
};
const TRACK_EVENT_TYPE = { begin: 1, end: 2, instant: 3, counter: 4 };
const DEBUG_ANNOTATION_FIELD = { text: 6, name: 10 };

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

interface Track {
  readonly uuid: number;
  readonly node: string;
  readonly name: string;
  /** The counter's unit, or null for an event track. */
  readonly unit: string | null;
}

/** Creates the tracks of a trace on demand and assigns their UUIDs. */
class TrackRegistry {
  readonly #tracks = new Map<string, Track>();

  /**
   * Returns the UUID of one lane of a node's event track. Overlapping slices need separate lanes,
   * which Perfetto displays as one track.
   */
  eventTrack(node: string, lane: number): number {
    return this.#getOrCreate(`${node} ${lane}`, { node, name: node, unit: null });
  }

  counterTrack(node: string, counterName: string, unit: string): number {
    return this.#getOrCreate(`${node} ${counterName}`, {
      node,
      name: `${node}: ${counterName}`,
      unit,
    });
  }

  #getOrCreate(key: string, track: Omit<Track, 'uuid'>): number {
    const entry = this.#tracks.get(key) ?? { uuid: this.#tracks.size + 1, ...track };
    this.#tracks.set(key, entry);
    return entry.uuid;
  }

  /** Writes the descriptors of all tracks and their groups. `description` identifies the run. */
  write(out: PbfWriter, description: string, placement: InstancePlacement): void {
    const tracks = [...this.#tracks.values()].toSorted((a, b) => compareNodeNames(a.node, b.node));
    const groups = [...new Set(tracks.map(({ node }) => trackGroupName(node, placement)))];
    const uuidOf = (group: string): number => this.#tracks.size + 1 + groups.indexOf(group);
    for (const group of groups)
      writeTrackDescriptor(out, () => {
        out.writeVarintField(TRACK_DESCRIPTOR_FIELD.uuid, uuidOf(group));
        out.writeStringField(TRACK_DESCRIPTOR_FIELD.name, group);
        out.writeStringField(TRACK_DESCRIPTOR_FIELD.description, description);
        out.writeVarintField(TRACK_DESCRIPTOR_FIELD.childOrdering, CHILD_ORDERING_EXPLICIT);
      });
    for (const [rank, { uuid, node, name, unit }] of tracks.entries())
      writeTrackDescriptor(out, () => {
        out.writeVarintField(TRACK_DESCRIPTOR_FIELD.uuid, uuid);
        out.writeStringField(TRACK_DESCRIPTOR_FIELD.name, name);
        out.writeVarintField(
          TRACK_DESCRIPTOR_FIELD.parent,
          uuidOf(trackGroupName(node, placement)),
        );
        out.writeVarintField(TRACK_DESCRIPTOR_FIELD.rank, rank);
        if (unit !== null)
          out.writeMessage(TRACK_DESCRIPTOR_FIELD.counter, writeCounterDescriptor, unit);
      });
  }
}

const writeCounterDescriptor = (unit: string, out: PbfWriter): void =>
  out.writeStringField(COUNTER_DESCRIPTOR_FIELD.unitName, unit);

const writeTrackDescriptor = (out: PbfWriter, write: () => void): void =>
  out.writeMessage(
    TRACE_FIELD.packet,
    () => out.writeMessage(PACKET_FIELD.trackDescriptor, write, null),
    null,
  );

function trackGroupName(node: string, placement: InstancePlacement): string {
  const zone = zoneOfNode(node, placement);
  if (zone !== null) return `Availability Zone ${zone}`;
  return isClient(node) ? 'Clients' : 'Services';
}
