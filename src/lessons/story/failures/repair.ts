/** The part's end: writes have resumed, and Aurora replaces the nodes that stay down. */

import { describeRepairTime } from '../../../analysis/account/cluster/repairs.ts';
import { explainObstacle } from '../../../analysis/wording/repair.ts';
import { isSegment } from '../../../sim/aurora/cluster/cluster.ts';
import type { AuroraNote } from '../../../sim/aurora/notes/notes.ts';
import { seconds } from '../../../sim/engine/time.ts';
import { isNodeReachable } from '../../../status/components/nodes.ts';
import { canRepair, repairOutlook } from '../../../status/components/repair-outlook.ts';
import { capitalize, plural } from '../../../text/format.ts';
import { partsOf } from '../../../text/subject.ts';
import { quoteWord } from '../../../text/word.ts';
import { joinSentences, sentence } from '../../captions/cluster/caption-parts.ts';
import { WRITES_RESUME } from '../../captions/library/outage.ts';
import {
  COPYING,
  nameAll,
  nodesOfRepairs,
  REPLACED,
  repairSubject,
  SUSPECTING,
} from '../../captions/library/repair.ts';
import { KILL_ORDER } from '../../kit/failure-periods.ts';
import { untilNotes } from '../../kit/pause-conditions.ts';
import type {
  PauseCondition,
  QuestionAction,
  QuestionCaption,
  QuestionMoment,
} from '../../kit/question.ts';
import { killAction, writeAction } from './actions.ts';
import { progressOf, repairPhasesOf } from './progress.ts';

const outlookOf = ({ view, run }: QuestionMoment, hasWrites = false) =>
  repairOutlook(view, { detectsFailures: run.scenario.config.detection.on, hasWrites });

/** Pauses once `count` replacements have started or ended, and the writer has adopted the last change. */
function untilRepairs(edge: 'start' | 'end', count: number, rateUs: number): PauseCondition {
  const epochs: number[] = [];
  const isAdopted = (note: AuroraNote): boolean => {
    if (note.type === 'membership' && (note.step === 'added') === (edge === 'start'))
      epochs.push(note.epoch);
    const lastEpoch = epochs[count - 1] ?? Infinity;
    return note.type === 'membership-adopted' && !isSegment(note.actor) && note.epoch >= lastEpoch;
  };
  return { ...untilNotes(1, isAdopted, seconds(20)), rateUs, playsIdleTime: true };
}

const describeStaying = (nodes: readonly string[]): string =>
  `${nameAll(nodes)} ${plural(nodes.length, 'stays', 'stay')} down`;

const waitAction = (nodes: readonly string[]): QuestionAction => ({
  label: 'Leave it to Aurora',
  line: {
    id: 'failures.suspecting',
    headline: `${describeStaying(nodes)}. Aurora waits to be sure.`,
    claim: { unreachable: nodes },
    subject: repairSubject(nodes),
  },
  until: untilRepairs('start', nodes.length, seconds(0.75)),
});

function underWay(moment: QuestionMoment): QuestionCaption {
  const { copying: repairs, waiting: nodes } = outlookOf(moment);
  const intervalUs = moment.run.scenario.config.detection.segmentUs;
  if (nodes.length > 0) {
    const text = SUSPECTING.caption({ nodes, intervalUs });
    return { ...text, claim: { ...text.claim, members: nodes }, action: waitAction(nodes) };
  }
  const text = COPYING.caption({ repairs, isSingle: repairs.length === 1 });
  const { old, spares } = nodesOfRepairs(repairs);
  const line = {
    id: 'failures.copying',
    headline: `Aurora is copying the data to spare ${plural(spares.length, 'node', 'nodes')} ${nameAll(spares)}.`,
    claim: text.claim,
    subject: { parts: text.subject.parts },
  };
  const until = untilRepairs('end', repairs.length, seconds(2.4));
  const claim = { ...text.claim, members: old };
  return { ...text, claim, action: { label: 'Continue', line, until } };
}

