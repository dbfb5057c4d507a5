import type { PbfWriter } from 'pbf';
import type { InstancePlacement } from '../../sim/aurora/volume/topology.ts';
import { compareNodeNames, isClient, zoneOfNode } from '../sequence/participants.ts';
import {
  CHILD_ORDERING_EXPLICIT,
  COUNTER_DESCRIPTOR_FIELD,
  PACKET_FIELD,
  TRACE_FIELD,
  TRACK_DESCRIPTOR_FIELD,
} from './perfetto-schema.ts';

interface Track {
  readonly uuid: number;
  readonly node: string;
  readonly name: string;
  /** The counter's unit, or null for an event track. */
  readonly unit: string | null;
}

/** Creates the tracks of a trace on demand and assigns their UUIDs. */
export class TrackRegistry {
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
