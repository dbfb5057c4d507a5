import { writtenValueOf } from '../../../analysis/requests/row/written-value.ts';
import type { WriteLifecycle } from '../../../analysis/requests/write/write-lifecycle.ts';
import { ROW_UNCHANGED } from '../library/outcome.ts';
import { nameWord } from '../library/write.ts';

/** Says what it means that the write is gone. */
export const describeUnchanged = ({ statement }: WriteLifecycle): string =>
  statement.kind === 'update' ? ROW_UNCHANGED : 'the data stays as it was';

/** Returns the write's new value in quotes, or "the change" if it has none. */
export const nameChange = (write: WriteLifecycle): string => nameWord(writtenValueOf(write));