/** Says why a dead node has not been replaced. If a write would expose it, the part goes on. */
function unreplaced(moment: QuestionMoment): Partial<QuestionCaption> | null {
  const { blocked } = outlookOf(moment);
  const [unnoticed] = outlookOf(moment, true).waiting;
  const first = blocked.find(({ node }) => node === unnoticed) ?? blocked[0];
  if (!first) return null;
  const { node, obstacle } = first;
  return {
    detail: `But ${describeStaying([node])}. ${explainObstacle(obstacle)}`,
    subject: { parts: [`machine:${node}`], label: 'a missing copy', phrase: node },
    ...(unnoticed && { action: writeAction(moment), isAnswered: false }),
  };
}

/** The first screen waits far longer, so the total alone would seem to contradict it. */
function describeTime(moment: QuestionMoment): string {
  const phases = repairPhasesOf(moment);
  if (phases.length === 0) return '';
  return `${sentence(describeRepairTime(phases))} We chose both, and the sandbox waits longer.`;
}

function replaced(moment: QuestionMoment): QuestionCaption {
  const { repairs, reachable: left, writesOk } = progressOf(moment);
  const { old, spares } = nodesOfRepairs(repairs);
  const { id, claim, subject } = REPLACED.caption({ repairs, left, writesOk });
  const phrase = capitalize(nameAll(spares));
  return {
    id,
    step: 'Result',
    claim: { ...claim, members: spares, spares: old },
    headline: `Aurora has replaced ${nameAll(old)} by itself.`,
    detail: joinSentences(
      `${phrase} copied a peer’s data, which needs three surviving copies.`,
      describeTime(moment),
    ),
    subject: {
      ...subject,
      parts: [...subject.parts, ...partsOf('machine', old)],
      phrase,
    },
    isAnswered: true,
    ...unreplaced(moment),
  };
}

/** Returns a running member whose zone has a spare. The runs of older links have no spares. */
function findReplaceable(moment: QuestionMoment): string | undefined {
  const { up } = progressOf(moment);
  const spares = moment.view.hosts.filter((host) => isNodeReachable(host) && !up.includes(host.id));
  return KILL_ORDER.find((id) => up.includes(id) && spares.some(({ az }) => id.startsWith(az)));
}

/** Says what follows the commit: a repair, a failure that calls for one, or the end. */
function sequel(moment: QuestionMoment): Partial<QuestionCaption> {
  const { waiting } = outlookOf(moment);
  if (waiting.length > 0)
    return {
      detail: `But ${describeStaying(waiting)}. Does an operator have to step in?`,
      action: { ...waitAction(waiting), continues: true },
    };
  const target = findReplaceable(moment);
  if (target)
    return {
      detail: 'Now kill a node that will never come back.',
      action: killAction(moment, { op: 'crash', target }),
    };
  return {
    step: 'Result',
    detail: 'Aurora replaces a node that stays down by itself, but this run has no spare node.',
    otherActions: [{ label: 'Watch a repair', opensLesson: 's10.suspect' }],
    isAnswered: true,
  };
}

function resumed(moment: QuestionMoment): QuestionCaption {
  const next = sequel(moment);
  return {
    ...WRITES_RESUME.caption(),
    step: 'Commit again',
    claim: { isCommitted: true, canWrite: true, showsDurable: true },
    ...next,
    detail: `${quoteWord(progressOf(moment).word)} has committed. ${next.detail}`,
  };
}

/** Returns the caption once no write is pending, or null if the reader has yet to get this far. */
export function repairCaption(moment: QuestionMoment): QuestionCaption | null {
  const { isPastOutage, hasWaited, isCommitted, isRepairing, repairs } = progressOf(moment);
  const outlook = outlookOf(moment);
  const isResumed = hasWaited && isCommitted;
  if (isResumed && !isRepairing && outlook.waiting.length > 0) return resumed(moment);
  if (isPastOutage && canRepair(outlook)) return underWay(moment);
  if (repairs.length > 0) return replaced(moment);
  return isResumed ? resumed(moment) : null;
}
