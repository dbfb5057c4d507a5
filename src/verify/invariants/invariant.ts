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

/** What a violation can be shown by. */
export interface Evidence {
  readonly lsns?: readonly Lsn[];
  readonly pages?: readonly PageNo[];
  readonly segments?: readonly ActorId[];
  readonly instances?: readonly ActorId[];
}

/** How a statement was found not to hold: a sentence, and what shows it. */
export interface Breach {
  readonly says: string;
  readonly evidence: Evidence;
}

/** A statement of the protocol that did not hold, and where in the run that was first seen. */
export interface Violation extends Breach {
  /** I1 to I38, H1 to H8, L1 to L6. */
  readonly invariant: string;
  readonly title: string;
  /** The position after the event that broke it, and that event's number. */
  readonly at: Position;
  readonly count: number;
}

type CheckResult = Breach | null;

type MessageChecks = {
  readonly [T in AuroraMessage['type']]?: (
    flight: Envelope<Extract<AuroraMessage, { readonly type: T }>>,
    ledger: Ledger,
  ) => CheckResult;
};

/** What an invariant looks at; each function is handed the books as they are after the event. */
export interface InvariantChecks {
  /** Before a record enters the books. */
  readonly issued?: (issue: IssuedRecord, ledger: Ledger) => CheckResult;
  readonly truncated?: (truncation: LogTruncation, ledger: Ledger) => CheckResult;
  /** An instance has the volume open for writing, in an epoch of its own. */
  readonly opened?: (writer: WriterIncarnation, ledger: Ledger) => CheckResult;
  readonly membership?: (change: ObservedMembershipChange, ledger: Ledger) => CheckResult;
  readonly notes?: { readonly [T in NoteType]?: (note: NoteOf<T>, ledger: Ledger) => CheckResult };
  /** Messages that their receiver's chart accepted, by type. */
  readonly arrived?: MessageChecks;
  /** Messages on their way, by type. */
  readonly sent?: MessageChecks;
  /** After every event at one of them. */
  readonly segment?: (segment: Segment, disk: ShadowSegmentDisk, ledger: Ledger) => CheckResult;
  readonly writer?: (writer: Writer, incarnation: WriterIncarnation, ledger: Ledger) => CheckResult;
  readonly replica?: (replica: Replica, ledger: Ledger) => CheckResult;
  /** Costly ones: every few hundred events, and at the end. */
  readonly seldom?: (ledger: Ledger) => CheckResult;
}

/** A statement of the protocol that holds at every moment of every run. */
export interface Invariant {
  readonly id: string;
  readonly title: string;
  /** The statement in words. */
  readonly says: string;
  readonly checks: InvariantChecks;
}

/** What is wrong, and where it can be seen. */
export const createBreach = (says: string, evidence: Evidence = {}): Breach => ({ says, evidence });
