import { slowestReplica } from '../../../../app/selectors/cluster-text.ts';
import { formatShortDuration } from '../../../../graphics/scene/drawing/quantity-text.ts';
import type { ClusterView } from '../../../../sim/aurora/view/view.ts';
import { findRecoveringInstance } from '../../../../status/components/nodes.ts';
import { formatNumber } from '../../../../text/format.ts';
import { formatLsn } from '../../kit/format.ts';
import type { InspectorFact } from './fact.ts';

/** Longer than any write takes that goes well. */
const LONG_WAIT_US = 100_000;
const GROUP_GB = 10;

/** How long clients wait, once that is long; else how far behind the slowest replica reads. */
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

/** Whoever opens the volume has to ask the copies first: until then nobody knows. */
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

/** A recovery leaves numbers out up to where the log is safe. */
export const latestLsnFact = (view: ClusterView): InspectorFact => ({
  label: 'Latest LSN',
  term: 'LSN',
  value: formatVolumeLsn(view, ({ allocated, vdl }) => Math.max(allocated, vdl)),
});

/** The whole volume in six lines. */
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

/** What experts look up beside them. */
export const volumeDetailFacts = ({ volume, counters }: ClusterView): readonly InspectorFact[] => [
  { label: 'Last allocated LSN', term: 'LSN', value: formatLsn(volume.allocated) },
  { label: 'Volume complete LSN (VCL)', term: 'VCL', value: formatLsn(volume.vcl) },
  { label: 'Volume durable LSN (VDL)', term: 'VDL', value: formatLsn(volume.vdl) },
  { label: 'Volume epoch', term: 'epoch', value: formatNumber(volume.epoch) },
  { label: 'Geometry epoch', term: 'geometry epoch', value: formatNumber(volume.geometryEpoch) },
  { label: 'Messages in flight', value: formatNumber(counters.messages) },
  { label: 'Messages that will be lost', value: formatNumber(counters.lost) },
];
