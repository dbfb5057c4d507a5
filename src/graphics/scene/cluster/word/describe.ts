/** Describes the marks of the reader's word, for screen readers and for the pointer. */
import type { WordHolder, WordModel } from '../../../../analysis/cluster/value-model.ts';
import { describeFate } from '../../../../analysis/wording/fate.ts';
import { formatList, plural } from '../../../../text/format.ts';
import { quoteWord } from '../../../../text/word.ts';

/** Completes a sentence whose subject is the node. */
export function describeHolder({ text, fate, isKept }: WordModel, { isDown }: WordHolder): string {
  const state = isKept ? '' : ` (${describeFate(fate).label})`;
  return `holds your word ${quoteWord(text)}${state}${isDown ? ' out of reach' : ''}`;
}

export const explainHolder = (word: WordModel, holder: WordHolder): string =>
  `${holder.node} ${describeHolder(word, holder)}, in its log or in a page. The word is in ${word.rowName}, which the workload leaves alone.`;

export function describeWord({ text, rowName, fate, isOverwritten, holders }: WordModel): string {
  const subject = `Your word ${quoteWord(text)}`;
  if (isOverwritten) return `${subject} is gone, because ${rowName} was changed or deleted.`;
  const nodes = (list: readonly WordHolder[]) => formatList(list.map(({ node }) => node));
  const down = holders.filter(({ isDown }) => isDown);
  return [
    `${subject}, in ${rowName}, ${describeFate(fate).predicate}.`,
    holders.length > 0 && `${nodes(holders)} ${plural(holders.length, 'holds', 'hold')} it.`,
    down.length > 0 && `${nodes(down)} ${plural(down.length, 'is', 'are')} out of reach.`,
  ]
    .filter(Boolean)
    .join(' ');
}
