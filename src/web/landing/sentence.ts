import type { GroupQuorumStatus } from '../../analysis/history/group-standing.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import type { ClusterView, GroupView, InstanceView } from '../../sim/aurora/view/view.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import {
  classifyStorage,
  classifyWriter,
  restartingHostIds,
} from '../../status/cluster/classify.ts';
import { findFailoverTarget } from '../../status/cluster/heir.ts';
import { laggingSegments } from '../../status/components/behind.ts';
import {
  currentWriter,
  isNodeReachable,
  isNodeRestarting,
  isUp,
  nodeStatus,
} from '../../status/components/machines.ts';
import { formatNodesWithVerb } from '../../status/components/node-names.ts';
import { downZoneIds, findOutageZone, zoneStatus } from '../../status/components/zones.ts';
import { capitalize, plural, spellCount, spellNumber } from '../../text/format.ts';
import { silences } from './marks.ts';

/** A headline and the line under it. */
export interface Caption {
  readonly headline: string;
  readonly detail: string;
  /** What to kill, restart or reconnect next; shown after a power icon. */
  readonly prompt?: string;
}

/** The state of the cluster that a caption describes. */
export type CaptionState =
  | 'healthy'
  | 'other-quorum'
  | 'nodes-down'
  | 'bare-quorum'
  | 'unsafe-quorum'
  | 'zone-down'
  | 'writes-stop'
  | 'below-read-quorum'
  | 'no-current-node'
  | 'all-down'
  | 'partitioned'
  | 'restarting'
  | 'catching-up'
  | 'node-back'
  | 'all-back'
  | 'writer-away'
  | 'writer-restarting'
  | 'recovery-blocked'
  | 'promoting'
  | 'promoted'
  | 'commit-lost';

interface StageSentence extends Caption {
  readonly state: CaptionState;
}

/** What a sentence is made of. */
export interface SentenceFacts {
  readonly view: ClusterView;
  readonly group: GroupView;
  readonly quorumStatus: GroupQuorumStatus;
  /** What was done up to this moment. */
  readonly done: readonly Intervention[];
  /** A change that was committed and is gone. */
  readonly lost: Lsn | null;
  /** Prompts say "Tap" instead of "Click". */
  readonly touch?: boolean;
}

const sentence = (
  state: CaptionState,
  says: string,
  detail: string,
  prompt = '',
): StageSentence => ({
  state,
  headline: capitalize(says),
  detail: capitalize(detail),
  prompt,
});

const click = ({ touch }: SentenceFacts): string => (touch ? 'Tap' : 'Click');
const restartPrompt = (facts: SentenceFacts): string =>
  `${click(facts)} a failed node to restart it.`;
const nodesLeft = (count: number): string => `${spellCount(count, 'node')} left`;
const writes = ({ writesOk }: GroupQuorumStatus): string =>
  `writes ${writesOk ? 'continue' : 'stop'}`;
const quorumRule = ({ writeQuorum, copies }: GroupQuorumStatus): string =>
  `The write quorum is ${writeQuorum} of ${copies}.`;

/** Two sets of so few may have no machine in common: what one has, the other never hears of. */
const isRisky = ({ copies, writeQuorum }: GroupQuorumStatus): boolean => 2 * writeQuorum <= copies;

/** Nothing has been broken yet: the rule, and what to try it with. */
function aboutRule(facts: SentenceFacts): StageSentence {
  const { copies, writeQuorum } = facts.quorumStatus;
  const sends = `sends each redo record to ${spellCount(copies, 'storage node')}`;
  const acks = spellCount(writeQuorum, 'ack');
  const kill = `${click(facts)} a node to kill it.`;
  if (writeQuorum === 4 && copies === 6)
    return sentence('healthy', `Aurora ${sends}.`, `${acks} make a write quorum.`, kill);
  return sentence(
    'other-quorum',
    `What if the write quorum were ${writeQuorum} of ${copies}?`,
    `The writer ${sends} and waits for ${acks}.`,
    isRisky(facts.quorumStatus) ? `Kill any ${spellCount(writeQuorum, 'node')}.` : kill,
  );
}

