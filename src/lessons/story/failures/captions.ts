import {
  findRecoveringInstance,
  isDownOrDestroyed,
  isNodeReachable,
  isNodeRestarting,
  reachableWriter,
  runningReplicas,
} from '../../../status/components/nodes.ts';
import { capitalize, plural, spellCount } from '../../../text/format.ts';
import { nameInRole } from '../../../text/instance-name.ts';
import { formatNodesWithVerb } from '../../../text/node-names.ts';
import { partsOf } from '../../../text/subject.ts';
import { quoteWord } from '../../../text/word.ts';
import { REOPENED } from '../../captions/library/failover.ts';
import { GOSSIP_SENT } from '../../captions/library/gossip.ts';
import { WRITES_CONTINUE, WRITES_STOP } from '../../captions/library/outage.ts';
import { KILL_ORDER } from '../../kit/failure-periods.ts';
import { pastInterventions } from '../../kit/observations.ts';
import { pauseConditionForAct } from '../../kit/outcome.ts';
import type { CaptionText, QuestionCaption, QuestionMoment } from '../../kit/question.ts';
import { clusterStatusCaption } from '../../kit/status-caption.ts';
import { findWordRead, isReadUnderWay, valueRead } from '../word-requests.ts';
import {
  AWAIT_READ,
  AWAIT_RECOVERY,
  awaitRestart,
  catchUpAction,
  comeBackAction,
  commitAction,
  killAction,
  RATE_US,
  readAction,
  writeAction,
} from './actions.ts';
import { hasJustRecovered, hasRecoveredSince, hostOf, overlapOf, progressOf } from './progress.ts';
import { repairCaption } from './repair.ts';

/** The part is about storage nodes, so what the reader does to an instance gets an extra step. */
const reopened = (writer: string): CaptionText => ({
  ...REOPENED.caption({ writer, isRestart: writer === 'W' }),
  claim: { writer },
  detail: 'The storage nodes keep the data, so an instance can fail too.',
});

/** Answers a replica's kill or restart, if playback has paused without other news. */
function replicaNews(moment: QuestionMoment, writer: string): CaptionText | null {
  const { view, position } = moment;
  const { act, at } = pastInterventions(moment).at(-1) ?? {};
  if (!at || (act?.op !== 'crash' && act?.op !== 'restore')) return null;
  const { target } = act;
  const replica = view.instances.find(({ id }) => id === target && id !== writer);
  if (!replica) return null;
  if (position.timeUs - at.timeUs !== pauseConditionForAct(view, act, RATE_US).timeoutUs)
    return null;
  const isDown = isDownOrDestroyed(replica);
  return {
    id: isDown ? 'failures.replica-down' : 'failures.replica-back',
    claim: isDown ? { down: [target] } : { notDown: [target] },
    headline: `${target} is ${isDown ? 'down' : 'back'}, which changes nothing for writes.`,
    detail: 'A read replica only caches pages. The quorum counts storage nodes.',
    subject: { parts: [`machine:${target}`], label: 'not in the quorum', phrase: 'A read replica' },
  };
}

const instanceNews = (moment: QuestionMoment, writer: string): CaptionText | null =>
  hasRecoveredSince(moment, moment.position.timeUs)
    ? reopened(writer)
    : replicaNews(moment, writer);

function unwritten(moment: QuestionMoment): QuestionCaption {
  const { down, reachable, nextWord, write } = progressOf(moment);
  if (down.length > 0 || write)
    return {
      id: 'failures.untested',
      claim: { liveSegments: reachable },
      headline: `Can a write commit with ${spellCount(reachable, 'node')} up?`,
      detail: 'The writer is running. Send it a write to find out.',
      subject: { parts: ['nodes'], label: `${reachable} of 6 nodes up` },
      action: writeAction(moment),
    };
  return {
    id: 'failures.start',
    claim: { liveSegments: reachable },
    headline: 'What if a whole Availability Zone fails?',
    detail: `This fresh run is about to write ${quoteWord(nextWord)}. First kill zone C, or any node you like.`,
    subject: { parts: ['power:C', 'zone:C'], label: 'zone C’s power switch', phrase: 'zone C' },
    action: killAction(moment, { op: 'crash-zone', az: 'C' }),
  };
}

