/** What Log's caption claims, as data. */
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import type { MergedReplies } from '../../status/components/durable-lsn.ts';
import type { Count } from '../../text/caption.ts';

export interface Difference {
  readonly state: 'lost' | 'missed' | 'fetched';
  /** The names of the rows. */
  readonly copies: readonly string[];
  /** How many of the shown records each of these copies has in that state. */
  readonly records: Count;
}

/** Facts that must all hold while the text is shown. `tests/consistency/log` checks them. */
export interface LogClaim {
  readonly absentGroup?: number | 'all';
  /** No copy lacks a record, other than one that is on its way. */
  readonly isNoneMissing?: boolean;
  readonly differences?: readonly Difference[];
  /** Null if no instance knows the VDL. */
  readonly vdl?: Lsn | null;
  readonly recovering?: string;
  /** The copies of each shown group that have every record up to the VDL. */
  readonly completeCopies?: Count;
  /** This record lacks a quorum, so the VCL stays at `vcl`. */
  readonly blocking?: NonNullable<ClusterView['volume']['blockingRecord']> & { readonly vcl: Lsn };
  readonly merged?: MergedReplies;
}

export interface LogCaption {
  readonly text: string;
  readonly claim: LogClaim;
}