/** Nobody writes, and nobody is on the way to. */
function aboutSilence(
  facts: SentenceFacts,
  writer: InstanceView,
  failoverTarget: InstanceView | undefined,
): StageSentence {
  const says = isUp(writer)
    ? 'The writer is running, but partitioned.'
    : 'The writer is down. Storage still has the data.';
  if (failoverTarget) {
    const detail = isNodeRestarting(failoverTarget)
      ? `${failoverTarget.id} is starting and will become the writer.`
      : 'Failover to a read replica begins once the writer has missed enough heartbeats.';
    return sentence('writer-away', says, detail);
  }
  const outage = findOutageZone(facts.view, writer.id);
  const target = outage ? `AZ ${outage}` : 'the writer';
  const prompt = `${click(facts)} ${target} to ${isUp(writer) ? 'reconnect' : 'restart'} it.`;
  return sentence('writer-away', says, 'No read replica is available for failover.', prompt);
}

/** The database itself is gone, or on its way back; null while somebody writes. */
function aboutWriter(facts: SentenceFacts): StageSentence | null {
  const { view, quorumStatus } = facts;
  const writer = currentWriter(view);
  // While the old writer still answers, the caption describes storage, even if another instance is recovering.
  if (!writer || isNodeReachable(writer)) return null;
  const { state, instance } = classifyWriter(view);
  const failoverTarget = findFailoverTarget(view);
  if ((state === 'recovering' || failoverTarget) && !quorumStatus.writesOk) {
    const { reachable, readQuorum, writeQuorum, copies } = quorumStatus;
    return sentence(
      'recovery-blocked',
      `${nodesLeft(reachable)}: a new writer cannot start.`,
      `It needs a read quorum (${readQuorum} of ${copies}) to recover, and a write quorum (${writeQuorum} of ${copies}) to resume.`,
      restartPrompt(facts),
    );
  }
  const recovers = 'It asks a read quorum of storage nodes which redo records are durable.';
  if (state === 'unavailable') return aboutSilence(facts, writer, failoverTarget);
  return instance === writer
    ? sentence('writer-restarting', 'The writer is restarting.', recovers)
    : sentence('promoting', `Failover: ${instance.id} is being promoted.`, recovers);
}

/** What a client was told is safe is not there any more. */
const aboutLoss = ({ view }: SentenceFacts): StageSentence =>
  sentence(
    'commit-lost',
    `${currentWriter(view)?.id} recovered, but a committed write is lost.`,
    'None of the storage nodes in its read quorum had that write.',
  );

/** Another writes now. */
function failoverCaption({ view }: SentenceFacts): StageSentence | null {
  const writer = currentWriter(view)?.id;
  if (writer === 'W') return null;
  return sentence(
    'promoted',
    `${writer} is now the writer. No commit was lost.`,
    'A failover copies no data, because all instances share the same storage.',
  );
}

/** A machine that was switched on again answers once it has started and caught up. */
function aboutReturn(
  { view, group, quorumStatus }: SentenceFacts,
  isRestarting: boolean,
): StageSentence | null {
  const behind = laggingSegments(group).map(({ host }) => host);
  const meanwhile =
    quorumStatus.writesOk && !quorumStatus.isWriteStalled ? 'continue' : 'wait for a write quorum';
  const detail = `Writes ${meanwhile}. Playback speeds up in the meantime.`;
  if (isRestarting)
    return sentence(
      'restarting',
      `${formatNodesWithVerb(restartingHostIds(view))} restarting.`,
      detail,
    );
  if (behind.length === 0) return null;
  return sentence('catching-up', `${formatNodesWithVerb(behind)} catching up by gossip.`, detail);
}

/** Copies that live and cannot be reached. */
function aboutCut(facts: SentenceFacts): StageSentence | null {
  const { view, group, quorumStatus } = facts;
  const cut = view.hosts.filter(
    (node) =>
      nodeStatus(node).name === 'isolated' && group.segments.some(({ host }) => host === node.id),
  );
  const [first] = cut;
  if (!first) return null;
  const isZone = cut.length === 2 && cut.every(({ az }) => az === first.az);
  const subject = isZone
    ? `Availability Zone ${first.az} is`
    : formatNodesWithVerb(cut.map(({ id }) => id));
  return sentence(
    'partitioned',
    `${subject} partitioned: ${writes(quorumStatus)}.`,
    `The writer can reach ${spellCount(quorumStatus.reachable, 'node')}. ${quorumRule(quorumStatus)}`,
    `${click(facts)} ${cut.length > 1 ? 'a partitioned node' : first.id} to reconnect it.`,
  );
}

