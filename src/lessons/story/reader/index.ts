/**
 * Shows how far behind read replicas are (SIGMOD'17 §4.2.4). The user slows down a replica
 * and writes the word, which commits as fast as before. The replica returns the old value, and then
 * the new one.
 *
 * `lag-history.ts` derives the lag from recent events. This file defines the run and the captions
 * about the replica's speed, and `word-steps.ts` those about the word.
 */

import { PUBLISHED_REPLICA_LAG_TEXT } from '../../../scenario/published.ts';
import type { Intervention } from '../../../sim/aurora/intervention.ts';
import type { AuroraNote } from '../../../sim/aurora/notes/notes.ts';
import type { InstanceView } from '../../../sim/aurora/view/view.ts';
import { millis } from '../../../sim/engine/time.ts';
import {
  isDownOrDestroyed,
  isNodeReachable,
  isNodeRestarting,
  isUp,
  nodeStatus,
  reachableWriter,
} from '../../../status/components/nodes.ts';
import type { ActionLine } from '../../../text/caption.ts';
import { formatMillis } from '../../../text/time.ts';
import { restartActs } from '../../fault-acts.ts';
import { pastInterventions } from '../../kit/observations.ts';
import { untilNotes } from '../../kit/pause-conditions.ts';
import type {
  PauseCondition,
  Question,
  QuestionAction,
  QuestionCaption,
  QuestionMoment,
  QuestionOpening,
} from '../../kit/question.ts';
import { createWordRun, isOrderAct, WHOLE_CACHE_PAGES, wordIn } from '../word-run.ts';
import {
  HIGH_LAG_US,
  isAsFast,
  medianWaitUs,
  type ReplicaLagHistory,
  replicaLagHistory,
  replicaLagUs,
} from './lag-history.ts';
import { createRenderer } from './picture.ts';
import { prediction } from './prediction.ts';
import { readLine, UNTIL_READ, wasRefused, withWordSteps } from './word-steps.ts';

const RATE_US = 500;
/**
 * The playback rate while the replica falls behind or catches up, which would take too long to
 * watch at the normal rate.
 */
const FAST_RATE_US = 2_000;
const LOW_LAG_US = 1_000;

/**
 * The replica has cached the reader's row, so the picture can show its value there. With this seed,
 * the slow replica still has the old value when its reply reaches the client.
 */
const opening = (): QuestionOpening => ({
  run: createWordRun(
    {
      connections: 12,
      cachePages: WHOLE_CACHE_PAGES,
      workload: { perSecond: 1_200, readPermille: 0, skewPermille: 0 },
    },
    [],
    18,
  ),
  at: { timeUs: 5_000, n: 0 },
  rateUs: RATE_US,
  until: { matches: () => false, timeoutUs: 1_800 },
});

const untilReplicaAdvances = (
  id: string,
  matchesLag: (lagUs: number) => boolean,
  times: number,
): PauseCondition => {
  const isAdvance = (note: AuroraNote): boolean =>
    note.type === 'read-view' && note.replica === id && matchesLag(note.lagUs);
  return { ...untilNotes(times, isAdvance, millis(9)), rateUs: FAST_RATE_US };
};

/** The replica, and the redo stream that it applies. */
const streamParts = (id: string) => [`machine:${id}`, 'messages:stream'] as const;

const slowDownAction = (id: string): QuestionAction => ({
  label: `Slow down ${id}`,
  line: {
    id: 'reader.slowing',
    headline: `${id} now runs ten times slower.`,
    claim: { slow: [id] },
    subject: { parts: streamParts(id) },
  },
  acts: [{ op: 'slow', target: id, on: true }],
  until: untilReplicaAdvances(id, (lagUs) => lagUs > HIGH_LAG_US, 2),
});

const catchUpAction = (id: string): QuestionAction => ({
  label: 'Let it catch up',
  line: {
    id: 'reader.speeding-up',
    headline: `${id} is fast again, but delayed redo comes first.`,
    claim: { notSlow: [id] },
    subject: { parts: streamParts(id) },
  },
  until: untilReplicaAdvances(id, (lagUs) => lagUs < LOW_LAG_US, 4),
});

const restoreSpeedAction = (id: string): QuestionAction => ({
  ...catchUpAction(id),
  acts: [{ op: 'slow', target: id, on: false }],
});

/** A restart changes an instance's speed too. */
const lastSpeedChange = (moment: QuestionMoment, id: string): Intervention | undefined =>
  pastInterventions(moment).findLast(
    ({ act }) => (act.op === 'slow' || act.op === 'restore') && act.target === id,
  );

/**
 * Returns the caption for a replica that has been running ten times slower than usual since
 * `sinceUs`. The slowdown affects only that replica's queries, not commits.
 */
