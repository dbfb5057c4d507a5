/**
 * Crashes Aurora's writer and mirrored MySQL's primary during the same burst of writes. Both wait
 * equally long, and then only MySQL must replay its log before it opens (SIGMOD'17 §4.3).
 *
 * `run.ts` plans a run for each load, and has the slider that chooses one. `recordings.ts`
 * simulates it on both databases for the picture, and `legs.ts` divides it into
 * the reader's steps. This file chooses the caption.
 */

import { failoverModelAt } from '../../../analysis/failover/model-at.ts';
import { createFailoverRenderer } from '../../../graphics/scene/failover/failover-renderer.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { millis } from '../../../sim/engine/time.ts';
import type { Prediction, Question, QuestionCaption, QuestionMoment } from '../../kit/question.ts';
import { wordIn } from '../word-run.ts';
import { loadText, openedText, PROMPT } from './captions.ts';
import { crashLeg, type Leg, legsOf, playLeg } from './legs.ts';
import { recordInAdvance, recordingsAt, resultsAt } from './recordings.ts';
import {
  chosenRun,
  END_US,
  LOAD_SLIDER,
  loadInput,
  opening,
  openingAt,
  owns,
  planOf,
  runsByLoad,
} from './run.ts';

const CHOICES = { aurora: 'Aurora', mysql: 'MySQL', tie: 'They tie' };
/** The picture shows tenths of a second. */
const TIE_US = millis(100);

const prediction: Prediction = {
  prompt: PROMPT,
  choices: Object.values(CHOICES),
  explanations: [
    'The waits are equal, but MySQL must then replay its log, and Aurora need not.',
    'The standby’s disks have every commit, but only as redo, which it must first apply to the pages.',
    'We set their waits equal, but under load MySQL also has a backlog of redo to replay.',
  ],
  plannedActs: [{ op: 'crash', target: 'W' }],
  ignoresNotes: true,
  observe(_notes, moment) {
    const results = resultsAt(moment);
    const [aurora, mysql] = [results?.aurora.result, results?.mysql.result];
    if (!aurora || !mysql || moment.position.timeUs < Math.min(aurora.openUs, mysql.openUs))
      return null;
    if (Math.abs(aurora.openUs - mysql.openUs) < TIE_US) return CHOICES.tie;
    return aurora.openUs < mysql.openUs ? CHOICES.aurora : CHOICES.mysql;
  },
};

/** For a link or a pause between two steps. */
const underWayCaption = (leg: Leg, { position }: QuestionMoment): QuestionCaption => ({
  ...leg.line,
  detail: '',
  action: playLeg(leg, position.timeUs),
});

const PENDING: QuestionCaption = {
  id: 'faster.pending',
  claim: { copies: 6 },
  headline: 'Simulating both databases…',
  detail: '',
  isPending: true,
  action: { label: 'Continue' },
};

/** The slider has chosen another load. The picture shows its burst, and the crash opens its run. */
function otherLoadCaption(moment: QuestionMoment, run: Run): QuestionCaption {
  const [recordings, inputs] = [recordingsAt(moment, run), [loadInput(moment)]];
  if (!recordings) return { ...PENDING, inputs };
  const leg = crashLeg(planOf(run));
  const { until, ...action } = playLeg(leg, leg.fromUs);
  const opensRun = { ...openingAt(run, leg.fromUs), until };
  return { ...loadText(recordings), inputs, action: { ...action, opensRun } };
}

function caption(moment: QuestionMoment): QuestionCaption {
  const [nowUs, run] = [moment.position.timeUs, chosenRun(moment)];
  if (run !== moment.run) return otherLoadCaption(moment, run);
  const [recordings, results] = [recordingsAt(moment, run), resultsAt(moment)];
  if (moment.isSeeking) return PENDING;
  const leg = legsOf(planOf(run), results).find(({ toUs }) => nowUs < toUs);
  const inputs = [loadInput(moment)];
  if (!leg) return results ? { ...openedText(results), inputs, isAnswered: true } : PENDING;
  if (!leg.text || nowUs > (leg.textUntilUs ?? leg.toUs)) return underWayCaption(leg, moment);
  if (!recordings) return PENDING;
  return { ...leg.text(recordings, moment), inputs, action: playLeg(leg, nowUs) };
}

/** Another load shows the end of its burst. The open run stays on screen while that is being simulated. */
function modelAt(moment: QuestionMoment, shownUs: Micros) {
  const run = chosenRun(moment);
  const burst = run !== moment.run && recordingsAt(moment, run);
  return burst
    ? failoverModelAt(burst, planOf(run).crashUs - 1)
    : failoverModelAt(recordingsAt(moment, moment.run), shownUs);
}

const createRenderer: Question['createRenderer'] = (measure) => {
  const render = createFailoverRenderer(measure);
  return (moment, viewport, display) => render(modelAt(moment, display.shownUs), viewport, display);
};

export const question: Question = {
  steps: ['Predict', 'Load', 'Crash', 'Recovery', 'Result'],
  prediction,
  hasFixedZoom: true,
  runSlider: LOAD_SLIDER,
  opening,
  preparation: { endUs: END_US, fillCaches: recordInAdvance, variantsOf: runsByLoad },
  owns,
  wordIn,
  caption,
  createRenderer,
};
