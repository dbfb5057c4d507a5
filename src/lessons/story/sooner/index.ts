/**
 * Shows every ending of one write. The reader drags the writer's crash along the write, and each
 * position opens the run with the crash there, paused at that instant.
 *
 * `crash-run.ts` builds those runs, `endings.ts` plays them through to a SELECT, and
 * `crash-state.ts` relates the results to the run on screen. This file chooses the caption.
 */

import { ADVANCED_MARKS } from '../../../analysis/cluster/options.ts';
import { describeRecovered } from '../../../analysis/wording/fate.ts';
import {
  type CrashStrip,
  type Stretch,
  withCrashStrip,
} from '../../../graphics/scene/lesson-diagrams/crash-strip.ts';
import { endOfInstant, millis } from '../../../sim/engine/time.ts';
import { currentWriter, reachableWriter } from '../../../status/components/nodes.ts';
import { quoteWord } from '../../../text/word.ts';
import { type ClusterChoice, createQuestionRenderer } from '../../kit/cluster-renderer.ts';
import { pastInterventions } from '../../kit/observations.ts';
import { untilStatusChanges } from '../../kit/outcome.ts';
import { untilNote } from '../../kit/pause-conditions.ts';
import type {
  Question,
  QuestionAction,
  QuestionCaption,
  QuestionMoment,
} from '../../kit/question.ts';
import { clusterStatusCaption } from '../../kit/status-caption.ts';
import {
  findWordRead,
  findWordWrite,
  readWordAct,
  untilResult,
  valueRead,
} from '../word-requests.ts';
import { isOrderAct, wordAt, wordFor, wordIn } from '../word-run.ts';
import { dragTo, dropAllRedo, playToRead, RATE_US, visitNextStretch } from './actions.ts';
import {
  crashCaption,
  pendingCaption,
  readCaption,
  startCaption,
  victimSubject,
} from './captions.ts';
import { createWriteRun, findBaseline, UPDATE_US } from './crash-run.ts';
import { type CrashState, crashStateAt, formatMoment, isPlainCrash } from './crash-state.ts';
import { type Ending, isConfirmation, stretchesOf, type Trial } from './endings.ts';

const OPEN_INCIDENT: QuestionAction = {
  label: 'See an INSERT write twice',
  opensLesson: 'duplicate',
};

/** A confirmed write that survives answers the question, and an unconfirmed one leads to the incident. */
function withEnding(text: QuestionCaption, word: string, ending: Ending): QuestionCaption {
  if (ending.value !== word) return text;
  if (ending.isConfirmed) return { ...text, isAnswered: true };
  return { ...text, otherActions: [...(text.otherActions ?? []), OPEN_INCIDENT] };
}

/** Describes a run that the reader has paused or changed after the crash, and offers a way to its read. */
function detourCaption(moment: QuestionMoment): QuestionCaption {
  const { view } = moment;
  const writer = reachableWriter(view);
  const { action: remedy, ...text } = clusterStatusCaption(moment) ?? {
    id: 'sooner.open',
    claim: { hasWriter: true },
    headline: 'The database is open.',
    detail: 'Read the row to see what became of the write.',
    subject: victimSubject(moment),
  };
  const onward = writer
    ? { label: 'Read the row', acts: [readWordAct(writer.id)], until: untilResult(millis(1)) }
    : { label: 'Play on', until: untilStatusChanges(view) };
  return { subject: victimSubject(moment), ...text, otherActions: [remedy ?? onward] };
}

function chooseCaption(moment: QuestionMoment, state: CrashState): QuestionCaption {
  const { baseline, crashUs, trial, isCovered } = state;
  const [{ view }, word] = [moment, wordAt(moment)];
  if (view.timeUs <= baseline.endUs && currentWriter(view)?.state === 'open')
    return startCaption(moment);
  if (view.timeUs === crashUs && isCovered) {
    if (!trial) return pendingCaption(crashUs);
    const otherActions = [...dropAllRedo(moment, state), ...playToRead(moment, state)];
    return withEnding({ ...crashCaption(moment, state, trial), otherActions }, word, trial);
  }
  const lastAct = pastInterventions(moment).at(-1)?.act;
  const value = lastAct && isOrderAct(lastAct, 'select') && valueRead(moment);
  if (!value) return detourCaption(moment);
  const events = moment.eventsBetween(endOfInstant(UPDATE_US), moment.position);
  const isConfirmed = events.some(isConfirmation);
  return withEnding(readCaption(word, value, isConfirmed), word, { value, isConfirmed });
}

