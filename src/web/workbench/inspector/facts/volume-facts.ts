import { readCommitTime } from '../../../../analysis/metrics/commit-time.ts';
import { type AccountAt, lagReadout } from '../../../../analysis/metrics/moment.ts';
import type { ClusterView } from '../../../../sim/aurora/view/view.ts';
import { countGroupCopies } from '../../../../status/cluster/group-copies.ts';
import { knownVdl } from '../../../../status/components/durable-lsn.ts';
import { findRecoveringInstance } from '../../../../status/components/nodes.ts';
import { formatNumber } from '../../../../text/format.ts';
import { formatSpan } from '../../../../text/time.ts';
import { formatLsn } from '../../../kit/format.ts';
import type { InspectorFact } from './fact.ts';
import { countFact, fact, lsnFact } from './fact.ts';

/** A client wait above this threshold is longer than any healthy write takes. */
const LONG_WAIT_US = 100_000;
const GROUP_GB = 10;

function waitOrLagFact(view: ClusterView, at: AccountAt | null): InspectorFact {
  const write = at && readCommitTime(at.account, at.us);
  const waits = view.clients.map(({ waitingSinceUs }) =>
    waitingSinceUs === null ? 0 : view.timeUs - waitingSinceUs,
  );
  // The account has a write's whole wait, and the view adds the reads.
  const longest = Math.max(write?.kind === 'waiting' ? write.waitUs : 0, ...waits);
  if (longest > LONG_WAIT_US) return fact('Max client wait', formatSpan(longest));
  return fact('Max replica lag', at ? lagReadout(at.account, at.us).value : '–', 'replica lag');
}

/**
 * Formats one of the volume's LSNs. Without a writer, uses the points that recovery has computed,
 * or returns a dash until the segments' replies have determined them.
 */
function formatVolumeLsn(
  view: ClusterView,
  lsn: (
    points: Readonly<Record<'vcl' | 'vdl', number>> & { readonly allocated?: number },
  ) => number,
): string {
  const vdl = knownVdl(view);
  if (vdl === null) return formatLsn(0);
  const recovery = findRecoveringInstance(view)?.recovery;
  return formatLsn(lsn(recovery ? { vcl: recovery.vcl ?? vdl, vdl } : view.volume));
}

/** Returns the VCL and the VDL under their full names. */
export const consistencyPointFacts = (view: ClusterView): readonly InspectorFact[] => [
  fact(
    'Volume complete LSN (VCL)',
    formatVolumeLsn(view, ({ vcl }) => vcl),
    'VCL',
  ),
  { ...durableLsnFact(view), label: 'Volume durable LSN (VDL)' },
];

export function describeConsistencyPoints(view: ClusterView): string {
  if (knownVdl(view) === null)
    return 'The VCL and the VDL are unknown until recovery computes them.';
  const [vcl, vdl] = consistencyPointFacts(view).map(({ value }) => value);
  return `The VCL is ${vcl} and the VDL is ${vdl}.`;
}

export const durableLsnFact = (view: ClusterView): InspectorFact =>
  fact(
    'Durable LSN (VDL)',
    formatVolumeLsn(view, ({ vdl }) => vdl),
    'VDL',
  );

/**
 * The higher of the last allocated LSN and the VDL. The VDL can be the higher one because crash
 * recovery skips a range of LSNs.
 */
export const latestLsnFact = (view: ClusterView): InspectorFact =>
  fact(
    'Latest LSN',
    formatVolumeLsn(view, ({ allocated = 0, vdl }) => Math.max(allocated, vdl)),
    'LSN',
  );

export const truncationFact = (range: ClusterView['volume']['ranges'][number]): InspectorFact =>
  fact(`LSNs annulled in epoch ${range.epoch}`, `${range.above + 1}–${range.upTo}`, 'truncated');

export function volumeSummaryFacts(
  view: ClusterView,
  at: AccountAt | null = null,
): readonly InspectorFact[] {
  const { counters, groups } = view;
  const total = (count: 'left' | 'copies'): string =>
    formatNumber(countGroupCopies(view).reduce((sum, group) => sum + group[count], 0));
  return [
    countFact('Commits', counters.commits),
    durableLsnFact(view),
    latestLsnFact(view),
    fact('Copies up', `${total('left')} of ${total('copies')}`, 'segment'),
    waitOrLagFact(view, at),
    fact('Size', `${formatNumber(GROUP_GB * groups.length)} GB`),
  ];
}

/** Returns the advanced facts about the volume, shown under "More". */
export function volumeDetailFacts(view: ClusterView): readonly InspectorFact[] {
  const { volume, counters } = view;
  return [
    lsnFact('Last allocated LSN', volume.allocated, 'LSN'),
    ...consistencyPointFacts(view),
    countFact('Volume epoch', volume.epoch, 'epoch'),
    countFact('Geometry epoch', volume.geometryEpoch, 'geometry epoch'),
    countFact('Messages in flight', counters.messages),
    countFact('Messages that will be lost', counters.lost),
  ];
}
