/**
 * Shows a failover. The reader chooses when the writer crashes during a write. A replica finds the
 * VCL from a read quorum, raises the epoch to fence the old writer, and continues on the same storage
 * nodes (SIGMOD'17 §4.3).
 *
 * This file chooses the captions. `crash-moments.ts` defines the runs, `endings.ts` says what became
 * of the write, `picture.ts` chooses the labels, and `recovery-progress.ts` derives the progress of
 * recovery from the run's events.
 */

import { targetRestarts } from '../../../sim/aurora/settings/promotion.ts';
import type { InstanceView } from '../../../sim/aurora/view/view.ts';
import { seconds } from '../../../sim/engine/time.ts';
import { isFailoverPending } from '../../../status/cluster/failover-target.ts';
import {
  currentWriter,
  findRecoveringInstance,
  findRestartingTarget,
  isDownOrDestroyed,
  isNodeReachable,
  isNodeRestarting,
  reachableWriter,
  runningReplicas,
} from '../../../status/components/nodes.ts';
import {
  DNS_DELAY_TEXT,
  FAILOVER_DELAY_TEXT,
  OMITTED_FAILOVER_STEPS,
  PUBLISHED_FAILOVER,
  PUBLISHED_FAILOVER_TEXT,
} from '../../../text/failover-time.ts';
import { formatCount, formatList, plural, spellNumber } from '../../../text/format.ts';
import { partsOf } from '../../../text/subject.ts';
import { quoteWord } from '../../../text/word.ts';
import { REOPENED, WRITER_DOWN } from '../../captions/library/failover.ts';
import { crashActs } from '../../fault-acts.ts';
import { createQuestionRenderer } from '../../kit/cluster-renderer.ts';
import type { CaptionText, Question, QuestionCaption, QuestionMoment } from '../../kit/question.ts';
import { clusterStatusCaption } from '../../kit/status-caption.ts';
import { readWordAct, untilResult } from '../../story/word-requests.ts';
import { wordAt, wordIn } from '../../story/word-run.ts';
import {
  CRASH_MOMENTS,
  canChooseMoment,
  crashAt,
  KILL_WRITER,
  opening,
  pauseAfterKill,
} from './crash-moments.ts';
import { awaitsReadBack, endingCaption } from './endings.ts';
import { chooseFailoverPicture } from './picture.ts';
import { prediction } from './prediction.ts';
import { recoveryCaption, UNTIL_READ_QUORUM } from './recovery-captions.ts';
import {
  failoverDurationUs,
  type RecoveryProgress,
  recoveryProgressAt,
} from './recovery-progress.ts';
import { nodesWithLastWrite } from './uneven-logs.ts';

function momentCaption({ run }: QuestionMoment): QuestionCaption {
  const options = CRASH_MOMENTS.map((crash) => ({
    label: crash.label,
    opensRun: crashAt(run, crash),
  }));
  return {
    id: 'writer.choose',
    step: 'Crash',
    claim: { hasWriter: true },
    headline: 'Does recovery keep a write that only some nodes have?',
    detail:
      'Each node that saves it adds a copy, and a commit needs four. Choose when the writer crashes.',
    subject: {
      parts: ['records', 'messages:redo'],
      label: 'the write’s copies',
      phrase: 'a copy',
    },
    options,
    action: options[0],
  };
}

function healthyWriterCaption({ view }: QuestionMoment): QuestionCaption {
  const replicas = runningReplicas(view).map(({ id }) => id);
  return {
    id: 'writer.healthy',
    claim: { hasWriter: true },
    headline: 'Every write goes through one writer.',
    detail:
      replicas.length === 0
        ? 'No read replica is available for a failover.'
        : `${formatList(replicas)} ${plural(replicas.length, 'is a read replica', 'are read replicas')}. If the writer crashes, a failover promotes a replica. What is lost?`,
    subject: { parts: ['machine:W'], label: 'the only writer', phrase: 'one writer' },
    action: KILL_WRITER,
  };
}

const lostCommitsCaption = (count: number): QuestionCaption => ({
  id: 'writer.commit-lost',
  claim: { keepsCommits: false },
  headline: plural(count, 'A committed write was lost.', `${count} committed writes were lost.`),
  detail: `Recovery could not reach any storage node that had ${plural(count, 'it', 'them')}.`,
  subject: { parts: ['logs'], label: 'committed, but not recovered', phrase: 'lost' },
});

function describePause(writer: string, moment: QuestionMoment): string {
  const durationUs = failoverDurationUs(moment, writer);
  if (durationUs === null) return PUBLISHED_FAILOVER_TEXT;
  const pause = `Writes paused for ${formatCount(Math.round(durationUs / seconds(1)), 'second')}`;
  return targetRestarts(moment.run.scenario.config)
    ? `${pause}, mostly to notice the crash and restart ${writer}. ${DNS_DELAY_TEXT}`
    : `${pause}, omitting ${OMITTED_FAILOVER_STEPS}. ${PUBLISHED_FAILOVER_TEXT}`;
}

