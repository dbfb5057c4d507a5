import { rowChangeOf } from '../../analysis/history/row/row-change.ts';
import type { RowValue } from '../../analysis/history/row/row-value.ts';
import type { WriteLifecycle } from '../../analysis/history/write-lifecycle.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { findInstanceView } from '../../status/components/nodes.ts';
import { quoteWord } from '../../text/word.ts';

/** Returns the write's new value in quotes, or "the change" if it has none. */
export function nameChange(write: WriteLifecycle): string {
  const after = rowChangeOf(write)?.after;
  return after ? quoteWord(after) : 'the change';
}

export const describeRowValue = (value: RowValue): string =>
  value === null ? 'the row does not exist' : `the row says ${quoteWord(value)}`;

/** Returns the start of a sentence, such as "Read replica R1". */
export const nameInstance = (view: ClusterView, id: string): string =>
  `${findInstanceView(view, id)?.role === 'replica' ? 'Read replica' : 'Writer'} ${id}`;
