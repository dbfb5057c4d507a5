/**
 * Shows how a lost segment is repaired (SIGMOD'17 §2.2, SIGMOD'18 §4.1). The user kills a
 * storage node and watches a membership change copy its segment to a spare node while writes
 * continue.
 *
 * `active-repairs.ts` and `last-repair.ts` extract the current and completed repairs from a moment.
 * `picture.ts` labels them. This file defines the run and the captions.
 */

import { remedyButton } from '../../../analysis/wording/remedy.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import type { NoteOf } from '../../../sim/aurora/notes/notes.ts';
import type { HostView } from '../../../sim/aurora/view/view.ts';
import { millis, seconds } from '../../../sim/engine/time.ts';
import {
  suggestReconnect,
  suggestRestartWithZone,
} from '../../../status/cluster/suggested-actions.ts';
import {
  areNodesConnected,
  currentWriter,
  findHostView,
  isDownOrDestroyed,
  isNodeReachable,
  isNodeRestarting,
} from '../../../status/components/nodes.ts';
import { formatCount, formatList } from '../../../text/format.ts';
import { createQuestionRenderer } from '../../kit/cluster-renderer.ts';
import { UNTIL_APPLIED } from '../../kit/pause-conditions.ts';
import type {
  PauseCondition,
  Question,
  QuestionAction,
  QuestionCaption,
  QuestionMoment,
  QuestionOpening,
} from '../../kit/question.ts';
import { sixCopiesRun } from '../../kit/six-copies-run.ts';
import {
  type ActiveRepair,
  activeRepairsOf,
  downHostsInGroup,
  spareHostsFor,
} from './active-repairs.ts';
import {
  type CompletedRepair,
  lastCompletedRepair,
  newestReplacementSegment,
} from './last-repair.ts';
import { chooseRepairPicture } from './picture.ts';
import { prediction } from './prediction.ts';

/**
 * The playback rate: slow enough to show the failure detection delay, and fast enough to copy 10 GB
 * in a few seconds.
 */
const RATE_US = seconds(2.4);
/**
 * A segment is copied in 16 parts. Playback pauses at this part so that the caption can name the
 * source node.
 */
const PAUSE_AT_COPY_PART = 10;

/**
 * Opens a cluster with a spare node in each AZ. The workload is light, because a repair spans
 * several simulated seconds.
 */
const opening = (): QuestionOpening => ({
  run: sixCopiesRun({ hostsPerZone: 3, workload: { perSecond: 20 } }),
  at: { timeUs: 60_000, n: 0 },
  rateUs: RATE_US,
});

const untilPartlyCopied: PauseCondition = {
  matches: ({ notes }) =>
    notes.some((note) => note.type === 'copied' && note.part >= PAUSE_AT_COPY_PART),
  timeoutUs: seconds(20),
};

/**
 * Pauses when the membership change completes (`forward`) or is reversed (`back`), after a short
 * delay for the update to reach the writer.
 */
const untilMembershipSettles = (step: NoteOf<'membership'>['step']): PauseCondition => ({
  matches: ({ notes }) => notes.some((note) => note.type === 'membership' && note.step === step),
  lingerUs: millis(50),
  timeoutUs: seconds(20),
});

const crashAct = (target: string): Act => ({ op: 'crash', target });

const KILL_A2: QuestionAction = { label: 'Kill A2', acts: [crashAct('A2')], until: UNTIL_APPLIED };

/**
 * Returns the caption for a node that is down but not yet being replaced, or null if no node is
 * down.
 */
function unresponsiveNodeCaption(
  dead: readonly HostView[],
  { view, group }: QuestionMoment,
): QuestionCaption | null {
  const [first] = dead;
  if (!first) return null;
  const { id, az } = first;
  if (!spareHostsFor(view, group).some((host) => host.az === az && !isDownOrDestroyed(host))) {
    return {
      id: 'repair.no-spare',
      step: 'A node fails',
      headline: `No spare node can replace ${id}.`,
      detail: `Every other storage node in AZ ${az} is down or already holds a segment.`,
      subject: {
        parts: [`machine:${id}`],
        label: 'the missing copy',
        phrase: 'No spare node',
      },
      claim: { unreachable: [id] },
    };
  }
  return {
    id: 'repair.unresponsive',
    step: 'A node fails',
    headline: `${id} is not responding, but is not replaced yet.`,
    detail: 'It may only be slow. After a timeout, a spare node takes its place.',
    subject: {
      parts: [`machine:${id}`],
      label: 'silent, but still a member',
      phrase: 'not responding',
    },
    claim: { unreachable: [id], repairs: 0 },
    action: { label: 'Continue', until: untilPartlyCopied },
  };
}

