/** What all captions of the two clusters have in common. */

import type { Micros } from '../../../sim/engine/time.ts';
import { formatMillis, formatSpan } from '../../../text/time.ts';
import { quoteWord } from '../../../text/word.ts';
import type { Note, Wordings } from '../../cluster/model.ts';
import type { RowValue } from '../../requests/row/row-value.ts';
import { type BothClaim, type BothClause, clause } from './claim.ts';
import type { MysqlModel } from './model.ts';
import type { RaceMoment } from './race-results.ts';

export interface BothCaption {
  readonly id: string;
  readonly headline: string;
  readonly detail: string;
  /** Build it from the same values as the words. */
  readonly claim: BothClaim;
  /** False if the answer to the user's latest action matters more. */
  readonly isNews: boolean;
}

const toClause = (each: BothClause | string) => (typeof each === 'string' ? clause(each) : each);

/** A sentence that is only a string claims nothing about the run. */
export function caption(
  id: string,
  headline: BothClause | string,
  detail: BothClause | string,
  isNews = true,
): BothCaption {
  const [first, second] = [toClause(headline), toClause(detail)];
  const claim = { ...first.claim, ...second.claim };
  return { isNews, id: `compare.${id}`, headline: first.text, detail: second.text, claim };
}

/** Returns a caption's detail with the whole caption's claim, in order to join other sentences to it. */
export const detailOf = ({ detail, claim }: BothCaption): BothClause => clause(detail, claim);

export const withDetail = (usual: BothCaption, { text, claim }: BothClause): BothCaption => ({
  ...usual,
  detail: text,
  claim,
});

export const formatWait = (us: Micros): string =>
  us < 100_000 ? formatMillis(us, 1) : formatSpan(us);

/** Names a raced write by the value that it gives its row. */
export const nameWrite = (word: RowValue): string =>
  word === null ? 'the DELETE' : quoteWord(word);

/** The first headline of every race. */
export const describeSent = ({ word, chosenRow }: RaceMoment): BothClause =>
  clause(`Both databases get ${nameWrite(word)}${chosenRow ? ` for ${chosenRow}` : ''}.`, { word });

export const disksInUse = ({ zones }: MysqlModel) =>
  zones.flatMap(({ disks, isStale }) => (isStale ? [] : disks));

export const warn = (...wordings: Wordings): Note => ({ wordings, tone: 'warn' });

export const plain = (...wordings: Wordings): Note => ({ wordings, tone: 'plain' });
