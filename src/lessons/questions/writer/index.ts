/**
 * Shows a failover. The user kills the writer, and a replica finds the VCL from a read quorum,
 * raises the epoch to fence the old writer, and continues on the same storage nodes (SIGMOD'17
 * §4.3).
 *
 * This file defines the run and its captions. `picture.ts` chooses the labels, and `recovery-progress.ts`
 * derives the progress of recovery from the run's events.
 */

import type { Run } from '../../../scenario/run.ts';
import { SIX_COPIES_PRESET } from '../../../scenario/six-copies.ts';
import type { InstanceView } from '../../../sim/aurora/view/view.ts';
import { millis, seconds } from '../../../sim/engine/time.ts';
import { FAILOVER_DELAY_TEXT, isFailoverPending } from '../../../status/cluster/failover-target.ts';
import {
  currentWriter,
  findRecoveringInstance,
  isDownOrDestroyed,
  isNodeReachable,
  isNodeRestarting,
  runningReplicas,
} from '../../../status/components/nodes.ts';
import {
  OMITTED_FAILOVER_STEPS,
  PUBLISHED_FAILOVER,
  PUBLISHED_FAILOVER_TEXT,
} from '../../../text/failover-time.ts';
import { capitalize, formatCount, formatList, plural } from '../../../text/format.ts';
import { createQuestionRenderer } from '../cluster-renderer.ts';
import { nodeDisplayName } from '../describe-nodes.ts';
import { UNTIL_APPLIED } from '../pause-conditions.ts';
import type {
  Question,
  QuestionAction,
  QuestionCaption,
  QuestionMoment,
  QuestionOpening,
} from '../question.ts';
import { updateRowAction } from '../write-acts.ts';
import { chooseFailoverPicture } from './picture.ts';
import { prediction } from './prediction.ts';
import { recoveryCaption, UNTIL_READ_QUORUM } from './recovery-captions.ts';
import {
  failoverDurationUs,
  type RecoveryProgress,
  recoveryProgressAt,
} from './recovery-progress.ts';
import { nodesToSilence, SETUP_ACTS, unblockGossip } from './uneven-logs.ts';

const RATE_US = 500;

/**
 * Opens a cluster with two replicas: one to be promoted, and one that keeps serving reads. It pauses
 * with redo records in flight, so that recovery has to decide what becomes of them.
 */
const opening = (): QuestionOpening => ({
  run: {
    scenario: { ...SIX_COPIES_PRESET, config: { ...SIX_COPIES_PRESET.config, replicas: 2 } },
    seed: 114,
    interventions: SETUP_ACTS.map((act, i) => ({ at: { timeUs: 4_190 + i, n: 0 }, act })),
  },
  at: { timeUs: 4_200, n: 0 },
  rateUs: RATE_US,
  until: {
    matches: ({ notes }) => notes.some(({ type }) => type === 'persisted'),
    timeoutUs: millis(4),
  },
});

const KILL_WRITER: QuestionAction = {
  label: 'Kill the writer',
  acts: [{ op: 'crash', target: 'W' }],
  // The redo records in flight still reach the disks.
  until: { ...UNTIL_APPLIED, timeoutUs: millis(2), rateUs: millis(2) },
};

/** The caption shown while the original writer is still running. */
function healthyWriterCaption({ view }: QuestionMoment): QuestionCaption {
  const replicas = runningReplicas(view).map(({ id }) => id);
  return {
    headline: 'Every write goes through one writer.',
    detail:
      replicas.length === 0
        ? 'No read replica is available for a failover.'
        : `${formatList(replicas)} ${plural(replicas.length, 'is a read replica', 'are read replicas')}. If the writer crashes, a failover promotes a replica. What is lost?`,
    action: KILL_WRITER,
  };
}

const lostCommitsCaption = (count: number): QuestionCaption => ({
  headline: plural(count, 'A committed write was lost.', `${count} committed writes were lost.`),
  detail: `Recovery could not reach any storage node that had ${plural(count, 'it', 'them')}.`,
});

/** Plays faster than the opening, because the new writer may first have to read pages. */
function firstWrite(label: string, writer: string, run: Run): QuestionAction {
  const { acts, until } = updateRowAction(writer, run);
  return {
    label,
    acts: [...unblockGossip(run), ...acts],
    until: { ...until, rateUs: 2 * RATE_US },
  };
}

