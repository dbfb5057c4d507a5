/**
 * Shows the AZ+1 failure model (SIGMOD'17 §2.1). The user kills an Availability Zone, and writes
 * continue. After one more node fails, writes stop but reads continue. Restarting a node lets the
 * waiting write commit.
 */
import {
  type GroupQuorumStatus,
  groupQuorumStatus,
} from '../../../analysis/history/group-status.ts';
import { SIX_COPIES_PRESET } from '../../../scenario/six-copies.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { FIRST_CONSOLE_SESSION } from '../../../sim/database/statements/connections.ts';
import { printStatement } from '../../../sim/database/statements/print-statement.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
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
import { capitalize, spellCount, spellNumber } from '../../../text/format.ts';
import { RESTART_TIMING } from '../outcome.ts';
import { untilWriteStage } from '../pause-conditions.ts';
import type {
  PauseCondition,
  Question,
  QuestionAction,
  QuestionCaption,
  QuestionMoment,
  QuestionOpening,
} from '../question.ts';
import { createSixNodeRenderer } from '../six-node-picture.ts';

const RATE_US = 700;
const { config } = SIX_COPIES_PRESET;

/** Opens a run with back-to-back writes, so that the effect of a fault is visible immediately. */
const opening = (): QuestionOpening => ({
  run: {
    scenario: {
      ...SIX_COPIES_PRESET,
      config: { ...config, workload: { ...config.workload, perSecond: 700 } },
    },
    seed: 114,
    interventions: [],
  },
  at: { timeUs: 2_530, n: 0 },
  rateUs: RATE_US,
});

/** Pauses when a newly sent write is one ack short of its quorum. */
function untilOneAckShort(): PauseCondition {
  let isSent = false;
  return {
    matches: ({ notes }) => {
      isSent ||= notes.some(({ type }) => type === 'batch-sent');
      return (
        isSent && notes.some((note) => note.type === 'acked' && note.copies === note.needed - 1)
      );
    },
    timeoutUs: millis(3),
  };
}

const killZoneAction = (): QuestionAction => ({
  label: 'Kill AZ C',
  acts: [{ op: 'crash-zone', az: 'C' }],
  until: untilWriteStage('answered', null, millis(3)),
});

/**
 * Returns an action that reads the whole table. The table does not fit in the writer's buffer
 * cache, so a storage node has to serve a page.
 */
function readAllRowsAction(endpoint: string): QuestionAction {
  const statement: Statement = {
    kind: 'select',
    table: { database: 'shop', table: 'orders' },
    columns: 'all',
    where: [],
    limit: null,
  };
  const text = printStatement(statement);
  return {
    label: 'Read all rows',
    acts: [{ op: 'sql', session: FIRST_CONSOLE_SESSION, endpoint, statements: [statement], text }],
    until: {
      matches: ({ notes }) => notes.some(({ type }) => type === 'page-answered'),
      lingerUs: 60,
      timeoutUs: millis(3),
    },
  };
}

/** Returns the interventions applied up to this moment, oldest first. */
const pastInterventions = ({ run, view }: QuestionMoment) =>
  run.interventions.filter(({ at }) => at.timeUs <= view.timeUs);

const isCrashAct = ({ op }: Act): boolean => op === 'crash' || op === 'crash-zone';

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
  return { action: { label: suggestion.label, acts: [suggestion.act], until } };
}

/** The caption for when the group is one node short of a write quorum. */
function writeQuorumLostCaption(
  moment: QuestionMoment,
  { reachable, writeQuorum }: GroupQuorumStatus,
  writer: string,
): QuestionCaption {
  const lastCrashUs =
    pastInterventions(moment).findLast(({ act }) => isCrashAct(act))?.at.timeUs ?? 0;
  const { page } = moment;
  const [requestStage] = page?.stages ?? [];
  const hasReadSinceCrash =
    page !== null && page.stages.length > 2 && (requestStage?.timeUs ?? 0) >= lastCrashUs;
  if (!hasReadSinceCrash) {
    return {
      headline:
        downZoneIds(moment.view).length > 0
          ? 'Lose an AZ plus one node (AZ+1): writes stop, but data survives.'
          : `${capitalize(spellCount(reachable, 'node'))} left: writes stop, but the data survives.`,
      detail: `${capitalize(spellCount(reachable, 'copy', 'copies'))} are a read quorum, the minimum needed for recovery. A fourth can be rebuilt from them.`,
      action: readAllRowsAction(writer),
      isAnswered: true,
    };
  }
  const from = moment.group.segments.find(({ id }) => id === page.segment)?.host;
  return {
    headline: 'Reads continue. Writes wait for one more node.',
    detail: `${from} sent a page: a normal read needs one up-to-date node. A write needs ${spellCount(writeQuorum, 'ack')}.`,
    ...restartNodeControls(moment),
    isAnswered: true,
  };
}

/** The caption for when a node has restarted and the write quorum is restored. */
function nodeRestartedCaption(
  { write, lostCommitCount }: QuestionMoment,
  host: string,
  sinceUs: Micros,
): QuestionCaption {
  const responseStage = write?.stages[4];
  if (!write || !responseStage || write.sinceUs > sinceUs) {
    const detail = 'Its peers send it any missed redo records by gossip.';
    return { headline: `${host} is back, and writes continue.`, detail, isAnswered: true };
  }
  const waitText = `The write waited ${Math.round((responseStage.timeUs - write.sinceUs) / 1_000)} ms.`;
  return {
    headline: `${host} is back, and the write commits.`,
    detail: lostCommitCount === 0 ? `${waitText} Nothing was lost.` : waitText,
    isAnswered: true,
  };
}

/** The caption for when an Availability Zone is down but a write quorum remains. */
function zoneDownCaption(
  moment: QuestionMoment,
  { reachable, writeQuorum }: GroupQuorumStatus,
  zone: string,
): QuestionCaption {
  const last = pastInterventions(moment).at(-1);
  if (last?.act.op === 'restore')
    return nodeRestartedCaption(moment, last.act.target, last.at.timeUs);
  const { view, group } = moment;
  const alive = group.segments.filter(({ host }) => {
    const node = findHostView(view, host);
    return node && isNodeReachable(node);
  });
  const target = alive.at(-1)?.host;
  return {
    headline: `Availability Zone ${zone} is down. Writes continue.`,
    detail: `${capitalize(spellCount(reachable, 'storage node'))} are left, and the write quorum is ${spellNumber(writeQuorum)}. What if one more fails?`,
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
  if (reachable === writeQuorum - 1) return writeQuorumLostCaption(moment, status, writer.id);
  if (reachable < writeQuorum) return null;
  const [zone] = downZoneIds(view);
  if (zone) return zoneDownCaption(moment, status, zone);
  return {
    headline:
      reachable === copies
        ? 'Each Availability Zone (AZ) holds two of the six copies.'
        : `${reachable} of ${copies} storage nodes are up.`,
    detail:
      'An AZ is one or more data centers with their own power and network. What if one fails?',
    action: killZoneAction(),
  };
}

/** The question "What if an Availability Zone fails?" */
export const zoneFailureQuestion: Question = {
  opening,
  caption,
  createRenderer: (measure) => createSixNodeRenderer(measure),
};
