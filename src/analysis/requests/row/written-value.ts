import { excerptOf } from '../../../text/changed-part.ts';
import { rowChangeOf } from './row-change.ts';
import type { RowValue } from './row-value.ts';

/** Returns a write's new value for a sentence. Of a long one, that is the part that changed. */
export function writtenValueOf(write: Parameters<typeof rowChangeOf>[0]): RowValue {
  const change = rowChangeOf(write);
  return change && excerptOf(change.after, change);
}