function caption(moment: QuestionMoment): QuestionCaption | null {
  if (!findBaseline(moment.run)) return null;
  const state = crashStateAt(moment);
  const text = chooseCaption(moment, state);
  if (text.isAnswered) return text;
  const action = visitNextStretch(moment, state);
  const detail = isPlainCrash(state)
    ? text.detail
    : `${text.detail} The main button undoes your changes.`;
  return { ...text, detail, action };
}

function chooseCluster(moment: QuestionMoment): ClusterChoice {
  // Until the failover, the handle shows the time.
  const atCrash =
    moment.view.timeUs <= (findBaseline(moment.run)?.endUs ?? 0) ? (['elapsed time'] as const) : [];
  const hide = [
    ...ADVANCED_MARKS,
    'recovery details',
    'replica stream',
    'services',
    'count',
    ...atCrash,
  ] as const;
  const [write, select] = [findWordWrite(moment), findWordRead(moment)];
  return select
    ? { follows: 'read', write, select, hide: [...hide, 'elapsed time'] }
    : { follows: 'write', write, hide, show: ['head start'] };
}

function describeStretch({ fromUs, value, isConfirmed, obstacle }: Trial, word: string): Stretch {
  const details = isConfirmed ? ['confirmed'] : ['never confirmed', 'unconfirmed'];
  if (value === null)
    return {
      fromUs,
      tone: 'plain',
      titles: obstacle ? ['cannot be read', 'closed'] : ['no result yet', 'unknown'],
      details,
    };
  const fate = value === word ? 'kept' : describeRecovered(false, isConfirmed).label;
  const quoted = quoteWord(value);
  const keptTone = isConfirmed ? 'ack' : 'plain';
  return {
    fromUs,
    tone: value === word ? keptTone : 'fail',
    titles: [`${fate}: SELECT returns ${quoted}`, `${fate}: reads ${quoted}`, fate],
    details,
  };
}

function stripAt(moment: QuestionMoment, shownUs: number, isDragged: boolean): CrashStrip | null {
  if (!findBaseline(moment.run)) return null;
  const { baseline, crashUs, trials = [], trial } = crashStateAt(moment);
  const { changedUs, sentUs, committedUs, endUs, instantsUs } = baseline;
  const handleUs = isDragged ? shownUs : Math.min(Math.max(shownUs, changedUs), crashUs ?? endUs);
  return {
    // To scale, the time before the redo is sent would be too narrow to label or to touch.
    milestones: [
      { timeUs: changedUs, share: 0, label: 'in memory' },
      { timeUs: sentUs, share: 0.29, label: 'redo sent' },
      { timeUs: committedUs, share: 0.71, label: 'answer sent' },
      { timeUs: endUs, share: 1, label: 'simulated' },
    ],
    stopsUs: [...instantsUs, endUs],
    stretches: stretchesOf(trials).map((each) => describeStretch(each, wordAt(moment))),
    handleUs,
    handleLabel: crashUs === null ? 'drag the crash' : `crash at ${formatMoment(handleUs)}`,
    isChosen: trial !== undefined,
  };
}

const createRenderer: Question['createRenderer'] = (measure) =>
  withCrashStrip(measure, createQuestionRenderer(measure, chooseCluster), stripAt);

export const question: Question = {
  steps: ['Write', 'Early', 'Midway', 'Late'],
  isGuided: true,
  hasFixedZoom: true,
  opening: (run, word) => ({
    run: createWriteRun(wordFor(run, word)),
    at: endOfInstant(UPDATE_US),
    rateUs: RATE_US,
    until: untilNote('commit-queued', millis(1)),
  }),
  owns: (run) => findBaseline(run) !== null,
  wordIn,
  // Time stands still, so that whatever the reader kills fails together with the writer.
  pauseAfter: () => null,
  dragTo,
  caption,
  createRenderer,
};
