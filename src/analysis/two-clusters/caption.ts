/** What all captions of the two clusters have in common. */
import type { Micros } from '../../sim/engine/time.ts';
import { formatUsAsMs } from '../../text/format.ts';
import { formatSpan } from '../../text/span.ts';
import { quoteWord } from '../../text/word.ts';
import type { RowValue } from '../requests/row/row-value.ts';
import type { MysqlModel } from './model.ts';

export interface BothCaption {
  readonly id: string;
  readonly headline: string;
  readonly detail: string;
  /** False if the answer to the user's latest action matters more. */
  readonly isNews: boolean;
}

export const caption = (
  id: string,
  headline: string,
  detail: string,
  isNews = true,
): BothCaption => ({
  isNews,
  id: `compare.${id}`,
  headline,
  detail,
});

export const formatWait = (us: Micros): string =>
  us < 100_000 ? formatUsAsMs(us) : formatSpan(us);

/** Names a raced write by the value that it gives its row. */
export const nameWrite = (word: RowValue): string =>
  word === null ? 'the DELETE' : quoteWord(word);

export const disksInUse = ({ zones }: MysqlModel) =>
  zones.flatMap(({ disks, isStale }) => (isStale ? [] : disks));
