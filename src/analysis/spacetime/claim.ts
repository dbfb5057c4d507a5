/**
 * What Space-time's captions and labels claim, as data. `tests/consistency/spacetime` compares it with
 * the run. Build each claim from the same values as its words.
 */

import type { PageNo } from '../../sim/database/ids.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { TimeRange } from '../events/period.ts';
import type { WriteFate } from '../writes/write-fate.ts';

export interface SpacetimeClaim {
  /** The reader's latest word, and the disks that have its record. */
  readonly word?: { readonly value: string; readonly fate: WriteFate; readonly disks?: number };
  /** The write whose messages are drawn, and how long its client has waited. */
  readonly write?: { readonly fate: WriteFate; readonly waitedUs?: Micros };
  /** The acks that made the write's quorum, or those so far, and what became of the other copies. */
  readonly quorum?: {
    readonly acks: number;
    readonly isReached: boolean;
    readonly isDurable: boolean;
    readonly gappedAcks?: number;
    readonly missedCopies?: number;
    readonly laterAcks?: number;
  };
  /** The workload's read. `pages` are those that the last instance fetched for it. */
  readonly read?: {
    readonly failedAt: string | undefined;
    readonly answer: { readonly by: string; readonly waitedUs: Micros } | undefined;
    readonly pages: readonly PageNo[];
  };
  /** What a copy missed or fetched, and a value that is among it. */
  readonly records?: { readonly count: number | 'pages'; readonly value: string | undefined };
  /** No write commits in this time. */
  readonly stop?: TimeRange;
}

export interface Claimed {
  readonly text: string;
  readonly claim: SpacetimeClaim;
}
