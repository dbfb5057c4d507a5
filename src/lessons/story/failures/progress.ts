/** How far the reader has come in “How many nodes can fail?”, whichever nodes they chose to kill. */

import { milestoneOf } from '../../../analysis/account/cluster/milestones.ts';
import { listBatches, phasesOfBatch } from '../../../analysis/account/cluster/repairs.ts';
import {
  BLOCKED_COMMIT_US,
  readHealingHistory,
} from '../../../analysis/healing/healing-history.ts';
import { groupQuorumStatus } from '../../../analysis/requests/write/group-status.ts';
import {
  advanceWriteLifecycle,
  type WriteLifecycle,
} from '../../../analysis/requests/write/write-lifecycle.ts';
import { hasCommitted } from '../../../analysis/requests/write/write-outcome.ts';
import { memoize } from '../../../base/memoize.ts';
import { wordOfAct } from '../../../scenario/acts/written-words.ts';
import type { AuroraNote } from '../../../sim/aurora/notes/notes.ts';
import {
  hostOfSegment,
  initialHostOf,
  type SegmentId,
} from '../../../sim/aurora/volume/topology.ts';
import { millis } from '../../../sim/engine/time.ts';
import { areNodesConnected, isNodeReachable } from '../../../status/components/nodes.ts';
import {
  isCrashAct,
  isRestartAct,
  isSelectAct,
  pastInterventions,
} from '../../kit/observations.ts';
import type { QuestionMoment } from '../../kit/question.ts';
import { eventsSince, findWordWrite, sentUs } from '../word-requests.ts';
import { wordAt } from '../word-run.ts';

/** Each write needs a new value, because an UPDATE that changes nothing logs no redo. */
const LATER_WORDS = ['lemon', 'peach', 'melon'];

/** A write that has a quorum commits in half this time. */
export const WRITE_TIMEOUT_US = millis(4);

export const hostOf = ({ run }: QuestionMoment, segment: SegmentId): string =>
  hostOfSegment(run.scenario.config, segment);

const notesSince = (moment: QuestionMoment, fromUs: number | undefined) =>
  eventsSince(moment, fromUs).flatMap(({ notes }) => notes);

/** Returns the gossip that has filled a gap in this very instant, so that it makes one step. */
function latestGossip(moment: QuestionMoment) {
  const fill = notesSince(moment, moment.position.timeUs).find(
    (note) => note.type === 'gossip-filled',
  );
  if (!fill) return null;
  const [from, to] = [hostOf(moment, fill.peer), hostOf(moment, fill.segment)];
  return areNodesConnected(moment.view, from, to) ? { from, to, hasPages: fill.byBlocks } : null;
}

/** Returns the nodes that have given their place to a spare, and the peer that it last copied from. */
const finishedRepairs = (moment: QuestionMoment, notes: readonly AuroraNote[]) =>
  moment.group.places.flatMap(({ slot, segment }) => {
    const from = initialHostOf(moment.run.scenario.config, moment.group.id, slot);
    const to = hostOf(moment, segment);
    if (from === to) return [];
    const copy = notes.findLast((note) => note.type === 'copied' && note.segment === segment);
    return { from, to, source: copy?.type === 'copied' ? hostOf(moment, copy.source) : null };
  });

