import { formatShortDuration } from '../../../../graphics/scene/drawing/quantity-text.ts';
import type { ClusterView } from '../../../../sim/aurora/view/view.ts';
import { PanelNote } from '../frame/panel.tsx';

interface SegmentRepair {
  readonly id: string;
  readonly percent: number;
  readonly sourceLabel: string;
  readonly label: string;
}

function activeRepairs({ groups, timeUs }: ClusterView): readonly SegmentRepair[] {
  return groups.flatMap(({ id, places, segments }) =>
    places.flatMap(({ slot, replacement }) => {
      if (replacement === null || replacement.hydrated) return [];
      const { segment, host, percent, source, doneAtUs } = replacement;
      const peer = segments.find((each) => each.id === source)?.host;
      const remainingText =
        doneAtUs === null ? '' : `, ${formatShortDuration(Math.max(0, doneAtUs - timeUs))} left`;
      return [
        {
          id: segment,
          percent,
          sourceLabel: peer ? `source: ${peer}` : 'waiting for a source',
          label: `Copying PG ${id} segment ${slot} to ${host}: ${percent}%${remainingText}`,
        },
      ];
    }),
  );
}

/** Lists the segment repairs in progress, with the source and progress of each. */
export function RepairProgressList({ view }: { readonly view: ClusterView }) {
  const repairs = activeRepairs(view);
  if (repairs.length === 0) return null;
  return (
    <section aria-label="Repairs in progress">
      {repairs.map(({ id, percent, sourceLabel, label }) => (
        <PanelNote key={id}>
          <progress max={100} value={percent} aria-label={label} />
          {`${label} (${sourceLabel})`}
        </PanelNote>
      ))}
    </section>
  );
}
