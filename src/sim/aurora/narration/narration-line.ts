import type { Lsn, PageNo, TxnId } from '../../database/ids.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { NoteOf, NoteType } from '../notes/notes.ts';
import type { GroupId, LsnRange } from '../volume/record.ts';
import type { HostId, SegmentId } from '../volume/topology.ts';
import type { KeyEventKind, NarrationLevel } from './key-events.ts';
import type { PublishedRule } from './rules.ts';

/** The pictures an account can carry: one small set, so that shape and word always agree. */
export type NarrationGlyph =
  | 'sql'
  | 'redo'
  | 'undo'
  | 'store'
  | 'ack'
  | 'durable'
  | 'commit'
  | 'wait'
  | 'stream'
  | 'page-request'
  | 'page'
  | 'gossip'
  | 'collect'
  | 'node'
  | 'fail'
  | 'heal'
  | 'setting';

/** What an account is about, for filters and links. A missing list is an empty one. */
export interface NarrationRefs {
  readonly hosts: readonly HostId[];
  readonly segments: readonly SegmentId[];
  readonly groups: readonly GroupId[];
  /** Runs of LSNs, both ends included. Only records of `groups` are meant, when there are any. */
  readonly lsns: readonly LsnRange[];
  readonly txns: readonly TxnId[];
  readonly pages: readonly PageNo[];
  readonly instances: readonly ActorId[];
}

/** One line of the story: what happened, why, by which rule, and who says so. */
export interface NarrationLine {
  readonly beat: KeyEventKind | null;
  readonly level: NarrationLevel;
  /** Of a kind that comes several times for one step forward: acknowledgements short of the quorum. */
  readonly minor: boolean;
  readonly glyph: NarrationGlyph;
  /** At most 90 characters, the actor first. */
  readonly sentence: string;
  /** Why it happened here, with this event's own numbers. */
  readonly why: string;
  /** The general rule it follows. */
  readonly rule: string;
  /** Where the rule is published, as listed in docs/sources.md. */
  readonly source: string;
  readonly refs: NarrationRefs;
}

/** What a sentence needs to know beyond its own event. */
export interface NarrationLookups {
  readonly hostOf: (segment: SegmentId) => HostId;
  readonly groupOf: (page: PageNo) => GroupId;
  /** Who the writer was as the event began. */
  readonly writer: ActorId;
}

/** What a teller says of one note; the rest of `NarrationLine` follows from the note's type. */
export interface NoteDescription {
  readonly glyph: NarrationGlyph;
  readonly sentence: string;
  readonly why: string;
  readonly rule: PublishedRule;
  readonly refs: Partial<NarrationRefs>;
  readonly minor?: boolean;
}

/** The other notes of the same event, where it happened, and the lookups. */
export interface NarrationContext extends NarrationLookups {
  /** Who reports: the actor that the event came to. */
  readonly reporter: ActorId;
  /** An actor by its name on screen. */
  readonly nameOf: (actor: ActorId) => string;
  readonly notes: readonly { readonly type: string }[];
}

type NoteMap = { readonly [T in NoteType]: NoteOf<T> };
/** One teller for each of the given types of note: a missing one is a compile error. */
export type NoteNarrators<T extends NoteType> = {
  readonly [K in T]: (note: NoteMap[K], context: NarrationContext) => NoteDescription;
};
export type { NoteMap };

/** One LSN as a run of one. */
export const singleLsnRange = (lsn: Lsn): LsnRange => ({ first: lsn, last: lsn });
