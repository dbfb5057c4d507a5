/** Says which instances answer the workload's reads. */

import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { currentWriter } from '../../../status/components/nodes.ts';
import type { Claim } from '../../../text/caption.ts';
import { plural, spellCount } from '../../../text/format.ts';
import { nameAll } from '../library/repair.ts';
import { type Diagnosed, joinSentences, sentence } from './caption-parts.ts';

export const nameStorage = ({ groups: [group, ...others] }: ClusterView): string =>
  group && others.length === 0 ? spellCount(group.copies, 'node') : 'storage nodes';

/** Returns null if the workload has no reads, or nothing is sure to answer them. */
export function describeReaders({ view, diagnosis }: Diagnosed, reads = 'the reads') {
  const readers = diagnosis.workloadReaders;
  if (readers.length === 0) return null;
  const isWriter = readers[0] === currentWriter(view)?.id;
  const name = isWriter ? 'the writer' : nameAll(readers, 'replica');
  const text = sentence(`${name} ${plural(readers.length, 'answers', 'answer')} ${reads}`);
  return { readers, isWriter, name, text };
}

/** Adds the instances that answer the reads to a detail. A caveat stays at its end. */
export function withReaders<
  Words extends {
    readonly detail: string;
    readonly claim: Claim;
    readonly caveat?: string | undefined;
  },
>(cluster: Diagnosed, words: Words): Words {
  const found = describeReaders(cluster);
  if (!found) return words;
  const claim = { ...words.claim, readers: found.readers };
  const { detail, caveat = '' } = words;
  return {
    ...words,
    detail: joinSentences(detail.replace(caveat, '').trim(), found.text, caveat),
    claim,
  };
}
