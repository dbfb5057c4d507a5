import type { ActorId } from '../effect.ts';
import { hashText, mixHash } from './keyed-random.ts';

/** A directed pair of actors and a kind of message: the identity that chance is keyed by. */
export interface ActorLink {
  readonly index: number;
  readonly key: number;
  /** Its receiver, from the first arrival on: no event has to find it by name. */
  to: ActorEntry | null;
  /** The type of the message that arrived last, and its hash with the receiver's. */
  type: string;
  hash: number;
}

/** An actor's number, its name's hash, and the links that start at it. */
export interface ActorEntry {
  readonly index: number;
  readonly hash: number;
  /** By receiver, then by kind. */
  readonly links: Map<ActorId, Map<string, ActorLink>>;
  /** Those that lead back to it, as its timers' do. */
  readonly selfLinks: Map<string, ActorLink>;
}

/**
 * What a timer's chance is keyed by. A name may end in a number that never comes again, `apply #7`: all of
 * those draw from one sequence, in the order they are armed, or a run would need more memory the longer it
 * lasts.
 */
function stripSerialSuffix(kind: string): string {
  const at = kind.indexOf(' #');
  return at < 0 ? kind : kind.slice(0, at);
}

/**
 * Small numbers for actors and links. Only ever grows and holds nothing that depends on time, so it
 * needs no place in keyframes; which number a thing gets never reaches a result.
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
      const selfLinks = new Map<string, ActorLink>();
      entry = {
        index: this.#names.length,
        hash: hashText(id),
        links: new Map([[id, selfLinks]]),
        selfLinks,
      };
      this.#entries.set(id, entry);
      this.#names.push(id);
    }
    return entry;
  }

  /** An actor's number; undefined when nobody has mentioned it yet. */
  indexOf(id: ActorId): number | undefined {
    return this.#entries.get(id)?.index;
  }

  /** Every actor ever heard of, in order of first mention. */
  get names(): readonly ActorId[] {
    return this.#names;
  }

  link(from: ActorEntry, to: ActorId, kind: string): ActorLink {
    let kinds = from.links.get(to);
    if (kinds === undefined) {
      kinds = new Map();
      from.links.set(to, kinds);
    }
    return kinds.get(kind) ?? this.#getOrCreateLink(kinds, from, to, stripSerialSuffix(kind));
  }

  timerLink(self: ActorEntry, id: ActorId, timer: string): ActorLink {
    return (
      self.selfLinks.get(timer) ??
      this.#getOrCreateLink(self.selfLinks, self, id, stripSerialSuffix(timer))
    );
  }

  /** Who is at the end of a link. */
  receiver(link: ActorLink, id: ActorId): ActorEntry {
    link.to ??= this.entry(id);
    return link.to;
  }

  /** The hash of what arrives over a link, and where. */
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
        to: null,
        type: '',
        hash: 0,
      };
      kinds.set(family, link);
    }
    return link;
  }

  /** The hash of a kind of message or note. */
  hash(kind: string): number {
    let hash = this.#hashes.get(kind);
    if (hash === undefined) {
      hash = hashText(kind);
      this.#hashes.set(kind, hash);
    }
    return hash;
  }
}
