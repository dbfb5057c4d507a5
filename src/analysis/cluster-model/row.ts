import { rowChangeOf } from '../history/row/row-change.ts';
import type { RowAddress } from '../history/row/row-value.ts';
import type { ClusterOptions, ClusterSource } from './options.ts';

/** Returns the row whose values the picture shows. */
export const followedRow = (
  { write }: ClusterSource,
  { hide }: ClusterOptions,
): RowAddress | null => (write && !hide?.includes('values') ? rowChangeOf(write) : null);