/** While no write is pending, a failover that the reader has caused is explained before the part goes on. */
function betweenWrites(moment: QuestionMoment, writer: string): QuestionCaption {
  const next = unwritten(moment);
  if (!hasJustRecovered(moment)) return next;
  const text = reopened(writer);
  return { ...text, detail: `${text.detail} Now test the nodes.`, action: next.action };
}

function committed(moment: QuestionMoment): QuestionCaption {
  const progress = progressOf(moment);
  const { up, down, reachable, word } = progress;
  const target = KILL_ORDER.find((id) => up.includes(id)) ?? '';
  const text = WRITES_CONTINUE.caption({ ...progress, failed: down, left: reachable });
  return {
    ...text,
    step: 'Commit',
    subject: { ...text.subject, label: 'four acks: a write quorum' },
    claim: { ...text.claim, isCommitted: true, showsDurable: true },
    detail: `${quoteWord(word)} has committed, because any four acks will do. Now kill one more storage node.`,
    action: killAction(moment, { op: 'crash', target }),
  };
}

const BRIEF_OUTAGES = 'After a brief outage, nodes reboot by themselves.';

function waiting(moment: QuestionMoment): QuestionCaption {
  const progress = progressOf(moment);
  const { down, reachable, word, hasRead, readsOk } = progress;
  const replica = !hasRead && readsOk && runningReplicas(moment.view).find(isNodeReachable);
  const invitation = replica ? `Can ${replica.id} still read your row?` : BRIEF_OUTAGES;
  const overlap = overlapOf(moment);
  const text = WRITES_STOP.caption({ ...progress, failed: down, left: reachable });
  const stopped = {
    ...text,
    subject: { ...text.subject, label: 'too few acks' },
    step: 'One more',
    claim: { liveSegments: reachable, isCommitted: false, canWrite: false },
    detail: `A new write, ${quoteWord(word)}, waits for its four acks. ${overlap ? `Could ${quoteWord(overlap.word)} be lost?` : invitation}`,
  };
  const action = replica ? readAction(replica.id) : comeBackAction(moment);
  if (!overlap) return { ...stopped, action };
  const { acked } = overlap;
  return {
    leadIn: [stopped],
    id: 'failures.overlap',
    step: 'Three copies',
    claim: {
      quorumOverlap: { acked, anyOf: reachable },
      liveSegments: reachable,
      keepsCommits: true,
    },
    headline: 'Three surviving copies are enough: no commit is lost.',
    detail: `${quoteWord(word)} still waits, but ${quoteWord(overlap.word)} committed. Any three nodes include one of the four that acked it, because only two did not.`,
    subject: {
      parts: partsOf('record', acked),
      label: 'the four that acked',
      phrase: 'the four that acked',
    },
    action,
  };
}

function read(moment: QuestionMoment): QuestionCaption | null {
  if (isReadUnderWay(moment))
    return {
      ...waiting(moment),
      detail: 'Your read is on its way. Will it get an answer?',
      subject: {
        parts: ['client', 'messages:read'],
        label: 'your SELECT',
        phrase: 'Your read',
      },
      action: AWAIT_READ,
    };
  const [value, select] = [valueRead(moment), findWordRead(moment)];
  if (!value || !select || !progressOf(moment).hasJustRead) return null;
  const segment = Object.values(select.fetched ?? {}).at(-1);
  const node = moment.group.segments.find(({ id }) => id === segment)?.host;
  const source = node ? `It needed only ${node}` : 'It had the page in memory';
  return {
    id: 'failures.read',
    step: 'Read',
    claim: {
      valueRead: value,
      replica: select.instance,
      canWrite: false,
      ...(node && { served: { node } }),
    },
    headline: `${nameInRole('Replica', select.instance)} still reads ${quoteWord(value)}.`,
    detail: `${source}, and it ignores the waiting write. ${BRIEF_OUTAGES}`,
    subject: {
      parts: [
        `page:${select.instance}`,
        'client',
        'messages:read',
        ...partsOf('record', node ? [node] : []),
      ],
      label: 'the last committed value',
      phrase: quoteWord(value),
    },
    action: comeBackAction(moment),
  };
}

