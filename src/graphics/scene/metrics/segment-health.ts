import type { AvailabilityChange } from '../../../analysis/health/availability-history.ts';
import type { LsnProgressSample } from '../../../analysis/metrics/lsn-history.ts';
import type { TimeRange } from '../../../analysis/metrics/time-range.ts';
import { spellCopies } from '../../../analysis/wording/causes.ts';
import type { Plot, TimeValuePoint } from './plot.ts';
import { samplesInRange } from './time-range.ts';

/** The number of segments in a write quorum and in a read quorum. */
export interface QuorumSizes {
  readonly write: number;
  readonly read: number;
}

/** The least healthy protection group, from `at` until the next sample. */
export type SegmentHealthSample = NonNullable<AvailabilityChange['worst']> &
  Pick<LsnProgressSample, 'at'>;

/** Plots the number of healthy copies in the protection group that has the fewest. */
export function segmentHealthPlot(
  samples: readonly SegmentHealthSample[],
  range: TimeRange,
  nowUs: number,
  { write, read }: QuorumSizes,
): Plot {
  const inRange = samplesInRange(samples, range);
  const current = inRange.findLast(({ at }) => at.timeUs <= nowUs) ?? inRange[0];
  const maxSegments = Math.max(6, ...inRange.map(({ copies }) => copies));
  const changes = inRange.map(
    ({ at, healthy }): TimeValuePoint => [Math.max(range.fromUs, at.timeUs), healthy],
  );
  const line = changes.concat(changes.slice(-1).map(([, healthy]) => [range.dataEndUs, healthy]));
  return {
    id: 'copies',
    name: 'Healthy copies',
    summary: current ? summarize(current) : 'No segment data in this time range',
    keyMetric: {
      label: 'Healthy copies',
      shortLabel: 'Copies',
      value: current ? `${current.healthy} of ${current.copies}` : '–',
    },
    legend:
      'The line follows the protection group with the fewest healthy copies. Dashed lines mark the write and read quorums.',
    isStepwise: true,
    panels: [
      {
        unit: '',
        domain: [0, maxSegments + 0.6],
        ticks: [0, 2, 4, 6].filter((tick) => tick <= maxSegments),
        guides: [
          { value: write, label: `write: ${write}` },
          { value: read, label: `read: ${read}` },
        ],
        marks: [
          {
            kind: 'area',
            series: 'short of copies',
            stepped: true,
            points: line.map(([timeUs, healthy]) => [timeUs, Math.min(healthy, write), write]),
          },
          { kind: 'line', series: 'copies', stepped: true, points: line },
        ],
      },
    ],
    points: inRange.map((sample) => ({
      timeUs: Math.max(range.fromUs, sample.at.timeUs),
      value: sample.healthy,
      at: sample.at,
      txn: null,
      describe: () =>
        `${summarize(sample)}. The write quorum is ${write} and the read quorum is ${read}`,
    })),
  };
}

/** Many groups can be as badly off, so the diagnosis names them, and says what becomes of writes. */
const summarize = ({ healthy, copies }: SegmentHealthSample): string =>
  healthy === copies
    ? 'Every group has all its copies'
    : `At worst, a group has ${spellCopies(healthy)} left`;
