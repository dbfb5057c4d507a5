import type { ActorId } from '../effect.ts';
import { hashText, mixHash } from './keyed-random.ts';

/**
 * Identifies a sender, a receiver and a message type or timer name. Each link has its own stream of
 * random values.
 */
export interface ActorLink {
  readonly index: number;
  readonly key: number;
  /** The result of `SystemModel.isLocal` for the two actors, cached on first use. */
  isLocal: boolean | null;
  /** The receiver, cached on first use to avoid a lookup by ID for every event. */
  to: ActorEntry | null;
  /**
   * The type of the last message delivered over this link. `hash` caches the combined hash of that
   * type and the receiver.
   */
  type: string;
  hash: number;
}

/** The links from one actor to another, by message type or timer name. */
interface Channel {
  readonly links: Map<string, ActorLink>;
  /** The link that was used last, which is usually the next one too. */
  last: ActorLink | null;
  lastKind: string;
}

const newChannel = (): Channel => ({ links: new Map(), last: null, lastKind: '' });

/** An actor's index, the hash of its ID, and its outgoing links. */
export interface ActorEntry {
  readonly index: number;
  readonly hash: number;
  /** Outgoing links, keyed by receiver. */
  readonly channels: Map<ActorId, Channel>;
  /** The links from the actor to itself, which its timers use. */
  readonly selfChannel: Channel;
}

/**
 * Removes a serial number from a timer name, so `apply #7` becomes `apply`. Such timers share one
 * random stream, in the order in which they are armed. A stream per name would make memory grow
 * with the length of the run.
 */
function stripSerialSuffix(kind: string): string {
  const at = kind.indexOf(' #');
  return at < 0 ? kind : kind.slice(0, at);
}

/**
 * Assigns small integer indexes to actors and links. Keyframes need not include the directory,
 * because it only grows and is independent of simulated time. The indexes never affect simulation
 * results.
 */
export class ActorDirectory {
  readonly #seed: number;
  readonly #entries = new Map<ActorId, ActorEntry>();
  readonly #names: ActorId[] = [];
  readonly #hashes = new Map<string, number>();
  #linkCount = 0;

  constructor(seed: number) {
    this.#seed = seed;
  }

  entry(id: ActorId): ActorEntry {
    let entry = this.#entries.get(id);
    if (entry === undefined) {
      const selfChannel = newChannel();
      entry = {
        index: this.#names.length,
        hash: hashText(id),
        channels: new Map([[id, selfChannel]]),
        selfChannel,
      };
      this.#entries.set(id, entry);
      this.#names.push(id);
    }
    return entry;
  }

  /** Returns an actor's index, or undefined if the actor is not registered. */
  indexOf(id: ActorId): number | undefined {
    return this.#entries.get(id)?.index;
  }

  /** The IDs of all registered actors, in order of registration. */
  get names(): readonly ActorId[] {
    return this.#names;
  }

  link(from: ActorEntry, to: ActorId, kind: string): ActorLink {
    let channel = from.channels.get(to);
    if (channel === undefined) {
      channel = newChannel();
      from.channels.set(to, channel);
    }
    return this.#linkIn(channel, from, to, kind);
  }

  timerLink(self: ActorEntry, id: ActorId, timer: string): ActorLink {
    return this.#linkIn(self.selfChannel, self, id, timer);
  }

  #linkIn(channel: Channel, from: ActorEntry, to: ActorId, kind: string): ActorLink {
    const { links, last } = channel;
    if (last !== null && channel.lastKind === kind) return last;
    channel.lastKind = kind;
    channel.last =
      links.get(kind) ?? this.#getOrCreateLink(links, from, to, stripSerialSuffix(kind));
    return channel.last;
  }

  /** Returns the entry of a link's receiver, registering the actor if necessary. */
  receiver(link: ActorLink, id: ActorId): ActorEntry {
    link.to ??= this.entry(id);
    return link.to;
  }

  /** Returns the combined hash of a message type and its receiver, cached on the link. */
  arrivalHash(link: ActorLink, type: string, to: ActorEntry): number {
    if (link.type !== type) {
      link.type = type;
      link.hash = mixHash(this.hash(type), to.hash);
    }
    return link.hash;
  }

  #getOrCreateLink(
    kinds: Map<string, ActorLink>,
    from: ActorEntry,
    to: ActorId,
    family: string,
  ): ActorLink {
    let link = kinds.get(family);
    if (link === undefined) {
      const pair = mixHash(mixHash(this.#seed, from.hash), hashText(to));
      link = {
        index: this.#linkCount++,
        key: mixHash(pair, hashText(family)),
        isLocal: null,
        to: null,
        type: '',
        hash: 0,
      };
      kinds.set(family, link);
    }
    return link;
  }

  /** Returns the cached hash of a message or note type. */
  hash(kind: string): number {
    let hash = this.#hashes.get(kind);
    if (hash === undefined) {
      hash = hashText(kind);
      this.#hashes.set(kind, hash);
    }
    return hash;
  }
}