function cutOffCaption({ id, isolated }: HostView): QuestionCaption {
  const { label, acts } = remedyButton(suggestReconnect(id));
  const until = untilMembershipSettles('forward');
  return {
    id: 'repair.cut-off',
    step: 'Repair',
    headline: `${id} cannot reach its source, so the copy is paused.`,
    detail: 'Parts that have arrived are not sent again.',
    subject: { parts: [`machine:${id}`], label: 'unfinished copy', phrase: 'the copy' },
    claim: { replacement: id },
    action: isolated ? { label, acts, until } : { label: 'Continue', until },
  };
}

function activeRepairCaption(
  { oldHost, replacement, source }: ActiveRepair,
  { view }: QuestionMoment,
): QuestionCaption {
  const detail =
    'Writes continue during this membership change. Each must reach a write quorum of both the old six and the new six.';
  const isDead = (id: string | null): boolean => {
    const host = findHostView(view, id);
    return host !== undefined && isDownOrDestroyed(host);
  };
  const continueAction = { label: 'Continue', until: untilMembershipSettles('forward') };
  const newHost = findHostView(view, replacement.host);
  if (newHost && isDownOrDestroyed(newHost)) {
    // The AZ has no other spare node, so waiting would never end.
    const { label, acts } = remedyButton(suggestRestartWithZone(view, newHost));
    return {
      id: 'repair.stalled',
      step: 'Repair',
      headline: `${replacement.host} is down too, so the repair is stalled.`,
      detail,
      subject: {
        parts: [`machine:${replacement.host}`],
        label: 'the unfinished copy',
        phrase: 'down too',
      },
      claim: { down: [replacement.host], replacement: replacement.host },
      action: { ...continueAction, label, acts },
    };
  }
  if (source && isDead(source)) {
    return {
      id: 'repair.source-down',
      step: 'Repair',
      headline: `${source} is down too. Another peer will continue the copy.`,
      detail: 'A segment is copied in parts. Parts that have arrived are not sent again.',
      subject: {
        parts: [`machine:${replacement.host}`, `machine:${source}`],
        label: 'will copy from another peer',
        phrase: 'Another peer',
      },
      claim: { down: [source], replacement: replacement.host },
      action: continueAction,
    };
  }
  if (newHost && source && !areNodesConnected(view, source, newHost.id))
    return cutOffCaption(newHost);
  if (!isDead(oldHost)) {
    return {
      id: 'repair.reversible',
      step: 'Repair',
      headline: `${oldHost} came back before ${replacement.host} finished copying.`,
      detail: 'The old set of six is still valid, so the membership change can be reversed.',
      subject: {
        parts: [`machine:${oldHost}`, `machine:${replacement.host}`],
        label: 'the original segment',
        phrase: 'came back',
      },
      claim: { notDown: [oldHost], replacement: replacement.host },
      action: { label: 'Continue', until: untilMembershipSettles('back') },
    };
  }
  return {
    id: source ? 'repair.copying' : 'repair.replacing',
    step: 'Repair',
    headline: source
      ? `${replacement.host} is copying the segment from ${source}.`
      : `${replacement.host} is replacing ${oldHost}.`,
    detail,
    subject: {
      parts: [`machine:${replacement.host}`, `machine:${source ?? oldHost}`, 'messages:gossip'],
      label: 'the new copy, filling up',
      phrase: replacement.host,
    },
    claim: {
      replacement: replacement.host,
      ...(source && { notDown: [source], showsCopying: { from: source, to: replacement.host } }),
    },
    action: { label: 'Finish the repair', until: untilMembershipSettles('forward') },
  };
}