/** Explains how a promoted replica has opened the volume. */
function promotedTexts(
  { id, epoch }: InstanceView,
  moment: QuestionMoment,
): readonly [opened: CaptionText, promoted: CaptionText] {
  return [
    {
      id: 'writer.opened',
      step: 'Failover',
      claim: { writer: id, epoch, showsText: [`epoch ${epoch}`] },
      headline: `${id} raises the volume’s epoch to ${epoch}.`,
      detail:
        'Every request carries this number. The storage nodes now reject the old writer’s lower one: that is fencing.',
      subject: {
        parts: [`machine:${id}`, 'wires'],
        label: `epoch ${epoch} fences the old writer`,
        phrase: 'epoch',
      },
      more: ['Before it opened the volume, it brought a write quorum up to date.'],
    },
    {
      ...REOPENED.caption({ writer: id, isRestart: false }),
      id: 'writer.promoted',
      headline: `Only now does the new writer, ${id}, accept writes.`,
      step: 'Failover',
      claim: { writer: id, keepsCommits: true, showsRecoveredVdl: true },
      detail: describePause(id, moment),
      more: [
        `Recovery replays no log. The incidents and the failover drill also simulate the clients’ wait for DNS. A real failover is ${PUBLISHED_FAILOVER.range} (${PUBLISHED_FAILOVER.title}).`,
      ],
    },
  ];
}

/** The caption shown when a promoted, restarted or newly created writer has opened the volume. */
function openedCaption(
  writer: InstanceView,
  progress: RecoveryProgress,
  moment: QuestionMoment,
): QuestionCaption {
  const recovered = {
    ...REOPENED.caption({ writer: writer.id, isRestart: writer.id === progress.oldWriter }),
    id: 'writer.recovered',
    step: 'Failover',
    claim: { writer: writer.id, keepsCommits: true, showsRecoveredVdl: true },
    detail: `It kept every record up to LSN ${progress.points?.vdl}, the new VDL. It replays no log.`,
  };
  const ending = endingCaption(progress, moment);
  if (!ending) return { ...recovered, isAnswered: true };
  if (!awaitsReadBack(moment)) return ending;
  const isPromoted = writer.id.startsWith('R') && writer.id !== progress.oldWriter;
  const [opened, promoted] = promotedTexts(writer, moment);
  return {
    ...(isPromoted ? { ...promoted, leadIn: [opened] } : recovered),
    action: { label: 'Read your row', acts: [readWordAct(writer.id)], until: untilResult(1_000) },
  };
}

function writerDownCaption(progress: RecoveryProgress, moment: QuestionMoment): QuestionCaption {
  const text = {
    ...WRITER_DOWN.caption({ writer: moment.view.endpoint.writer }),
    id: 'writer.down',
    step: 'Crash',
    detail: FAILOVER_DELAY_TEXT,
  };
  const hosts = nodesWithLastWrite(moment, progress.lastLsn);
  const wait = { label: 'Next step', until: UNTIL_READ_QUORUM };
  if (findRestartingTarget(moment.view))
    return { ...(clusterStatusCaption(moment) ?? text), step: 'Crash', action: wait };
  if (hosts.length === 0) return { ...text, action: wait };
  const targets = hosts.slice(0, 2);
  const isQuorum = hosts.length >= progress.writeQuorum;
  const written = quoteWord(wordAt(moment));
  return {
    more: [FAILOVER_DELAY_TEXT],
    id: 'writer.reached',
    step: 'Crash',
    claim: { hasWriter: false, lastCommit: { segments: hosts.length } },
    headline: `The writer is down, and ${written} is on ${spellNumber(hosts.length)} segments.`,
    detail: `That is ${isQuorum ? 'a' : 'short of a'} write quorum. The others missed it, and this run blocks gossip, by which nodes catch up. What if ${formatList(targets)} fail too?`,
    subject: {
      parts: partsOf('record', hosts),
      label: `${spellNumber(hosts.length)} copies outlive the writer`,
      phrase: `${spellNumber(hosts.length)} segments`,
    },
    action: {
      label: `Kill ${formatList(targets)}`,
      acts: crashActs(targets),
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
  return openedCaption(writer, progress, moment);
}

function caption(moment: QuestionMoment): QuestionCaption | null {
  if (canChooseMoment(moment)) return momentCaption(moment);
  const progress = recoveryProgressAt(moment);
  if (progress) return failoverCaption(progress, moment);
  const { view, group, run } = moment;
  const writer = reachableWriter(view);
  if (!writer) return null;
  const isDegraded = view.hosts.some((host) => isDownOrDestroyed(host) || isNodeRestarting(host));
  const hasJustWritten = group.writesOk && run.interventions.at(-1)?.act.op === 'sql';
  if (isDegraded && !hasJustWritten) return null;
  if (moment.lostCommitCount > 0) return lostCommitsCaption(moment.lostCommitCount);
  if (writer.id === 'W') return healthyWriterCaption(moment);
  return {
    id: 'writer.next-write',
    step: 'Result',
    claim: { writer: writer.id, keepsCommits: true },
    headline: `${writer.id} now writes to the same storage nodes.`,
    detail:
      'No commit was lost, and the volume was not copied. The nodes reject the old writer’s epoch.',
    subject: {
      parts: [`machine:${writer.id}`, 'wires'],
      label: 'the current writer',
      phrase: writer.id,
    },
    isAnswered: true,
  };
}

export const question: Question = {
  steps: ['Predict', 'Crash', 'Recovery', 'Failover', 'Result'],
  prediction,
  opening,
  pauseAfter: pauseAfterKill,
  caption,
  createRenderer: (measure) => createQuestionRenderer(measure, chooseFailoverPicture),
  wordIn,
};
