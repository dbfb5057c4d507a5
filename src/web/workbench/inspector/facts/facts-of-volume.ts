import { slowestReplica } from '../../../../app/reading/cluster-words.ts';
import { formatShortDuration } from '../../../../graphics/scene/drawing/amount-words.ts';
import type { ClusterView } from '../../../../sim/aurora/view/view.ts';
import { findRecoveringInstance } from '../../../../status/components/machines.ts';
import { formatNumber } from '../../../../text/format.ts';
import { lsnText } from '../../kit/format.ts';
import type { Fact } from './fact.ts';

/** Longer than any write takes that goes well. */
const LONG_US = 100_000;
const GROUP_GB = 10;

/** How long clients wait, once that is long; else how far behind the slowest replica reads. */
function waitOrLag(view: ClusterView): Fact {
  const waits = view.clients.map(({ waitingSinceUs }) =>
    waitingSinceUs === null ? 0 : view.timeUs - waitingSinceUs,
  );
  const longest = Math.max(0, ...waits);
  if (longest > LONG_US) return { label: 'Max client wait', value: formatShortDuration(longest) };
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
  return lsnText(recovery ? (recovery.vdl ?? 0) : lsn(view.volume));
}

export const safeUpTo = (view: ClusterView): Fact => ({
  label: 'Durable LSN (VDL)',
  term: 'VDL',
  value: formatVolumeLsn(view, ({ vdl }) => vdl),
});

/** A recovery leaves numbers out up to where the log is safe. */
export const newestChange = (view: ClusterView): Fact => ({
  label: 'Latest LSN',
  term: 'LSN',
  value: formatVolumeLsn(view, ({ allocated, vdl }) => Math.max(allocated, vdl)),
});

/** The whole volume in six lines. */
export function volumeFacts(view: ClusterView): readonly Fact[] {
  const { counters, groups } = view;
  const total = (count: 'healthy' | 'copies'): string =>
    formatNumber(groups.reduce((sum, group) => sum + group[count], 0));
  return [
    { label: 'Commits', value: formatNumber(counters.commits) },
    safeUpTo(view),
    newestChange(view),
    { label: 'Segments up', term: 'segment', value: `${total('healthy')} of ${total('copies')}` },
    waitOrLag(view),
    { label: 'Size', value: `${formatNumber(GROUP_GB * groups.length)} GB` },
  ];
}

/** What experts look up beside them. */
export const moreVolumeFacts = ({ volume, counters }: ClusterView): readonly Fact[] => [
  { label: 'Last allocated LSN', term: 'LSN', value: lsnText(volume.allocated) },
  { label: 'Volume complete LSN (VCL)', term: 'VCL', value: lsnText(volume.vcl) },
  { label: 'Volume durable LSN (VDL)', term: 'VDL', value: lsnText(volume.vdl) },
  { label: 'Volume epoch', term: 'epoch', value: formatNumber(volume.epoch) },
  { label: 'Geometry epoch', term: 'geometry epoch', value: formatNumber(volume.geometryEpoch) },
  { label: 'Messages in flight', value: formatNumber(counters.messages) },
  { label: 'Messages that will be lost', value: formatNumber(counters.lost) },
];
