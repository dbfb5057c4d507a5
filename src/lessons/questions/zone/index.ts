/**
 * Shows the AZ+1 failure model (SIGMOD'17 §2.1). The user kills an Availability Zone, and writes
 * continue. After one more node fails, writes stop but reads continue. Restarting a node lets the
 * waiting write commit.
 */

import {
  type GroupQuorumStatus,
  groupQuorumStatus,
} from '../../../analysis/requests/write/group-status.ts';
import { remedyButton } from '../../../analysis/wording/remedy.ts';
import { type Micros, millis } from '../../../sim/engine/time.ts';
import { suggestSegmentRestore } from '../../../status/cluster/suggested-actions.ts';
import {
  currentWriter,
  findHostView,
  isNodeReachable,
  isNodeRestarting,
} from '../../../status/components/nodes.ts';
import { laggingSegments } from '../../../status/components/segment-lag.ts';
import { downZoneIds } from '../../../status/components/zones.ts';
import type { Clause } from '../../../text/caption.ts';
import { capitalize, spellCount, spellNumber } from '../../../text/format.ts';
import { partsOf } from '../../../text/subject.ts';
import { WRITES_CONTINUE, WRITES_RESUME, WRITES_STOP } from '../../captions/library/outage.ts';
import { pastInterventions } from '../../kit/observations.ts';
import { RESTART_TIMING } from '../../kit/outcome.ts';
import { untilWriteStage } from '../../kit/pause-conditions.ts';
import type {
  CaptionText,
  Question,
  QuestionAction,
  QuestionCaption,
  QuestionMoment,
} from '../../kit/question.ts';
import {
  belowReadQuorumText,
  createRenderer,
  opening,
  outageOf,
  readAllRowsAction,
  servingHost,
  untilOneAckShort,
} from '../quorum/failure-run.ts';
import { followUp, prediction } from './prediction.ts';

const BEYOND_DESIGN: CaptionText = {
  id: 'zone.beyond-design',
  headline: 'More nodes are down than Aurora is designed for.',
  detail:
    'It is designed to lose an AZ plus one node (AZ+1). That leaves three segments: a read quorum, but no write quorum.',
  subject: { parts: ['nodes'], label: 'more than AZ+1 is down', phrase: 'More nodes' },
  claim: { liveSegments: { max: 2 } },
};

const killZoneAction = (): QuestionAction => ({
  label: 'Kill AZ C',
  acts: [{ op: 'crash-zone', az: 'C' }],
  until: untilWriteStage('answered', null, millis(3)),
});

/**
 * Returns a caption action that restarts the node that the stalled write is waiting for. Returns an
 * empty object if there is no such node.
 */
function restartNodeControls({ view, write }: QuestionMoment): Pick<QuestionCaption, 'action'> {
  const suggestion = suggestSegmentRestore(view);
  if (!suggestion) return {};
  const until = {
    ...untilWriteStage('answered', write, RESTART_TIMING.timeoutUs),
    ...RESTART_TIMING,
  };
  return { action: { ...remedyButton(suggestion), until } };
}

/** The caption for when too few nodes are left for a write quorum. */
function writeQuorumLostCaption(
  moment: QuestionMoment,
  status: GroupQuorumStatus,
  writer: string,
): QuestionCaption | null {
  const { reachable, writeQuorum, readQuorum } = status;
  const from = servingHost(moment);
  const restart = restartNodeControls(moment);
  if (from)
    return {
      id: 'zone.reads-continue',
      step: 'A read',
      headline: `Reads continue. Writes wait for ${spellCount(writeQuorum - reachable, 'more node')}.`,
      detail: `${from} sent a page: a normal read needs one up-to-date segment. A write needs ${spellCount(writeQuorum, 'ack')}.`,
      subject: {
        parts: [`machine:${from}`, 'messages:read'],
        label: 'the node that serves the read',
        phrase: 'Reads continue',
      },
      claim: {
        served: { node: from },
        missingSegments: writeQuorum - reachable,
        showsDurable: false,
      },
      ...restart,
      isAnswered: !restart.action,
    };
  if (pastInterventions(moment).at(-1)?.act.op === 'sql') return null;
  const action = readAllRowsAction(writer);
  if (reachable < readQuorum)
    return {
      leadIn: [BEYOND_DESIGN],
      ...belowReadQuorumText(reachable),
      step: 'One more node',
      action,
    };
  const [zone] = downZoneIds(moment.view);
  return {
    ...WRITES_STOP.caption(outageOf(moment, status)),
    id: zone ? 'zone.plus-one' : 'zone.writes-stop',
    step: 'One more node',
    ...(zone && { headline: 'Lose an AZ plus one node (AZ+1): writes stop, but data survives.' }),
    detail: `${capitalize(spellCount(reachable, 'copy', 'copies'))} are a read quorum, so recovery can still find every commit. A fourth can be rebuilt from them.`,
    claim: {
      ...(zone && { zoneDown: zone }),
      liveSegments: reachable,
      missingSegments: 1,
      showsLiveAcksUpTo: reachable,
      showsDurable: false,
    },
    action,
  };
}

