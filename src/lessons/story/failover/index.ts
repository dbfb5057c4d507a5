/**
 * Crashes Aurora's writer and mirrored MySQL's primary during the same burst of writes. Both wait
 * equally long, and then only MySQL must replay its log before it opens (SIGMOD'17 §4.3).
 *
 * `run.ts` plans a run for each load, and has the slider that chooses one. `recordings.ts`
 * simulates it on both databases for the picture, and `legs.ts` divides it into
 * the reader's steps. This file chooses the caption.
 */

import type { FailoverModel } from '../../../analysis/failover/model.ts';
import { failoverModelAt } from '../../../analysis/failover/model-at.ts';
import { createFailoverRenderer } from '../../../graphics/scene/failover/failover-renderer.ts';
import { millis } from '../../../sim/engine/time.ts';
import type { Prediction, Question, QuestionCaption, QuestionMoment } from '../../kit/question.ts';
import { wordIn } from '../word-run.ts';
import { openedText, PROMPT } from './captions.ts';
import { type Leg, legsOf, playLeg } from './legs.ts';
import { recordInAdvance, recordingsAt, resultsAt } from './recordings.ts';
import { END_US, loadInput, opening, owns, planOf, runsByLoad, slideTo } from './run.ts';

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

function caption(moment: QuestionMoment): QuestionCaption {
  const { run, seeksTo, position } = moment;
  const [plan, nowUs, inputs] = [planOf(run), (seeksTo ?? position).timeUs, [loadInput(run)]];
  const [recordings, results] = [recordingsAt(moment), resultsAt(moment)];
  // A seek to the end of a burst keeps the slider on screen, because the user may be dragging it.
  if (seeksTo && nowUs !== plan.crashUs - 1) return PENDING;
  const leg = legsOf(plan, results).find(({ toUs }) => nowUs < toUs);
  if (!leg) return results ? { ...openedText(results), inputs, isAnswered: true } : PENDING;
  if (!leg.text || nowUs > (leg.textUntilUs ?? leg.toUs)) return underWayCaption(leg, moment);
  if (!recordings) return { ...PENDING, inputs };
  return { ...leg.text(recordings, moment), inputs, action: playLeg(leg, nowUs) };
}

const createRenderer: Question['createRenderer'] = (measure) => {
  const render = createFailoverRenderer(measure);
  let model: FailoverModel | undefined;
  return (moment, viewport, display) => {
    const recordings = recordingsAt(moment);
    // The last load stays on screen while another is being simulated.
    if (recordings || !model)
      model = failoverModelAt(recordings, moment.seeksTo?.timeUs ?? display.shownUs);
    return render(model, viewport, display);
  };
};

export const question: Question = {
  steps: ['Predict', 'Load', 'Crash', 'Recovery', 'Result'],
  prediction,
  hasFixedZoom: true,
  slideTo,
  opening,
  preparation: { endUs: END_US, fillCaches: recordInAdvance, variantsOf: runsByLoad },
  owns,
  wordIn,
  caption,
  createRenderer,
};
