import { compareNodeNames, isClient, zoneOfNode } from '../sequence/places.ts';
import { BY_RANK, COUNTER, PACKET, TRACE, TRACK } from './perfetto-schema.ts';
import type { ProtobufWriter } from './protobuf.ts';

interface Track {
  readonly uuid: number;
  readonly node: string;
  readonly name: string;
  /** What its figures count; null for a track of events. */
  readonly unit: string | null;
}

/** The tracks of a trace, as they come to be needed. */
export class Tracks {
  readonly #tracks = new Map<string, Track>();

  /** The track of a machine's events. What overlaps there needs several, and those are drawn as one. */
  ofEvents(node: string, lane: number): number {
    return this.#of(`${node} ${lane}`, { node, name: node, unit: null });
  }

  ofFigures(node: string, figure: string, unit: string): number {
    return this.#of(`${node} ${figure}`, { node, name: `${node}: ${figure}`, unit });
  }

  #of(key: string, track: Omit<Track, 'uuid'>): number {
    const entry = this.#tracks.get(key) ?? { uuid: this.#tracks.size + 1, ...track };
    this.#tracks.set(key, entry);
    return entry.uuid;
  }

  /** Describes all of them, by groups; `about` says which run they show. */
  write(out: ProtobufWriter, about: string): void {
    const tracks = [...this.#tracks.values()].toSorted((a, b) => compareNodeNames(a.node, b.node));
    const groups = [...new Set(tracks.map(({ node }) => groupOf(node)))];
    const uuidOf = (group: string): number => this.#tracks.size + 1 + groups.indexOf(group);
    for (const group of groups)
      described(out, () => {
        out.uint(TRACK.uuid, uuidOf(group));
        out.text(TRACK.name, group);
        out.text(TRACK.description, about);
        out.uint(TRACK.childOrdering, BY_RANK);
      });
    for (const [rank, { uuid, node, name, unit }] of tracks.entries())
      described(out, () => {
        out.uint(TRACK.uuid, uuid);
        out.text(TRACK.name, name);
        out.uint(TRACK.parent, uuidOf(groupOf(node)));
        out.uint(TRACK.rank, rank);
        if (unit !== null) out.message(TRACK.counter, () => out.text(COUNTER.unitName, unit));
      });
  }
}

const described = (out: ProtobufWriter, write: () => void): void =>
  out.message(TRACE.packet, () => out.message(PACKET.trackDescriptor, write));

function groupOf(node: string): string {
  const zone = zoneOfNode(node);
  if (zone !== null) return `Availability Zone ${zone}`;
  return isClient(node) ? 'Clients' : 'Services';
}