function catchingUp(moment: QuestionMoment): QuestionCaption | null {
  const { gossip, catchUps, up } = progressOf(moment);
  if (gossip) {
    const text = GOSSIP_SENT.caption(gossip);
    return {
      ...text,
      step: 'Catch up',
      detail: 'Storage nodes fill each other’s gaps, without the writer. This is called gossip.',
      subject: { ...text.subject, label: `redo from ${gossip.from}` },
      action: commitAction(moment, true),
    };
  }
  const nodes = up.filter((id) =>
    catchUps.some(
      ({ segment, filled, isComplete }) => hostOf(moment, segment) === id && !filled && !isComplete,
    ),
  );
  if (nodes.length === 0) return null;
  return {
    id: 'failures.behind',
    step: 'Reboot',
    claim: { up: nodes, isCommitted: false },
    headline: `${capitalize(formatNodesWithVerb(nodes))} back, but ${plural(nodes.length, 'its log has', 'their logs have')} a gap.`,
    detail:
      'A node misses redo while down, and its ack counts only once the gap is filled. Real reboots take longer.',
    subject: { parts: partsOf('log', nodes), label: 'missing redo', phrase: 'a gap' },
    action: catchUpAction(nodes),
  };
}

const inFlight = (moment: QuestionMoment): QuestionCaption => ({
  id: 'failures.in-flight',
  claim: { liveSegments: progressOf(moment).reachable },
  headline: `The client is waiting for ${quoteWord(progressOf(moment).word)} to commit.`,
  detail: 'Enough nodes are up for a write quorum.',
  subject: { parts: ['count'], label: 'acks so far' },
  action: commitAction(moment, false),
});

/** The usual wait for another status would play past the node's gap and the gossip. */
function restarting(moment: QuestionMoment): QuestionCaption | null {
  const status = progressOf(moment).isPending ? clusterStatusCaption(moment) : null;
  return status && { action: awaitRestart(), ...status };
}

/** The usual wait would stop at each node that catches up, under the same caption. */
function recovering(moment: QuestionMoment): QuestionCaption | null {
  const status = findRecoveringInstance(moment.view) && clusterStatusCaption(moment);
  return status?.isWaiting ? { action: AWAIT_RECOVERY, ...status } : null;
}

function running(moment: QuestionMoment, writer: string): QuestionCaption {
  const { writesOk, isPending, isCommitted, isWriteLatest } = progressOf(moment);
  if (isPending)
    return writesOk ? (catchingUp(moment) ?? inFlight(moment)) : (read(moment) ?? waiting(moment));
  if (!writesOk) return betweenWrites(moment, writer);
  return (
    repairCaption(moment) ??
    (isCommitted && isWriteLatest ? committed(moment) : betweenWrites(moment, writer))
  );
}

export function failuresCaption(moment: QuestionMoment): QuestionCaption | null {
  const writer = reachableWriter(moment.view);
  if (!writer) return recovering(moment);
  if (moment.view.hosts.some(isNodeRestarting)) return restarting(moment);
  const [caption, news] = [running(moment, writer.id), instanceNews(moment, writer.id)];
  if (!news || news.id === caption.id) return caption;
  return { ...caption, leadIn: [news, ...(caption.leadIn ?? [])] };
}
