/** The captions of writes that wait although the writer and enough storage nodes are up. */

import { WRITE_EFFECTS } from '../../../analysis/wording/causes.ts';
import { describeBlockingRecord, describeHeldVdl } from '../../../analysis/wording/lsns.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { Condition } from '../../../status/cluster/condition.ts';
import { currentWriter } from '../../../status/components/nodes.ts';
import { partsOf } from '../../../text/subject.ts';
import {
  type ConditionCaption,
  causeSentence,
  headlineOf,
  joinSentences,
  pointAt,
  WRITE_TRAFFIC,
} from './caption-parts.ts';

export const SLOW_WRITER_TEXT =
  'No quorum can hide this, because every write goes through the writer.';
export const SLOWER = 'commits take longer';

export function injectedFaultCaption(
  view: ClusterView,
  condition: Condition<'injected-fault'>,
): ConditionCaption {
  const { fault, untilUs, writes } = condition;
  const hit = [...view.hosts, ...view.instances].flatMap(({ id, simulated }) =>
    simulated ? id : [],
  );
  return {
    id: 'cluster.injected-fault',
    ...headlineOf(
      condition,
      writes === 'delayed' ? 'commits may take longer' : WRITE_EFFECTS[writes],
    ),
    detail: `The fault ends within ${Math.ceil((untilUs - view.timeUs) / 1e6)} s of simulated time.`,
    claim: { injectedFault: fault },
    subject: pointAt('an injected fault', ...partsOf('machine', hit), 'count'),
  };
}

/** The detail, and whatever else differs from the caption of any wait. */
type Explanation = Partial<ConditionCaption> & { readonly detail: string };

const undoFull = (view: ClusterView) => ({
  id: 'cluster.undo-full',
  subject: pointAt('no space for undo', `machine:${currentWriter(view)?.id}`),
});

type WaitKind =
  | ('stale-nodes' | 'catching-up' | 'message-loss' | 'record-waits' | 'slow-quorum' | 'stalled')
  | ('reconnecting' | 'undo-limit' | 'undo-held' | 'row-lock' | 'via-gossip' | 'slow-writer');

const EXPLANATIONS: {
  [Kind in WaitKind]: (condition: Condition<Kind>, view: ClusterView) => Explanation;
} = {
  'stale-nodes': (condition) => ({
    id: 'cluster.only-stale-nodes',
    headline: causeSentence(condition),
    detail: 'Gossip cannot copy them from the failed nodes, so later writes wait.',
    claim: condition.count.groupCount === 1 ? { hasCurrentSegment: false } : {},
    subject: pointAt('the latest writes are missing', 'logs'),
  }),
  'catching-up': ({ nodes }) => ({
    id: 'cluster.catching-up',
    detail: 'A node counts toward the write quorum only after it has filled its gaps.',
    claim: { up: nodes },
    subject: pointAt('catching up from a peer', ...partsOf('machine', nodes), 'count'),
  }),
  'message-loss': ({ ppm }) => ({
    id: 'cluster.message-loss',
    detail: 'A commit needs a write quorum of acks, so the writer resends what has too few.',
    claim: { lossPercent: ppm / 10_000 },
    subject: pointAt('messages are lost', 'logs', 'wires', ...WRITE_TRAFFIC),
  }),
  'record-waits': (_, view) => ({
    id: 'cluster.record-waits',
    headline: `${describeBlockingRecord(view)}.`,
    detail: describeHeldVdl(view),
    claim: { hasWriter: true, missingSegments: 0 },
    subject: pointAt('waiting for acks', 'count', 'logs'),
  }),
  'slow-quorum': (condition) => ({
    id: 'cluster.slow-quorum',
    ...headlineOf(condition, SLOWER),
    detail: 'The nodes at full speed are too few for a write quorum.',
    claim: { slow: condition.nodes, hasFastQuorum: false },
    subject: pointAt('slow, but needed', ...partsOf('machine', condition.nodes), ...WRITE_TRAFFIC),
  }),
  stalled: (condition, view) => ({
    detail: currentWriter(view)?.stalled ?? causeSentence(condition),
    ...(condition.writes === 'wait'
      ? { headline: 'Writes are stalled.', claim: { isStalled: true } }
      : { headline: 'A statement is stalled.' }),
  }),
  reconnecting: (condition, { clients }) => ({
    id: 'cluster.reconnecting',
    headline: causeSentence(condition),
    detail: joinSentences(
      'Its clients use the old writer’s address until their DNS cache expires.',
      clients.some(({ kind, endpoint }) => kind === 'console' && endpoint === condition.writer) &&
        `Your session already uses ${condition.writer}.`,
    ),
    claim: { writer: condition.writer, withoutClients: condition.writer },
    subject: pointAt('still at the old address', 'client'),
  }),
  'undo-limit': (condition, view) => ({
    ...undoFull(view),
    ...headlineOf(condition, 'writes fail'),
    detail: 'An open transaction holds back purge. End it with COMMIT or ROLLBACK.',
  }),
  'undo-held': ({ replica }, view) => ({
    ...undoFull(view),
    detail: `${replica} is not responding and may still need old row versions. The writer will detach it shortly.`,
    claim: { isUndoFull: true },
  }),
  'row-lock': ({ holder, key, table }) => ({
    detail: `SQL session ${holder} has locked row ${key} of ${table}. Run COMMIT or ROLLBACK there.`,
  }),
  'via-gossip': (condition) => ({
    ...headlineOf(condition, SLOWER),
    detail: 'The writer’s messages reach too few nodes. The rest get each record from a peer.',
  }),
  'slow-writer': (condition) => ({
    id: 'cluster.slow-writer',
    ...headlineOf(condition, SLOWER),
    detail: SLOW_WRITER_TEXT,
    claim: { slow: [condition.writer] },
    subject: pointAt('slow writer', `machine:${condition.writer}`),
  }),
};

export const waitCaption = <Kind extends WaitKind>(
  view: ClusterView,
  condition: Condition<Kind> & Condition,
): ConditionCaption => ({
  id: 'cluster.writes-wait',
  ...headlineOf(condition, condition.writes === 'wait' ? 'writes wait' : WRITE_EFFECTS.delayed),
  claim: { hasWriter: true },
  subject: pointAt('writes wait', 'client', 'count'),
  ...EXPLANATIONS[condition.kind as Kind](condition, view),
});
