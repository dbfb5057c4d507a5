/** Reads from a run's events how far an attempt has come, and how it ended. */

import {
  followRowRead,
  type RowRead,
  startRowRead,
  valueInReply,
} from '../../../analysis/requests/row/row-read.ts';
import type { RowValue } from '../../../analysis/requests/row/row-value.ts';
import {
  followWrite,
  startWrite,
  type WriteLifecycle,
} from '../../../analysis/requests/write/write-lifecycle.ts';
import { memoize } from '../../../base/memoize.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { AuroraNote } from '../../../sim/aurora/notes/notes.ts';
import { isKeptByRecovery } from '../../../sim/aurora/view/record-state.ts';
import {
  findRestartingTarget,
  isDownOrDestroyed,
  isNodeReachable,
} from '../../../status/components/nodes.ts';
import type { QuestionMoment } from '../../kit/question.ts';
import { insertedWord, NODES, READ_QUORUM, READ_SESSION } from './attempt-run.ts';

interface Attempt {
  readonly write: WriteLifecycle | null;
  /** True if the client has received its commit. */
  readonly isCommitted: boolean;
  /** The segments that stored the commit record before recovery began. */
  readonly holders: readonly string[];
  /** The segments whose replies recovery used. */
  readonly repliers: readonly string[];
  /** The repliers that reported the commit record. */
  readonly overlap: readonly string[];
  /** Whether recovery kept the commit record, or null if it has not decided. */
  readonly isKept: boolean | null;
  readonly select: RowRead | null;
  /** The value that the SELECT returned to the client, or undefined until it has. */
  readonly result: RowValue | undefined;
}

const NO_ATTEMPT: Attempt = {
  write: null,
  isCommitted: false,
  holders: [],
  repliers: [],
  overlap: [],
  isKept: null,
  select: null,
  result: undefined,
};

const including = (ids: readonly string[], id: string): readonly string[] =>
  ids.includes(id) ? ids : [...ids, id];

function applyNote(attempt: Attempt, note: AuroraNote): Attempt {
  const { write, isKept, repliers, overlap } = attempt;
  const commitLsn = write?.commitLsn ?? Infinity;
  if (isKept !== null) return attempt;
  if (note.type === 'recovery-points')
    return { ...attempt, isKept: isKeptByRecovery(note, commitLsn) };
  if (note.type !== 'recovery-answered') return attempt;
  return {
    ...attempt,
    repliers: including(repliers, note.segment),
    overlap: note.scl >= commitLsn ? including(overlap, note.segment) : overlap,
  };
}

function followSelect(attempt: Attempt, event: AuroraEvent): Attempt {
  const select = attempt.select ? followRowRead(attempt.select, event) : startRowRead(event);
  if (select === attempt.select || select?.session !== READ_SESSION) return attempt;
  return { ...attempt, select, result: valueInReply(select.reply) };
}

/** `events` start where the reader sent the write, and are oldest first. */
export function readAttempt(events: Iterable<AuroraEvent>): Attempt {
  let attempt = NO_ATTEMPT;
  for (const event of events) {
    const write = attempt.write ? followWrite(attempt.write, event) : startWrite(event);
    if (write && write !== attempt.write) {
      const holders = write.recovery ? attempt.holders : (write.groups[0]?.stored ?? []);
      attempt = { ...attempt, write, holders, isCommitted: write.reply?.problem === null };
    }
    attempt = event.notes.reduce(applyNote, followSelect(attempt, event));
  }
  return attempt;
}

export type Stage =
  | 'choosing holders'
  | 'writing'
  | 'uncommitted'
  | 'choosing repliers'
  | 'restarting'
  | 'recovering'
  | 'undecided'
  | 'decided'
  | 'reading'
  | 'read';

/** Like `Attempt`, but its lists hold storage nodes in the picture's order. */
export interface AttemptStatus extends Attempt {
  readonly stage: Stage;
  /** The word that the run inserts, or an empty string before the reader has sent it. */
  readonly word: string;
}

/** Waits for every ack that can come, and for the client's reply if they make a quorum. */
function writeStage({ write, isCommitted }: Attempt, { view }: QuestionMoment): Stage {
  const reachable = view.hosts.filter(
    (host) => isNodeReachable(host) && !host.cutFrom.includes('W'),
  );
  if ((write?.groups[0]?.acked.length ?? 0) < reachable.length) return 'writing';
  if (isCommitted) return 'choosing repliers';
  return write?.isDurable ? 'writing' : 'uncommitted';
}

function recoveryStage({ repliers }: Attempt, { view }: QuestionMoment): Stage {
  if (findRestartingTarget(view)) return 'restarting';
  const runningCount = view.hosts.filter((host) => !isDownOrDestroyed(host)).length;
  const isStuck = repliers.length === runningCount && runningCount < READ_QUORUM;
  return isStuck ? 'undecided' : 'recovering';
}

/**
 * Returns the attempt's stage. Acts that are scheduled after the playhead count too, so that the
 * caption does not offer an action that the run already contains.
 */
function stageOf(attempt: Attempt, moment: QuestionMoment): Stage {
  const acts = moment.run.interventions.map(({ act }) => act);
  if (attempt.result !== undefined) return 'read';
  const hasRead = acts.some((act) => act.op === 'sql' && act.session === READ_SESSION);
  if (attempt.isKept !== null) return hasRead ? 'reading' : 'decided';
  const hasCrash = attempt.isCommitted && acts.some(({ op }) => op === 'promote');
  return hasCrash ? recoveryStage(attempt, moment) : writeStage(attempt, moment);
}

function computeStatus(moment: QuestionMoment): AttemptStatus {
  const { run, position, group } = moment;
  const sent = run.interventions.find(({ act }) => insertedWord(act) !== null);
  if (!sent) return { ...NO_ATTEMPT, stage: 'choosing holders', word: '' };
  const attempt = readAttempt(moment.eventsBetween(sent.at, position));
  const hostsOf = (segments: readonly string[]) =>
    group.segments.filter(({ id }) => segments.includes(id)).map(({ host }) => host);
  return {
    ...attempt,
    holders: hostsOf(attempt.holders),
    repliers: hostsOf(attempt.repliers),
    overlap: hostsOf(attempt.overlap),
    word: insertedWord(sent.act) ?? '',
    stage: stageOf(attempt, moment),
  };
}

/** The caption and the picture share one reading of each moment. */
export const attemptStatus = memoize(computeStatus);

export const isChoosing = (stage: Stage): boolean => stage.startsWith('choosing');

export const sliderOf = (stage: Stage, node: string): number =>
  NODES.indexOf(node) + (stage === 'choosing repliers' ? NODES.length : 0);

/**
 * The nodes that the reader has checked but not yet submitted. Each checkbox is one of the
 * question's sliders, so a link holds it: first the write's six, then recovery's six.
 */
export const checkedNodes = (stage: Stage, { sliderSteps }: QuestionMoment): readonly string[] =>
  NODES.filter((node) => sliderSteps[sliderOf(stage, node)] === 1);
