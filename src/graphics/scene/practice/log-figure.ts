import type { Lsn } from '../drawing/view-types.ts';

/** The logs of a practice problem. The optional parts and the markers belong to its solution. */
export interface LogFigure {
  /** Consecutive mini-transactions, or named transactions. Together they make up the LSN axis. */
  readonly spans: readonly { readonly name?: string; readonly first: Lsn; readonly last: Lsn }[];
  readonly bands: readonly LogBand[];
  readonly markers: readonly LogMarker[];
  readonly annulledAbove?: Lsn;
}

/** An Availability Zone or a protection group. */
export interface LogBand {
  readonly label: string;
  readonly shortLabel: string;
  readonly rows: readonly LogRow[];
}

export interface LogRow {
  readonly name: string;
  /** The records of the segment's protection group, or null if the segment did not reply. */
  readonly records: readonly { readonly lsn: Lsn; readonly isStored: boolean }[] | null;
  readonly scl?: Lsn;
  /** Says why this SCL decides the solution. */
  readonly note?: readonly [long: string, short: string];
}

export interface LogMarker {
  readonly lsn: Lsn;
  readonly text: string;
  readonly isWrong: boolean;
}
