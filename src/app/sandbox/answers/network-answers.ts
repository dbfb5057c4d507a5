/** Answers the acts that delay, drop, duplicate or block messages. */

import { describeCause } from '../../../analysis/wording/causes.ts';
import { droppedMessageName } from '../../../analysis/wording/faults.ts';
import { waitCaption } from '../../../lessons/captions/cluster/wait-captions.ts';
import {
  describeDropRecovery,
  droppedPart,
} from '../../../lessons/captions/stepper/latest-drop.ts';
import type { ActOf } from '../../../scenario/acts/act-families.ts';
import type { DropAct } from '../../../sim/aurora/intervention.ts';
import { CONTROL_PLANE_ID } from '../../../sim/aurora/volume/topology.ts';
import {
  currentWriter,
  findHostView,
  findNodeOrInstance,
} from '../../../status/components/nodes.ts';
import { formatList, spellCount } from '../../../text/format.ts';
import { type PartId, partsOf } from '../../../text/subject.ts';
import { type Answer, type Answerers, type AnswerFacts, hostOfTarget, nameOf } from './answer.ts';
import { slowAnswer } from './slow-answer.ts';

const TRAFFIC: readonly PartId[] = ['logs', 'wires', 'count', 'messages:redo', 'messages:ack'];

const share = (ppm: number): string => (ppm === 0 ? 'No' : `${ppm / 10_000}% of`);

const droppedAnswer = (act: DropAct): Answer => ({
  id: 'dropped',
  result: `${droppedMessageName(act)} was lost`,
  concernsWrites: true,
  detail: describeDropRecovery(act),
  claim: {},
  parts: [droppedPart(act)],
});

function dropNextAnswer({ target }: ActOf<'drop-next'>, facts: AnswerFacts): Answer {
  const id = hostOfTarget(facts, target);
  const name = nameOf(facts.view, id);
  const isPending = facts.network.dropNext.includes(target);
  return {
    ...(isPending
      ? { id: 'drop-armed', result: `The next message to ${name} will be lost` }
      : { id: 'dropped', result: `${name} missed a message`, concernsWrites: true }),
    detail: findHostView(facts.view, id)
      ? 'If that leaves a gap in its log, gossip can fill it.'
      : 'A later message or a retry makes up for it.',
    claim: {},
    parts: [`machine:${id}`],
  };
}

function describeCut(
  { from, to }: ActOf<'partition'>,
  { view, network, before }: AnswerFacts,
): string {
  if (!to.includes(CONTROL_PLANE_ID))
    return 'Messages in that direction are lost. The cut stops no machine.';
  const [was = '', now] = [currentWriter(before())?.id, currentWriter(view)?.id];
  if (!from.includes(was)) return 'Reads and writes do not pass through the control plane.';
  if (was !== now) return `Its heartbeats stopped arriving, and ${now} is now the writer.`;
  return network.cluster.config.detection.on
    ? 'It keeps running, but missed heartbeats lead to a failover.'
    : 'Automatic failover is off in this run, so it stays the writer.';
}

function partitionAnswer(act: ActOf<'partition'>, facts: AnswerFacts): Answer {
  const { from, to, on } = act;
  const { view } = facts;
  const list = (ids: readonly string[]): string =>
    (ids.length <= 2 && formatList(ids.map((id) => nameOf(view, id)))) ||
    spellCount(ids.length, 'machine');
  const drawn = [...new Set([...from, ...to])].filter((id) => findNodeOrInstance(view, id));
  return {
    id: on ? 'link-cut' : 'link-restored',
    result: `${list(from)} ${on ? 'cannot reach' : 'reconnected to'} ${list(to)}`,
    detail: on ? describeCut(act, facts) : 'The links in that direction are not cut any more.',
    claim: { links: { from, to, areCut: on } },
    parts: [...partsOf('machine', drawn), 'wires'],
  };
}

function lossAnswer({ ppm }: ActOf<'loss'>, { view }: AnswerFacts): Answer {
  const loss = { kind: 'message-loss', writes: 'delayed', ppm } as const;
  const { detail, claim } = waitCaption(view, loss);
  const words =
    ppm > 0
      ? { result: describeCause(loss), detail }
      : {
          result: 'No messages are lost at random',
          detail: 'Gossip fills any gaps that remain in the logs.',
        };
  return { id: 'loss', yieldsTo: ['message-loss'], ...words, claim, parts: TRAFFIC };
}

export const NETWORK_ANSWERS = {
  slow: slowAnswer,
  'drop-next': dropNextAnswer,
  'drop-redo': droppedAnswer,
  'drop-ack': droppedAnswer,
  partition: partitionAnswer,
  loss: lossAnswer,
  duplicate: ({ ppm }) => ({
    id: 'duplicate',
    result: `${share(ppm)} messages arrive twice`,
    effect: 'the data is the same',
    detail: 'A storage node stores each redo record once, however often it arrives.',
    claim: { duplicatePercent: ppm / 10_000 },
    parts: TRAFFIC,
  }),
} satisfies Partial<Answerers>;
