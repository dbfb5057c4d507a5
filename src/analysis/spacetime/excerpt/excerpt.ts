/**
 * An excerpt holds the few messages that explain one entry of the account, out of the thousands in
 * its span. It is simulated on a copy of the run, so it does not depend on the event cache.
 * `scope.ts` reads the entry, `subject.ts` chooses a group and a write, or a read from
 * `replica-read.ts`. `message-picker.ts` keeps their messages, `copy-tally.ts` counts what each copy
 * missed and fetched, and `notes.ts` words the result.
 */

import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import type { TimeRange } from '../../events/period.ts';
import type { CommitTiming } from '../../writes/commit-timing.ts';
import type { SpacetimeClaim } from '../claim.ts';
import type { MessageRecord } from '../messages/message-history.ts';

/** A few words about a moment or a period on one actor's lane. */
export interface LaneNote {
  readonly kind: 'stop' | 'request' | 'outcome' | 'missed' | 'fetched' | 'state';
  readonly actor: ActorId;
  readonly atUs: Micros;
  readonly untilUs?: Micros;
  /** Alternatives, the longest first. */
  readonly texts: readonly string[];
  readonly tone: 'plain' | 'good' | 'bad';
  readonly claim?: SpacetimeClaim;
}

/** A storage node with a lane. The ID is that of its copy, or its own if it has none in the group. */
export interface ShownCopy {
  readonly id: string;
  readonly host: string;
  readonly az: string;
  readonly slot: string;
}

export interface Excerpt extends TimeRange {
  readonly title: string;
  /** Names the entry, and says what became of its write. */
  readonly headline: string;
  readonly detail: string;
  /** Adds to the caption what only the picture's labels say. */
  readonly description: string;
  /** What the headline, the detail and `wordTexts` claim. */
  readonly claim: SpacetimeClaim;
  readonly group: GroupId;
  readonly copies: readonly ShownCopy[];
  /** The instances that it is about, the main one first. Among many, only these get lanes. */
  readonly instances: readonly string[];
  readonly history: MessageRecord;
  /** The way of the write's last record in the group. Null if it logged none there. */
  readonly commit: CommitTiming | null;
  /** The most important come first. */
  readonly notes: readonly LaneNote[];
  /** Says what has become of the reader's latest word, in alternatives. Empty without a word. */
  readonly wordTexts: readonly string[];
}
