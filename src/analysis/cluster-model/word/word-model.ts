/** Where the reader's latest word is stored. */
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import type { WriteFate } from '../../writes/write-fate.ts';

export interface WordHolder {
  readonly node: string;
  readonly segment: string;
  /** True if the disk has the word, but cannot be reached. */
  readonly isDown: boolean;
}

export interface WordModel {
  readonly text: string;
  /** A name such as "order #1900", and its key alone. */
  readonly rowName: string;
  readonly rowId: string;
  readonly group: GroupId;
  readonly fate: WriteFate;
  /** True if a later statement has changed or deleted the row. */
  readonly isOverwritten: boolean;
  /** Empty once the word is discarded, rolled back, destroyed or overwritten. */
  readonly holders: readonly WordHolder[];
  /** True while steps follow the word's own row. The logs and the pages then show it, and no mark does. */
  readonly isFollowed: boolean;
}
