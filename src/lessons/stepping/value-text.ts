import { rowChangeOf } from '../../analysis/history/row/row-change.ts';
import type { RowValue } from '../../analysis/history/row/row-value.ts';
import type { WriteLifecycle } from '../../analysis/history/write-lifecycle.ts';
import { nameWord } from '../step-library/write.ts';

export const wordOf = (write: WriteLifecycle): RowValue => rowChangeOf(write)?.after ?? null;

/** Returns the write's new value in quotes, or "the change" if it has none. */
export const nameChange = (write: WriteLifecycle): string => nameWord(wordOf(write));
