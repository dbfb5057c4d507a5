import { formatCount } from '../../text/format.ts';

/** Counts records, to which older ones may add an unknown number. */
export function formatRecordCount(run: { readonly count: number; readonly hasMore: boolean }) {
  if (run.count === 0) return 'older records';
  return `${run.hasMore ? 'at least ' : ''}${formatCount(run.count, 'record')}`;
}
