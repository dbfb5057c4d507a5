import type { WriteHop } from '../../../../analysis/history/commits/mysql-commits.ts';
import type { BlockKind } from '../../../../sim/mysql/blocks.ts';
import type { Micros } from '../../drawing/view-types.ts';

/** The round trip from the writer to one segment and back. */
interface RoundTrip {
  readonly host: string;
  readonly ackUs: Micros;
}

/** One hop in MySQL's sequential commit path. */
export interface MysqlCommitHop extends WriteHop {
  /** The log that the hop writes: the redo log or the binlog. */
  readonly block: BlockKind;
}

/**
 * The timings of the same write on Aurora and on mirrored MySQL. Each system's times are relative
 * to when its commit began waiting for storage.
 */
export interface CommitRace {
  /** The delay from the act until Aurora's commit is queued, which is time zero of the race. */
  readonly startDelayUs: Micros;
  readonly aurora: { readonly trips: readonly RoundTrip[]; readonly waitedUs: Micros };
  readonly mysql: { readonly steps: readonly MysqlCommitHop[]; readonly waitedUs: Micros };
}

export interface RaceData {
  /** Null until the user writes a row. */
  readonly race: CommitRace | null;
  /** The simulated time that corresponds to zero on the axis. */
  readonly startUs: Micros;
  /** The segments of the protection group that the write goes to. */
  readonly segments: readonly { readonly slot: string; readonly host: string }[];
}
