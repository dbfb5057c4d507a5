import type { AuroraMessage } from '../../sim/aurora/aurora-event.ts';
import type { NoteOf, NoteType } from '../../sim/aurora/notes/notes.ts';
import type { Replica } from '../../sim/aurora/replica/replica.ts';
import type { Segment } from '../../sim/aurora/storage/segment.ts';
import type { Writer } from '../../sim/aurora/writer/writer.ts';
import type { Lsn, PageNo } from '../../sim/database/ids.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Envelope } from '../../sim/engine/sim-event.ts';
import type { Position } from '../../sim/engine/time.ts';
import type { IssuedRecord, LogTruncation, ObservedMembershipChange } from '../ledger/entries.ts';
import type { WriterIncarnation } from '../ledger/incarnation.ts';
import type { Ledger } from '../ledger/ledger.ts';
import type { ShadowSegmentDisk } from '../ledger/shadow-disk.ts';

/** The LSNs, pages, segments and instances involved in a violation. */
export interface Evidence {
  readonly lsns?: readonly Lsn[];
  readonly pages?: readonly PageNo[];
  readonly segments?: readonly ActorId[];
  readonly instances?: readonly ActorId[];
}

/** The result of a failed check: a one-sentence description and the evidence. */
export interface Breach {
  readonly says: string;
  readonly evidence: Evidence;
}

/** A violated invariant, with the position in the run at which the violation was first detected. */
export interface Violation extends Breach {
  /**
   * The invariant's ID, such as I1 to I46 (protocol), H1 to H9 (client history) or L1 to L10
   * (liveness).
   */
  readonly invariant: string;
  readonly title: string;
  /**
   * The position just after the event that violated the invariant. `count` is that event's number.
   */
  readonly at: Position;
  readonly count: number;
}

export interface Rule {
  readonly id: string;
  readonly title: string;
  /** A description of the property in plain English. */
  readonly says: string;
}

/** A property that must become true within a time limit after faults stop occurring. */
export interface LivenessProperty extends Rule {
  /** Returns a description of the work that is still unfinished, or null if the property holds. */
  readonly check: (ledger: Ledger) => Breach | null;
}

type CheckResult = Breach | null;

type MessageChecks = {
  readonly [T in AuroraMessage['type']]?: (
    flight: Envelope<Extract<AuroraMessage, { readonly type: T }>>,
    ledger: Ledger,
  ) => CheckResult;
};

/**
 * The callbacks that check an invariant. Each receives the ledger (the checker's own record of the
 * run) and returns a `Breach`, or null if the invariant holds.
 */
export interface InvariantChecks {
  /** Called when a writer issues a redo record, before the record is added to the ledger. */
  readonly issued?: (issue: IssuedRecord, ledger: Ledger) => CheckResult;
  readonly truncated?: (truncation: LogTruncation, ledger: Ledger) => CheckResult;
  /** Called when an instance opens the volume for writing in a new epoch. */
  readonly opened?: (writer: WriterIncarnation, ledger: Ledger) => CheckResult;
  readonly membership?: (change: ObservedMembershipChange, ledger: Ledger) => CheckResult;
  readonly notes?: { readonly [T in NoteType]?: (note: NoteOf<T>, ledger: Ledger) => CheckResult };
  /** Called for each delivered message that the receiver's statechart accepted, by message type. */
  readonly arrived?: MessageChecks;
  /** Called for each message that is sent, by message type. */
  readonly sent?: MessageChecks;
  /**
   * `segment`, `writer` and `replica` are called after each event that an actor of that kind
   * handles.
   */
  readonly segment?: (segment: Segment, disk: ShadowSegmentDisk, ledger: Ledger) => CheckResult;
  readonly writer?: (writer: Writer, incarnation: WriterIncarnation, ledger: Ledger) => CheckResult;
  readonly replica?: (replica: Replica, ledger: Ledger) => CheckResult;
  /** An expensive check that runs only periodically and at the end of a run. */
  readonly periodic?: (ledger: Ledger) => CheckResult;
}

/** A property of the protocol that must hold at every point of every run. */
export interface Invariant extends Rule {
  readonly checks: InvariantChecks;
}

export const createBreach = (says: string, evidence: Evidence = {}): Breach => ({ says, evidence });

export function findFirstBreach<T>(
  items: Iterable<T>,
  check: (item: T) => CheckResult,
): CheckResult {
  for (const item of items) {
    const found = check(item);
    if (found !== null) return found;
  }
  return null;
}
