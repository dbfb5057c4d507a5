/** The captions of writes that wait although the writer and enough storage nodes are up. */

import { describeCause, WRITE_EFFECTS } from '../../../analysis/wording/causes.ts';
import { describeBlockingRecord, describeHeldVdl } from '../../../analysis/wording/lsns.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { Condition } from '../../../status/cluster/condition.ts';
import { currentWriter } from '../../../status/components/nodes.ts';
import { partsOf } from '../../../text/subject.ts';
import {
  type ConditionCaption,
  headlineOf,
  joinSentences,
  pointAt,
  sentence,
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

type LogWait = Condition<
  'stale-nodes' | 'catching-up' | 'message-loss' | 'record-waits' | 'slow-quorum'
>;
type Wait =
  | LogWait
  | Condition<
      | 'stalled'
      | 'reconnecting'
      | 'undo-limit'
      | 'undo-held'
      | 'row-lock'
      | 'via-gossip'
      | 'slow-writer'
    >;

/** The detail, and whatever else differs from the caption of any wait. */
type Explanation = Partial<ConditionCaption> & { readonly detail: string };

function explainLogWait(view: ClusterView, condition: LogWait): Explanation {
  const headline = sentence(describeCause(condition));
  switch (condition.kind) {
    case 'stale-nodes':
      return {
        id: 'cluster.only-stale-nodes',
        headline,
        detail: 'Gossip cannot copy them from the failed nodes, so later writes wait.',
        claim: condition.count.groupCount === 1 ? { hasCurrentSegment: false } : {},
        subject: pointAt('the latest writes are missing', 'logs'),
      };
    case 'catching-up':
      return {
        id: 'cluster.catching-up',
        detail: 'A node counts toward the write quorum only after it has filled its gaps.',
        claim: { up: condition.nodes },
        subject: pointAt(
          'catching up from a peer',
          ...partsOf('machine', condition.nodes),
          'count',
        ),
      };
    case 'message-loss':
      return {
        id: 'cluster.message-loss',
        detail: 'A commit needs a write quorum of acks, so the writer resends what has too few.',
        claim: { lossPercent: condition.ppm / 10_000 },
        subject: pointAt(
          'messages are lost',
          'logs',
          'wires',
          'count',
          'messages:redo',
          'messages:ack',
        ),
      };
    case 'record-waits':
      return {
        id: 'cluster.record-waits',
        headline: `${describeBlockingRecord(view)}.`,
        detail: describeHeldVdl(view),
        claim: { hasWriter: true, missingSegments: 0 },
        subject: pointAt('waiting for acks', 'count', 'logs'),
      };
    case 'slow-quorum':
      return {
        id: 'cluster.slow-quorum',
        ...headlineOf(condition, SLOWER),
        detail: 'The nodes at full speed are too few for a write quorum.',
        claim: { slow: condition.nodes, hasFastQuorum: false },
        subject: pointAt(
          'slow, but needed',
          ...partsOf('machine', condition.nodes),
          'count',
          'messages:redo',
          'messages:ack',
        ),
      };
  }
}

function explain(view: ClusterView, condition: Wait): Explanation {
  const writer = currentWriter(view);
  const undo = {
    id: 'cluster.undo-full',
    subject: pointAt('no space for undo', `machine:${writer?.id}`),
  };
  const headline = sentence(describeCause(condition));
  switch (condition.kind) {
    case 'stalled':
      return {
        detail: writer?.stalled ?? headline,
        ...(condition.writes === 'wait'
          ? { headline: 'Writes are stalled.', claim: { isStalled: true } }
          : { headline: 'A statement is stalled.' }),
      };
    case 'reconnecting':
      return {
        id: 'cluster.reconnecting',
        headline,
        detail: joinSentences(
          'Its clients use the old writer’s address until their DNS cache expires.',
          view.clients.some(
            ({ kind, endpoint }) => kind === 'console' && endpoint === condition.writer,
          ) && `Your session already uses ${condition.writer}.`,
        ),
        claim: { writer: condition.writer, withoutClients: condition.writer },
        subject: pointAt('still at the old address', 'client'),
      };
    case 'undo-limit':
      return {
        ...undo,
        ...headlineOf(condition, 'writes fail'),
        detail: 'An open transaction holds back purge. End it with COMMIT or ROLLBACK.',
      };
    case 'undo-held':
      return {
        ...undo,
        detail: `${condition.replica} is not responding and may still need old row versions. The writer will detach it shortly.`,
        claim: { isUndoFull: true },
      };
    case 'row-lock':
      return {
        detail: `SQL session ${condition.holder} has locked row ${condition.key} of ${condition.table}. Run COMMIT or ROLLBACK there.`,
      };
    case 'via-gossip':
      return {
        ...headlineOf(condition, SLOWER),
        detail: 'The writer’s messages reach too few nodes. The rest get each record from a peer.',
      };
    case 'slow-writer':
      return {
        id: 'cluster.slow-writer',
        ...headlineOf(condition, SLOWER),
        detail: SLOW_WRITER_TEXT,
        claim: { slow: [condition.writer] },
        subject: pointAt('slow writer', `machine:${condition.writer}`),
      };
    default:
      return explainLogWait(view, condition);
  }
}

export const waitCaption = (view: ClusterView, condition: Wait): ConditionCaption => ({
  id: 'cluster.writes-wait',
  ...headlineOf(condition, condition.writes === 'wait' ? 'writes wait' : WRITE_EFFECTS.delayed),
  claim: { hasWriter: true },
  subject: pointAt('writes wait', 'client', 'count'),
  ...explain(view, condition),
});