/** A whole zone and nothing else is gone: the case that six copies were made for. */
function findOnlyDownZone(view: ClusterView): string | null {
  const hurt = view.zones.filter((zone) => zoneStatus(view, zone).name !== 'well');
  const [only] = downZoneIds(view);
  return hurt.length === 1 && only ? only : null;
}

/** Who came back last, when that is the last thing that was done. */
function lastBack({ done, group }: SentenceFacts): string | null {
  const act = done.at(-1)?.act;
  if (act?.op === 'restore')
    return group.segments.some(({ host }) => host === act.target) ? act.target : null;
  return act?.op === 'restore-zone' ? `Availability Zone ${act.az}` : null;
}

/** Copies are dead, and enough are left. */
function aboutSurvival(facts: SentenceFacts): StageSentence {
  const { view, quorumStatus } = facts;
  const { reachable, writeQuorum } = quorumStatus;
  const rule = quorumRule(quorumStatus);
  const back = lastBack(facts);
  if (back !== null) {
    const says = `${back} is back: writes continue.`;
    return sentence('node-back', says, `${nodesAreUp(reachable)} ${rule}`, restartPrompt(facts));
  }
  const continues = `${nodesLeft(reachable)}: writes continue.`;
  if (reachable === writeQuorum && isRisky(quorumStatus)) {
    const prompt = 'Kill these, restart the others, then kill the writer.';
    return sentence('unsafe-quorum', continues, 'The other nodes miss these writes.', prompt);
  }
  const zone = findOnlyDownZone(view);
  if (zone !== null) {
    const says = `Availability Zone ${zone} is down: writes continue.`;
    return sentence('zone-down', says, `${nodesAreUp(reachable)} ${rule}`, 'Kill one more.');
  }
  if (reachable > writeQuorum) return sentence('nodes-down', continues, rule, 'Kill another.');
  return sentence(
    'bare-quorum',
    `${nodesLeft(reachable)}: just enough for a write quorum.`,
    `Every write now waits for the slowest of the ${spellNumber(reachable)}.`,
    'Kill one more.',
  );
}

const nodesAreUp = (count: number): string =>
  `${spellCount(count, 'node')} ${plural(count, 'is', 'are')} up.`;

/** Too few copies are left for a write. */
function aboutStandstill(facts: SentenceFacts): StageSentence {
  const { reachable, copies, readQuorum, readsOk } = facts.quorumStatus;
  const prompt = restartPrompt(facts);
  const cachedOnly = 'Only pages already in a buffer cache can be read.';
  if (reachable === 0)
    return sentence('all-down', `All ${spellNumber(copies)} nodes are down.`, cachedOnly, prompt);
  if (!readsOk) {
    const detail = `No running node has the latest writes. ${cachedOnly}`;
    return sentence('no-current-node', `${nodesLeft(reachable)}: writes stop.`, detail, prompt);
  }
  if (reachable < readQuorum)
    return sentence(
      'below-read-quorum',
      `${nodesLeft(reachable)}: below the read quorum of ${spellNumber(readQuorum)}.`,
      'A running instance can still read from an up-to-date node, but a new writer could not recover.',
      prompt,
    );
  const detail = `Nothing is lost. A read quorum (${readQuorum} of ${copies}) still has every committed write.`;
  return sentence('writes-stop', `${nodesLeft(reachable)}: writes stop.`, detail, prompt);
}

/** What is true of a moment, in words for somebody who sees it for the first time. */
export function sentenceOf(facts: SentenceFacts): StageSentence {
  const { view, quorumStatus, done, group } = facts;
  const storage = classifyStorage(view, group);
  const special =
    aboutWriter(facts) ?? aboutReturn(facts, storage === 'restarting') ?? aboutCut(facts);
  if (special) return special;
  if (storage === 'no-quorum') return aboutStandstill(facts);
  if (facts.lost !== null) return aboutLoss(facts);
  if (storage === 'degraded') return aboutSurvival(facts);
  const promoted = failoverCaption(facts);
  if (promoted) return promoted;
  const broke = done.some(
    ({ act }) =>
      silences(act) &&
      (!('target' in act) || group.segments.some(({ host }) => host === act.target)),
  );
  if (!broke) return aboutRule(facts);
  return sentence(
    'all-back',
    `All ${spellNumber(quorumStatus.copies)} nodes are up again.`,
    'They fetch any redo records they missed from their peers, by gossip.',
  );
}