/** The caption for when a node or an AZ has restarted and the write quorum is restored. */
function nodeRestartedCaption(
  { write, lostCommitCount }: QuestionMoment,
  { text: name, claim }: Clause,
  sinceUs: Micros,
): QuestionCaption {
  const responseStage = write?.stages[4];
  if (!write || !responseStage || write.sinceUs > sinceUs) {
    const detail = 'Its peers send it any missed redo records by gossip.';
    return {
      id: 'zone.node-back',
      step: 'A restart',
      headline: `${name} is back, and writes continue.`,
      detail,
      subject: {
        parts: partsOf('machine', claim.up ?? []),
        label: 'running again',
        phrase: 'is back',
      },
      claim: { ...claim, canWrite: true },
      isAnswered: true,
    };
  }
  const waitText = `${name} restarted, and the write committed after ${Math.round((responseStage.timeUs - write.sinceUs) / 1_000)} ms.`;
  return {
    ...WRITES_RESUME.caption(),
    id: 'zone.write-commits',
    step: 'A restart',
    detail: lostCommitCount === 0 ? `${waitText} Nothing was lost.` : waitText,
    claim: { ...claim, isCommitted: true, keepsCommits: lostCommitCount === 0 },
    isAnswered: true,
  };
}

function latestRestartCaption(moment: QuestionMoment): QuestionCaption | null {
  const last = pastInterventions(moment).at(-1);
  if (!last) return null;
  const { act, at } = last;
  if (act.op === 'restore')
    return nodeRestartedCaption(
      moment,
      { text: act.target, claim: { up: [act.target] } },
      at.timeUs,
    );
  if (act.op !== 'restore-zone') return null;
  const up = moment.view.hosts.filter(({ az }) => az === act.az).map(({ id }) => id);
  return nodeRestartedCaption(moment, { text: `AZ ${act.az}`, claim: { up } }, at.timeUs);
}

/** The caption for when an Availability Zone is down but a write quorum remains. */
function zoneDownCaption(
  moment: QuestionMoment,
  status: GroupQuorumStatus,
  zone: string,
): QuestionCaption {
  const { view, group } = moment;
  const { reachable, writeQuorum } = status;
  const alive = group.segments.filter(({ host }) => {
    const node = findHostView(view, host);
    return node && isNodeReachable(node);
  });
  const target = alive.at(-1)?.host;
  return {
    ...WRITES_CONTINUE.caption({ ...outageOf(moment, status), zone }),
    id: 'zone.down',
    step: 'An AZ fails',
    detail: `Each AZ holds two of the six segments. ${capitalize(spellCount(reachable, 'storage node'))} are left, and the write quorum is ${spellNumber(writeQuorum)}.`,
    ...(target
      ? {
          action: {
            label: `Kill ${target} too`,
            acts: [{ op: 'crash', target }],
            until: untilOneAckShort(),
          },
        }
      : {}),
  };
}

function caption(moment: QuestionMoment): QuestionCaption | null {
  const { view, group, write } = moment;
  const writer = currentWriter(view);
  if (!writer || !isNodeReachable(writer)) return null;
  const status = groupQuorumStatus(view, group, write);
  const { reachable, copies, writeQuorum, isWriteStalled } = status;
  if (view.hosts.some(isNodeRestarting) || (isWriteStalled && laggingSegments(group).length > 0))
    return null;
  if (reachable < writeQuorum) return writeQuorumLostCaption(moment, status, writer.id);
  const [zone] = downZoneIds(view);
  // A restart after the read ends the question, even if it has brought the whole AZ back.
  const hasRead = pastInterventions(moment).some(({ act }) => act.op === 'sql');
  const restarted = (zone || hasRead) && latestRestartCaption(moment);
  if (restarted) return restarted;
  if (zone) return zoneDownCaption(moment, status, zone);
  return {
    id: reachable === copies ? 'zone.intro' : 'zone.nodes-up',
    step: 'An AZ fails',
    headline:
      reachable === copies
        ? 'Each Availability Zone (AZ) holds two of the six copies.'
        : `${reachable} of ${copies} storage nodes are up.`,
    detail:
      'An AZ is one or more data centers with their own power and network. What if one fails?',
    subject: { parts: ['power:C', 'zone:C'], label: 'AZ C’s power', phrase: 'one fails' },
    claim: { liveSegments: reachable },
    action: killZoneAction(),
  };
}

/** The question "What if an Availability Zone fails?" */
export const question: Question = {
  steps: ['Predict', 'An AZ fails', 'One more node', 'A read', 'A restart'],
  prediction: { ...prediction, test: killZoneAction },
  followUp,
  opening,
  caption,
  createRenderer,
};