function completedRepairCaption({
  host,
  sources,
  durationUs,
  gossipPeer,
}: CompletedRepair): QuestionCaption {
  const repairSeconds = Math.round(durationUs / seconds(1));
  const transfer = gossipPeer ? { from: gossipPeer, to: host } : null;
  const from = sources.length > 0 ? formatList(sources) : 'its peers';
  const gossip = gossipPeer
    ? `It got the newest redo records from ${gossipPeer} by gossip, which is how peers fill small gaps.`
    : 'Peers fill small gaps by gossip.';
  return {
    id: 'repair.copied',
    step: 'Result',
    headline: `${host} copied the 10 GB segment from ${from} in ${formatCount(repairSeconds, 'second')}.`,
    detail: `${gossip} The repair needed no operator.`,
    subject: {
      parts: [`machine:${host}`],
      label: 'the finished copy',
      phrase: `${host} copied`,
    },
    claim: {
      repairs: 0,
      members: [host],
      copied: { from: sources, to: host },
      repairSeconds,
      ...(transfer && { gossiped: transfer, showsGossip: transfer }),
    },
    isAnswered: true,
  };
}

/** Returns the caption shown when no node of the group is down and no repair is in progress. */
function healthyGroupCaption(moment: QuestionMoment): QuestionCaption {
  const { view, group, run } = moment;
  const repair = lastCompletedRepair(moment);
  if (repair) return completedRepairCaption(repair);
  const newest = newestReplacementSegment(moment);
  if (newest) {
    return {
      id: 'repair.replaced',
      step: 'Result',
      headline: `${newest.host} now holds the sixth segment.`,
      detail: 'The repair needed no operator.',
      subject: {
        parts: [`machine:${newest.host}`],
        label: 'the new sixth copy',
        phrase: 'now holds',
      },
      claim: { repairs: 0, members: [newest.host] },
      isAnswered: true,
    };
  }
  const startingHost = view.hosts.find(isNodeRestarting);
  if (startingHost) {
    return {
      id: 'repair.restarting',
      step: 'Repair',
      headline: `${startingHost.id} is restarting.`,
      detail: 'Its data is still on its disk.',
      subject: {
        parts: [`machine:${startingHost.id}`],
        label: 'restarting, with its data',
        phrase: 'restarting',
      },
      claim: { starting: [startingHost.id] },
      action: { label: 'Continue', until: { matches: () => false, timeoutUs: seconds(0.5) } },
    };
  }
  const lastRestore = run.interventions.findLast(
    ({ act, at }) =>
      act.op === 'restore' &&
      at.timeUs <= view.timeUs &&
      group.segments.some(({ host }) => host === act.target),
  );
  if (lastRestore?.act.op === 'restore') {
    const { target } = lastRestore.act;
    return {
      id: 'repair.kept',
      step: 'Result',
      headline: `${target} is back and keeps its segment.`,
      detail: 'It catches up by gossip. Any unfinished replacement is canceled.',
      subject: {
        parts: [`machine:${target}`],
        label: 'back: no replacement needed',
        phrase: 'is back',
      },
      claim: { members: [target] },
      action: {
        label: `Kill ${target} again`,
        acts: [crashAct(target)],
        until: untilMembershipSettles('forward'),
      },
      isAnswered: true,
    };
  }
  return {
    id: 'repair.intro',
    step: 'A node fails',
    headline: 'Six segments with the same 10 GB form a protection group.',
    detail: 'Each segment is on a different storage node. What if a node never comes back?',
    subject: { parts: ['nodes'], label: 'one group’s nodes', phrase: 'the same 10 GB' },
    claim: { liveSegments: 6, showsWires: 6 },
    action: KILL_A2,
  };
}

function caption(moment: QuestionMoment): QuestionCaption | null {
  const { view, group } = moment;
  const writer = currentWriter(view);
  if (!writer || !isNodeReachable(writer) || !group.writesOk) return null;
  const [repair] = activeRepairsOf(group);
  return repair
    ? activeRepairCaption(repair, moment)
    : (unresponsiveNodeCaption(downHostsInGroup(view, group), moment) ??
        healthyGroupCaption(moment));
}

export const question: Question = {
  steps: ['Predict', 'A node fails', 'Repair', 'Result'],
  prediction: { ...prediction, test: () => KILL_A2 },
  opening,
  caption,
  createRenderer: (measure) => createQuestionRenderer(measure, chooseRepairPicture),
};
