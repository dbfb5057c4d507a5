import type { ClusterOptions } from '../../../analysis/cluster/options.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';

/** Labels each storage node with the highest volume epoch that its segments have adopted. */
export function epochNotes({ groups }: ClusterView): NonNullable<ClusterOptions['notes']> {
  const segments = groups
    .flatMap((group) => group.segments)
    .toSorted((a, b) => a.epochs.volume - b.epochs.volume);
  return Object.fromEntries(
    segments.map(({ host, epochs }) => [
      host,
      { wordings: [`epoch ${epochs.volume}`], tone: 'plain' } as const,
    ]),
  );
}