export const progressOf = memoize((moment: QuestionMoment) => {
  const { view, group } = moment;
  const past = pastInterventions(moment);
  const acts = past.map(({ act }) => act);
  const words = acts.flatMap((act) => wordOfAct(act) ?? []);
  const write = findWordWrite(moment);
  const [fromUs = 0, toUs = 0] = [write?.sinceUs, write?.stages.at(-1)?.timeUs];
  const laterWord = LATER_WORDS.find((each) => !words.slice(-2).includes(each));
  const members = view.hosts.filter(({ id }) =>
    group.places.some(({ segment }) => hostOf(moment, segment) === id),
  );
  const notes = notesSince(moment, 0);
  const repairs = finishedRepairs(moment, notes);
  const isPending = write?.reply === null && !write.isInterrupted;
  const isPastOutage =
    repairs.length > 0 ||
    group.places.some(({ replacement }) => replacement) ||
    notes.some((note) => note.type === 'commit-returned' && note.waitedUs >= BLOCKED_COMMIT_US);
  const writeAgeUs = moment.position.timeUs - Math.max(toUs, sentUs(moment, 'update') ?? 0);
  return {
    ...groupQuorumStatus(view, group, write),
    up: members.filter(isNodeReachable).map(({ id }) => id),
    down: members.filter((host) => !isNodeReachable(host)).map(({ id }) => id),
    write,
    word: words.at(-1) ?? wordAt(moment),
    nextWord: (words.length > 0 && laterWord) || wordAt(moment),
    isCommitted: write !== null && hasCommitted(write),
    isPending,
    /** True once a stopped write has committed, or Aurora has begun a repair before that. */
    isPastOutage,
    /** True once the run has played on from that commit, so the picture no longer follows a write. */
    isRepairing: isPastOutage && !isPending && writeAgeUs > WRITE_TIMEOUT_US,
    repairs,
    gossip: latestGossip(moment),
    lastKillUs: past.findLast(({ act }) => isCrashAct(act))?.at.timeUs ?? 0,
    /** True if the reader restarted a machine while the write was under way. */
    hasWaited: past.some(
      ({ at, act }) => isRestartAct(act) && at.timeUs > fromUs && at.timeUs < toUs,
    ),
    isWriteLatest: acts.slice(-1).some((act) => wordOfAct(act) !== null),
    hasRead: sentUs(moment, 'select') !== undefined,
    hasJustRead: acts.slice(-1).some(isSelectAct),
    catchUps: readHealingHistory(view, moment.eventsNewestFirst()).catchUps,
  };
});

/** Returns the phases of the latest repair, as the sandbox's account would have them. */
export const repairPhasesOf = memoize((moment: QuestionMoment) => {
  const milestones = eventsSince(moment, 0).flatMap((at) =>
    at.notes.flatMap((note) => {
      const step = moment.inspect((world) => milestoneOf(note, world));
      return step ? { ...step, at } : [];
    }),
  );
  const batch = listBatches(milestones).at(-1);
  return batch ? phasesOfBatch(batch, moment.position.timeUs) : [];
});

/** Returns the write whose value a read gets while a later one waits. */
export function lastCommittedWrite(moment: QuestionMoment): WriteLifecycle | null {
  let latest: WriteLifecycle | null = null;
  let committed: WriteLifecycle | null = null;
  for (const event of eventsSince(moment, 0)) {
    latest = advanceWriteLifecycle(latest, event);
    if (latest?.isConfirmed) committed = latest;
  }
  return committed;
}

/** Returns the last commit and its write quorum, if a kill has just left only a read quorum. */
export function overlapOf(moment: QuestionMoment) {
  const { reachable, readQuorum, isWriteLatest, isPastOutage, hasRead } = progressOf(moment);
  const hasTimedOut = moment.position.timeUs >= (sentUs(moment, 'update') ?? 0) + WRITE_TIMEOUT_US;
  if (reachable !== readQuorum || !isWriteLatest || !hasTimedOut || isPastOutage || hasRead)
    return null;
  const write = lastCommittedWrite(moment);
  const acked = write?.groups[0]?.quorumAcks?.map((id) => hostOf(moment, id)).sort();
  const sent = pastInterventions(moment).filter(({ at }) => at.timeUs <= (write?.sinceUs ?? 0));
  const word = sent.flatMap(({ act }) => wordOfAct(act) ?? []).at(-1);
  return acked && word ? { write, word, acked } : null;
}

export const hasRecoveredSince = (moment: QuestionMoment, fromUs: number | undefined): boolean =>
  notesSince(moment, fromUs).some(({ type }) => type === 'volume-opened');

/** True if a writer has recovered the volume since the reader's last act. */
export const hasJustRecovered = (moment: QuestionMoment): boolean =>
  hasRecoveredSince(moment, pastInterventions(moment).at(-1)?.at.timeUs);
