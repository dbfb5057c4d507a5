import { slowestReplica } from '../../../../app/selectors/cluster-text.ts';
import { formatShortDuration } from '../../../../graphics/scene/drawing/quantity-text.ts';
import type { ClusterView } from '../../../../sim/aurora/view/view.ts';
import { findRecoveringInstance } from '../../../../status/components/nodes.ts';
import { formatNumber } from '../../../../text/format.ts';
import { formatLsn } from '../../../kit/format.ts';
import type { InspectorFact } from './fact.ts';

/** A client wait above this threshold is longer than any healthy write takes. */
const LONG_WAIT_US = 100_000;
const GROUP_GB = 10;

/**
 * Returns the longest client wait if it exceeds `LONG_WAIT_US`, and otherwise the maximum replica
 * lag.
 */
function waitOrLagFact(view: ClusterView): InspectorFact {
  const waits = view.clients.map(({ waitingSinceUs }) =>
    waitingSinceUs === null ? 0 : view.timeUs - waitingSinceUs,
  );
  const longest = Math.max(0, ...waits);
  if (longest > LONG_WAIT_US)
    return { label: 'Max client wait', value: formatShortDuration(longest) };
  const slowest = slowestReplica(view);
  return {
    label: 'Max replica lag',
    term: 'replica lag',
    value: slowest ? formatShortDuration(slowest.lagUs) : '–',
  };
}

/**
 * Formats one of the volume's LSNs. During crash recovery, formats the recovered VDL instead, or
 * returns a dash until the segments' replies have determined that VDL.
 */
function formatVolumeLsn(
  view: ClusterView,
  lsn: (volume: ClusterView['volume']) => number,
): string {
  const recovery = findRecoveringInstance(view)?.recovery;
  return formatLsn(recovery ? (recovery.vdl ?? 0) : lsn(view.volume));
}

export const durableLsnFact = (view: ClusterView): InspectorFact => ({
  label: 'Durable LSN (VDL)',
  term: 'VDL',
  value: formatVolumeLsn(view, ({ vdl }) => vdl),
});

/**
 * The higher of the last allocated LSN and the VDL. The VDL can be the higher one because crash
 * recovery skips a range of LSNs.
 */
export const latestLsnFact = (view: ClusterView): InspectorFact => ({
  label: 'Latest LSN',
  term: 'LSN',
  value: formatVolumeLsn(view, ({ allocated, vdl }) => Math.max(allocated, vdl)),
});

export const truncationFact = (range: ClusterView['volume']['ranges'][number]): InspectorFact => ({
  label: `LSNs truncated in epoch ${range.epoch}`,
  term: 'truncated',
  value: `(${range.above}, ${range.upTo}]`,
});

/** Returns the six facts that summarize the volume. */
export function volumeSummaryFacts(view: ClusterView): readonly InspectorFact[] {
  const { counters, groups } = view;
  const total = (count: 'healthy' | 'copies'): string =>
    formatNumber(groups.reduce((sum, group) => sum + group[count], 0));
  return [
    { label: 'Commits', value: formatNumber(counters.commits) },
    durableLsnFact(view),
    latestLsnFact(view),
    { label: 'Segments up', term: 'segment', value: `${total('healthy')} of ${total('copies')}` },
    waitOrLagFact(view),
    { label: 'Size', value: `${formatNumber(GROUP_GB * groups.length)} GB` },
  ];
}

/** Returns the advanced facts about the volume, shown under "More". */
export const volumeDetailFacts = ({ volume, counters }: ClusterView): readonly InspectorFact[] => [
  { label: 'Last allocated LSN', term: 'LSN', value: formatLsn(volume.allocated) },
  { label: 'Volume complete LSN (VCL)', term: 'VCL', value: formatLsn(volume.vcl) },
  { label: 'Volume durable LSN (VDL)', term: 'VDL', value: formatLsn(volume.vdl) },
  { label: 'Volume epoch', term: 'epoch', value: formatNumber(volume.epoch) },
  { label: 'Geometry epoch', term: 'geometry epoch', value: formatNumber(volume.geometryEpoch) },
  { label: 'Messages in flight', value: formatNumber(counters.messages) },
  { label: 'Messages that will be lost', value: formatNumber(counters.lost) },
];
