/** The cluster at the instant of the crash, above the strip of endings. */

import { ADVANCED_MARKS } from '../../../analysis/cluster/options.ts';
import { describeRecovered } from '../../../analysis/wording/fate.ts';
import {
  type CrashStrip,
  type Stretch,
  withCrashStrip,
} from '../../../graphics/scene/lesson-diagrams/crash-strip.ts';
import { quoteWord } from '../../../text/word.ts';
import { type ClusterChoice, createQuestionRenderer } from '../../kit/cluster-renderer.ts';
import type { Question, QuestionMoment } from '../../kit/question.ts';
import { findWordRead, findWordWrite } from '../word-requests.ts';
import { wordAt } from '../word-run.ts';
import { findBaseline } from './crash-run.ts';
import { crashStateAt, formatMoment } from './crash-state.ts';
import { stretchesOf, type Trial } from './endings.ts';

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

export const createRenderer: Question['createRenderer'] = (measure) =>
  withCrashStrip(measure, createQuestionRenderer(measure, chooseCluster), stripAt);
