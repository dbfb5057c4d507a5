import type { Lsn, PageNo, TxnId } from '../../database/ids.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { NoteOf, NoteType } from '../notes/notes.ts';
import type { GroupId, LsnRange } from '../volume/record.ts';
import type { HostId, SegmentId } from '../volume/topology.ts';
import type { KeyEventKind, NarrationLevel } from './key-events.ts';
import type { PublishedRule } from './rules.ts';

/**
 * The icons that a narration line can have. The set is small so that each icon keeps one consistent
 * meaning.
 */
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

/**
 * The entities that a narration line refers to, used for filters and links. A list is empty if the
 * line refers to no entity of that kind.
 */
export interface NarrationRefs {
  readonly hosts: readonly HostId[];
  readonly segments: readonly SegmentId[];
  readonly groups: readonly GroupId[];
  /**
   * Inclusive LSN ranges. If `groups` is not empty, the ranges cover only the records of those
   * groups.
   */
  readonly lsns: readonly LsnRange[];
  readonly txns: readonly TxnId[];
  readonly pages: readonly PageNo[];
  readonly instances: readonly ActorId[];
  /** The sender and the receiver of the line's event. */
  readonly actors?: readonly ActorId[];
}

/**
 * One line of narration: what happened, why, the general rule behind it, and the source of that
 * rule.
 */
export interface NarrationLine {
  readonly beat: KeyEventKind | null;
  readonly level: NarrationLevel;
  /**
   * True for a repetitive, low-importance line, such as an ack that does not complete the write
   * quorum.
   */
  readonly minor: boolean;
  readonly glyph: NarrationGlyph;
  /** What happened, in at most 90 characters, starting with the actor. */
  readonly sentence: string;
  /** The explanation for this specific event, using its actual values. */
  readonly why: string;
  /** The general rule that the event illustrates. */
  readonly rule: string;
  /** Where the rule is published, as listed in docs/sources.md. */
  readonly source: string;
  readonly refs: NarrationRefs;
}

/** The cluster state that narration needs in addition to the event itself. */
export interface NarrationLookups {
  readonly hostOf: (segment: SegmentId) => HostId;
  readonly groupOf: (page: PageNo) => GroupId;
  /** The instance that was the writer when the event began. */
  readonly writer: ActorId;
}

/**
 * A narrator's output for one note. The remaining fields of `NarrationLine` are derived from the
 * note's type.
 */
export interface NoteDescription {
  readonly glyph: NarrationGlyph;
  readonly sentence: string;
  readonly why: string;
  readonly rule: PublishedRule;
  /** Defaults to the entities that the note's own fields name (see `refsOfNote`). */
  readonly refs?: Partial<NarrationRefs>;
  readonly minor?: boolean;
}

/**
 * The context passed to a narrator: the lookups, the actor that emitted the note, and all notes of
 * the same event.
 */
export interface NarrationContext extends NarrationLookups {
  /** The actor that handled the event and emitted its notes. */
  readonly reporter: ActorId;
  /** Returns an actor's display name. */
  readonly nameOf: (actor: ActorId) => string;
  readonly notes: readonly { readonly type: string }[];
}

type NoteMap = { readonly [T in NoteType]: NoteOf<T> };
/** A narrator function for each of the note types `T`. A missing one is a compile error. */
export type NoteNarrators<T extends NoteType> = {
  readonly [K in T]: (note: NoteMap[K], context: NarrationContext) => NoteDescription;
};
export type { NoteMap };

export const singleLsnRange = (lsn: Lsn): LsnRange => ({ first: lsn, last: lsn });