function slowReplicaCaption(
  { replica, commits }: ReplicaLagHistory,
  sinceUs: number,
  lag: string,
): QuestionCaption {
  const before = commits.filter(({ atUs }) => atUs <= sinceUs);
  const since = commits.filter(({ atUs }) => atUs > sinceUs);
  const staleText = `Only queries sent to ${replica.id} see stale rows.`;
  const isLatencyUnchanged = since.length > 0 && isAsFast(since, before);
  return {
    id: 'reader.lagging',
    step: 'Write',
    subject: {
      parts: streamParts(replica.id),
      label: `slow replica: ${lag} behind`,
      phrase: 'Replica lag grows',
    },
    claim: { canWrite: true, replica: replica.id },
    headline: 'Replica lag grows, and the writer does not wait.',
    detail: isLatencyUnchanged
      ? `Commits still take ${formatMillis(medianWaitUs(since), 1)}. ${staleText}`
      : staleText,
    action: restoreSpeedAction(replica.id),
  };
}

function runningReplicaCaption(
  moment: QuestionMoment,
  history: ReplicaLagHistory,
): QuestionCaption {
  const { id } = history.replica;
  const speedChange = lastSpeedChange(moment, id);
  if (!speedChange) {
    return {
      id: 'reader.ready',
      subject: {
        parts: streamParts(id),
        label: 'replica: no storage of its own',
        phrase: 'shares the writer’s storage',
      },
      claim: { replica: id },
      headline: `Read replica ${id} shares the writer’s storage.`,
      detail:
        'It applies the writer’s stream of redo records to its own cache. What if it slows down?',
      action: slowDownAction(id),
    };
  }
  const lagUs = replicaLagUs(history, moment.view.timeUs);
  const lag = formatMillis(lagUs, 1);
  if (speedChange.act.op === 'slow' && speedChange.act.on)
    return slowReplicaCaption(history, speedChange.at.timeUs, lag);
  if (lagUs > HIGH_LAG_US) {
    return {
      id: 'reader.catching-up',
      subject: {
        parts: streamParts(id),
        label: `replica: ${lag} behind`,
        phrase: 'catching up',
      },
      claim: { up: [id] },
      headline: `${id} is catching up.`,
      detail: 'The redo records sent while it was slow have yet to arrive.',
      action: catchUpAction(id),
    };
  }
  return {
    id: 'reader.caught-up',
    subject: { parts: [`machine:${id}`], label: `replica: ${lag} behind`, phrase: 'caught up' },
    claim: { up: [id], showsText: [lag] },
    headline: `${id} has caught up: replica lag is ${lag}.`,
    detail: `AWS measured ${PUBLISHED_REPLICA_LAG_TEXT} on real clusters under load (SIGMOD 2017, Table 4).`,
  };
}

function absentReplicaCaption(replica: InstanceView): QuestionCaption {
  const { id } = replica;
  const line: ActionLine = {
    id: 'reader.restarting',
    headline: `${id} restarts, copying no data.`,
    claim: { notDown: [id] },
    subject: { parts: [`machine:${id}`] },
  };
  const until = {
    ...untilReplicaAdvances(id, () => true, 3),
    timeoutUs: millis(300),
    rateUs: millis(40),
  };
  if (isDownOrDestroyed(replica))
    return {
      id: 'reader.down',
      subject: {
        parts: ['machine:W', `machine:${id}`],
        label: 'writer: still committing',
        phrase: 'Writes continue',
      },
      claim: { down: [id] },
      headline: `${id} is down. Writes continue.`,
      detail: 'A read replica holds only a cache, so no data is lost.',
      action: { label: `Restart ${id}`, line, acts: restartActs([id]), until },
    };
  return {
    id: 'reader.starting',
    subject: { parts: [`machine:${id}`], label: 'replica: nothing to copy', phrase: id },
    claim: { starting: [id] },
    headline: `${id} is ${nodeStatus(replica).label}.`,
    detail: 'No data has to be copied, because it shares the writer’s storage.',
    action: { label: 'Continue', line, until },
  };
}

function caption(moment: QuestionMoment): QuestionCaption | null {
  const { view, group } = moment;
  const history = replicaLagHistory(moment);
  if (!history || reachableWriter(view)?.id !== 'W' || !group.writesOk) return null;
  if (view.hosts.some((host) => isDownOrDestroyed(host) || isNodeRestarting(host))) return null;
  const { replica } = history;
  if (isNodeReachable(replica) || wasRefused(moment)) {
    const lag = runningReplicaCaption(moment, history);
    return withWordSteps(moment, history, lag, slowDownAction(replica.id));
  }
  return isUp(replica) ? null : absentReplicaCaption(replica);
}

/** After the reader's own kill, the test stops at the slowdown, so that a caption explains the kill. */
function test(moment: QuestionMoment): QuestionAction {
  const { id, action } = caption(moment) ?? {};
  return id === 'reader.ready' && action ? action : slowDownAction('R1');
}

export const question: Question = {
  steps: ['Predict', 'Write', 'Read', 'Read again'],
  prediction: { ...prediction, test },
  pauseAfter: (act) => (isOrderAct(act, 'select') ? UNTIL_READ : undefined),
  lineAfter: (act) => (isOrderAct(act, 'select') ? readLine('R1') : undefined),
  opening,
  caption,
  createRenderer,
  wordIn,
};
