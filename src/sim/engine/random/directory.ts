import type { ActorId } from '../effect.ts';
import { hashText, mix } from './chance.ts';

/** A directed pair of actors and a kind of message: the identity that chance is keyed by. */
export interface Link {
  readonly index: number;
  readonly key: number;
  /** Its receiver, from the first arrival on: no event has to find it by name. */
  to: Entry | null;
  /** The type of the message that arrived last, and its hash with the receiver's. */
  type: string;
  hash: number;
}

/** An actor's number, its name's hash, and the links that start at it. */
export interface Entry {
  readonly index: number;
  readonly hash: number;
  /** By receiver, then by kind. */
  readonly links: Map<ActorId, Map<string, Link>>;
  /** Those that lead back to it, as its timers' do. */
  readonly selfLinks: Map<string, Link>;
}

/**
 * What a timer's chance is keyed by. A name may end in a number that never comes again, `apply #7`: all of
 * those draw from one sequence, in the order they are armed, or a run would need more memory the longer it
 * lasts.
 */
function familyOf(kind: string): string {
  const at = kind.indexOf(' #');
  return at < 0 ? kind : kind.slice(0, at);
}

/**
 * Small numbers for actors and links. Only ever grows and holds nothing that depends on time, so it
 * needs no place in keyframes; which number a thing gets never reaches a result.
 */
export class Directory {
  readonly #seed: number;
  readonly #entries = new Map<ActorId, Entry>();
  readonly #names: ActorId[] = [];
  readonly #hashes = new Map<string, number>();
  #links = 0;

  constructor(seed: number) {
    this.#seed = seed;
  }

  entry(id: ActorId): Entry {
    let entry = this.#entries.get(id);
    if (entry === undefined) {
      const selfLinks = new Map<string, Link>();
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

  link(from: Entry, to: ActorId, kind: string): Link {
    let kinds = from.links.get(to);
    if (kinds === undefined) {
      kinds = new Map();
      from.links.set(to, kinds);
    }
    return kinds.get(kind) ?? this.#linkOf(kinds, from, to, familyOf(kind));
  }

  timerLink(self: Entry, id: ActorId, timer: string): Link {
    return self.selfLinks.get(timer) ?? this.#linkOf(self.selfLinks, self, id, familyOf(timer));
  }

  /** Who is at the end of a link. */
  receiver(link: Link, id: ActorId): Entry {
    link.to ??= this.entry(id);
    return link.to;
  }

  /** The hash of what arrives over a link, and where. */
  arrival(link: Link, type: string, to: Entry): number {
    if (link.type !== type) {
      link.type = type;
      link.hash = mix(this.hash(type), to.hash);
    }
    return link.hash;
  }

  #linkOf(kinds: Map<string, Link>, from: Entry, to: ActorId, family: string): Link {
    let link = kinds.get(family);
    if (link === undefined) {
      const pair = mix(mix(this.#seed, from.hash), hashText(to));
      link = {
        index: this.#links++,
        key: mix(pair, hashText(family)),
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