/** The caption shown when a promoted replica has opened the volume. */
function promotedCaption({ id, epoch }: InstanceView, moment: QuestionMoment): QuestionCaption {
  const { run } = moment;
  const durationUs = failoverDurationUs(moment, id);
  const pauseText =
    durationUs === null
      ? ''
      : `Writes paused for ${formatCount(Math.round(durationUs / seconds(1)), 'second')}, omitting ${OMITTED_FAILOVER_STEPS}. `;
  return {
    leadIn: [
      {
        headline: `${id} opens the volume without replaying the log.`,
        detail: `Storage nodes apply redo records themselves. ${id} brought a write quorum up to date, and raised the epoch to ${epoch}. Nodes reject the old writer’s lower number: that is fencing.`,
      },
    ],
    headline: `Failover: ${id} is promoted, and no commit is lost.`,
    detail: `${pauseText}${PUBLISHED_FAILOVER_TEXT}`,
    assumptions: `This run times only failure detection and recovery, which replays no log. On AWS, the promoted replica also restarts, and clients wait for DNS to change. The incidents and the failover drill simulate both. A real failover is ${PUBLISHED_FAILOVER.range} (${PUBLISHED_FAILOVER.title}).`,
    action: firstWrite(`Write to ${id}`, id, run),
    isAnswered: true,
  };
}

/** The caption shown when a restarted or newly created writer has opened the volume. */
const recoveredCaption = (
  { id }: InstanceView,
  progress: RecoveryProgress,
  { run }: QuestionMoment,
): QuestionCaption => ({
  headline: `${capitalize(nodeDisplayName(id))} has recovered, and no commit is lost.`,
  detail: `It kept every record up to LSN ${progress.points?.vdl}, the new VDL. It replays no log.`,
  action: firstWrite('Update a row', id, run),
  isAnswered: true,
});

function writerDownCaption(progress: RecoveryProgress, moment: QuestionMoment): QuestionCaption {
  const text = {
    headline: 'The writer is down. The storage nodes still have the data.',
    detail: FAILOVER_DELAY_TEXT,
  };
  const targets = nodesToSilence(moment, progress.lastLsn);
  if (targets.length === 0)
    return { ...text, action: { label: 'Next step', until: UNTIL_READ_QUORUM } };
  return {
    leadIn: [text],
    headline: 'The last write reached four segments, a write quorum.',
    detail:
      'The other two missed it, and this run blocks gossip, so they stay behind. What if two of the four fail before recovery?',
    action: {
      label: `Kill ${formatList(targets)}`,
      acts: targets.map((target) => ({ op: 'crash', target })),
      until: UNTIL_READ_QUORUM,
    },
  };
}

/** The caption shown from the crash until the next write. */
function failoverCaption(
  progress: RecoveryProgress,
  moment: QuestionMoment,
): QuestionCaption | null {
  const { view, group } = moment;
  const recovering = findRecoveringInstance(view);
  if (recovering) return group.writesOk ? recoveryCaption(recovering, progress, moment.run) : null;
  const writer = currentWriter(view);
  if (!writer) return null;
  if (isDownOrDestroyed(writer) && isFailoverPending(view) && group.writesOk)
    return writerDownCaption(progress, moment);
  if (!isNodeReachable(writer) || !group.writesOk || !progress.points) return null;
  if (moment.lostCommitCount > 0) return lostCommitsCaption(moment.lostCommitCount);
  const isPromoted = writer.id.startsWith('R') && writer.id !== progress.oldWriter;
  return isPromoted ? promotedCaption(writer, moment) : recoveredCaption(writer, progress, moment);
}

function caption(moment: QuestionMoment): QuestionCaption | null {
  const progress = recoveryProgressAt(moment);
  if (progress) return failoverCaption(progress, moment);
  const { view, group, run } = moment;
  const writer = currentWriter(view);
  if (!writer || !isNodeReachable(writer)) return null;
  const isDegraded = view.hosts.some((host) => isDownOrDestroyed(host) || isNodeRestarting(host));
  const hasJustWritten = group.writesOk && run.interventions.at(-1)?.act.op === 'sql';
  if (isDegraded && !hasJustWritten) return null;
  if (moment.lostCommitCount > 0) return lostCommitsCaption(moment.lostCommitCount);
  if (writer.id === 'W') return healthyWriterCaption(moment);
  return {
    headline: `${writer.id} now writes to the same storage nodes.`,
    detail:
      'No commit was lost, and the volume was not copied. The nodes reject the old writer’s epoch.',
    isAnswered: true,
  };
}

/** The question "What if the writer crashes?" */
export const question: Question = {
  prediction: { ...prediction, test: () => KILL_WRITER },
  opening,
  caption,
  createRenderer: (measure) => createQuestionRenderer(measure, chooseFailoverPicture),
};
