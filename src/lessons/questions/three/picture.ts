import type { LogMarker, Note } from '../../../analysis/cluster/model.ts';
import { isUp, reachableWriter } from '../../../status/components/nodes.ts';
import { formatList } from '../../../text/format.ts';
import type { ClusterChoice } from '../../kit/cluster-renderer.ts';
import type { QuestionMoment } from '../../kit/question.ts';
import {
  isNetworkPartitioned,
  segmentsHoldingCommit,
  segmentsReachableFrom,
  writeQuorumSizeOf,
} from './group-state.ts';

const HAS_ROW: Note = { wordings: ['has the row', 'has row', 'row'], tone: 'ack' };
const LACKS_ROW: Note = { wordings: ['lacks the row', 'no row'], tone: 'plain' };
const ANNULLED_ROW: Note = { wordings: ['row annulled', 'annulled'], tone: 'fail' };

function nodeNotes(moment: QuestionMoment): readonly (readonly [string, Note])[] {
  const holders = segmentsHoldingCommit(moment);
  const heldNote = moment.lostCommitCount > 0 ? ANNULLED_ROW : HAS_ROW;
  return moment.group.segments.map((each) => [
    each.host,
    holders.includes(each) ? heldNote : LACKS_ROW,
  ]);
}

/** Labels the writer with its quorum rule, and a replica with its side of the partition. */
function instanceNotes(moment: QuestionMoment): readonly (readonly [string, Note])[] {
  const { view, group } = moment;
  return view.instances.filter(isUp).flatMap(({ id, role }): [string, Note][] => {
    const size = `${writeQuorumSizeOf(group)} of ${group.copies}`;
    const hosts = segmentsReachableFrom(id, moment).map(({ host }) => host);
    if (role !== 'replica')
      return [[id, { wordings: [`write quorum: ${size}`, `quorum: ${size}`], tone: 'plain' }]];
    if (!isNetworkPartitioned(moment) || hosts.length === 0) return [];
    const wordings = [
      `reaches only ${formatList(hosts)}`,
      `sees ${hosts.join(' ')}`,
      hosts.join(' '),
    ];
    return [[id, { wordings, tone: 'warn' }]];
  });
}

/** Marks the row's commit record once a new writer has kept or lost it. */
function outcomeMarkers({ view, write, lostCommitCount }: QuestionMoment): readonly LogMarker[] {
  const writer = reachableWriter(view);
  if (!writer || writer.id === 'W' || !write?.commitLsn || write.stages.length < 5) return [];
  const [outcome, tone] =
    lostCommitCount > 0 ? (['lost', 'fail'] as const) : (['found', 'ack'] as const);
  const wordings = [`committed row: ${outcome}`, `row ${outcome}`];
  return [{ id: 'row', lsn: write.commitLsn, wordings, tone, isDashed: true }];
}

/** Follows the row's write through the partition and the recovery, under the run's quorum rule. */
export const chooseQuorumOfThreePicture = (moment: QuestionMoment): ClusterChoice => ({
  follows: 'write',
  hide: ['pages', 'services'],
  notes: Object.fromEntries([...nodeNotes(moment), ...instanceNotes(moment)]),
  markers: outcomeMarkers(moment),
});
