/**
 * Crashes Aurora's writer and mirrored MySQL's primary during the same burst of writes. Both wait
 * equally long, and then only MySQL must replay its log before it opens (SIGMOD'17 §4.3).
 *
 * `run.ts` plans the run, and `recordings.ts` simulates it on both databases for the picture.
 * `legs.ts` divides it into the reader's steps. This file chooses the caption.
 */
import { millis } from '../../../sim/engine/time.ts';
import type { Prediction, Question, QuestionCaption, QuestionMoment } from '../../kit/question.ts';
import { wordIn } from '../word-run.ts';
import { PENDING_TEXT, PROMPT, SIZES_TEXT } from './captions.ts';
import { BURST_LEG, type Leg, legsOf, playLeg } from './legs.ts';
import { formatLogSize, isChoosing, selectedSizeMb, sizeInput } from './log-sizes.ts';
import { createRenderer } from './picture.ts';
import { recordInAdvance, resultsAt } from './recordings.ts';
import { END_US, opening, openingOf, owns, withLogSize } from './run.ts';

const CHOICES = { aurora: 'Aurora', mysql: 'MySQL', tie: 'They tie' };
/** The picture shows tenths of a second. */
const TIE_US = millis(100);

const prediction: Prediction = {
  prompt: PROMPT,
  choices: Object.values(CHOICES),
  explanations: [
    'The waits are equal, but MySQL must then replay its log, and Aurora need not.',
    'The standby’s disks have every commit, but only as redo, which it must first apply to the pages.',
    'They do tie if MySQL was idle. Under load, it has a backlog of redo to replay.',
  ],
  plannedActs: [{ op: 'crash', target: 'W' }],
  ignoresNotes: true,
  observe(_notes, moment) {
    const { aurora, mysql } = resultsAt(moment) ?? {};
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

function sizesCaption(moment: QuestionMoment): QuestionCaption {
  const logMb = selectedSizeMb(moment);
  const start = openingOf(withLogSize(moment.run, logMb));
  const { until, line } = playLeg(BURST_LEG, start.at.timeUs);
  const label = `Watch it with ${formatLogSize(logMb)}`;
  return {
    ...SIZES_TEXT,
    inputs: [sizeInput(moment)],
    otherActions: [{ label, line, opensRun: { ...start, until } }],
    isAnswered: true,
  };
}

function caption(moment: QuestionMoment): QuestionCaption {
  const nowUs = moment.position.timeUs;
  const results = resultsAt(moment);
  if (isChoosing(moment)) return sizesCaption(moment);
  if (nowUs < BURST_LEG.toUs && !moment.isSeeking) return underWayCaption(BURST_LEG, moment);
  const leg = results && !moment.isSeeking && legsOf(results).find(({ toUs }) => nowUs < toUs);
  if (!leg) return { ...PENDING_TEXT, isPending: true, action: { label: 'Continue' } };
  if (!leg.text || nowUs > leg.fromUs) return underWayCaption(leg, moment);
  return { ...leg.text(moment, results), action: playLeg(leg, nowUs) };
}

/** The question "Why is failover faster?" */
export const question: Question = {
  steps: ['Predict', 'Load', 'Crash', 'Recovery', 'Result', 'Log size'],
  prediction,
  hasFixedZoom: true,
  opening,
  preparation: { endUs: END_US, fillCaches: recordInAdvance },
  owns,
  wordIn,
  caption,
  createRenderer,
};
