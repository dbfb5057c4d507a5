/**
 * Shows why Aurora commits faster than mirrored MySQL (SIGMOD'17 §3.1 and §3.2). The same update
 * runs on both systems, first normally and then with one slow disk.
 *
 * `story/only-log/race.ts` simulates both commits ahead of playback and returns their timings as a
 * `CommitRace`. This file defines the run and the captions.
 */

import type { Act } from '../../../sim/aurora/intervention.ts';
import { type Micros, millis } from '../../../sim/engine/time.ts';
import type {
  Question,
  QuestionAction,
  QuestionCaption,
  QuestionMoment,
  QuestionOpening,
} from '../../kit/question.ts';
import { sixCopiesRun } from '../../kit/six-copies-run.ts';
import { updateRowAction } from '../../kit/write-acts.ts';
import { createRacePicture } from '../../story/only-log/picture.ts';
import {
  currentCommitRace,
  latestSqlIntervention,
  SLOW_NODE_ID,
} from '../../story/only-log/race.ts';
import { auroraFirstText, healthyRaceText, slowRaceText } from '../../story/only-log/race-text.ts';
import { prediction } from './prediction.ts';

const RATE_US = 2_000;
/**
 * The playback rate for the race with a slow disk. It is higher because MySQL's commit takes much
 * longer then.
 */
const SLOW_RATE_US = 8_000;

/** Opens a cluster with a read-only background workload, so the only writes are the user's. */
const opening = (): QuestionOpening => ({
  run: sixCopiesRun(
    { maxGroups: 1, workload: { perSecond: 1_000, readPermille: 1_000, skewPermille: 0 } },
    97,
  ),
  at: { timeUs: 5_000, n: 0 },
  rateUs: RATE_US,
});

/** Returns an action that updates a row on both systems, and plays until Aurora has committed. */
function raceWriteAction(
  { run }: QuestionMoment,
  label: string,
  ...setup: readonly Act[]
): QuestionAction {
  const { acts, until } = updateRowAction('W', run);
  return { label, acts: [...setup, ...acts], until };
}

function caption(moment: QuestionMoment): QuestionCaption | null {
  const { view } = moment;
  const started = currentCommitRace(moment);
  if (!started) {
    if (latestSqlIntervention(moment)) return null;
    return {
      id: 'mysql.intro',
      step: 'Healthy disks',
      headline: 'Two databases commit the same update.',
      detail:
        'Aurora keeps six copies. Mirrored MySQL keeps four, on a primary and a standby. Which commits first?',
      claim: { copies: 6, commits: 0 },
      action: raceWriteAction(moment, 'Update a row'),
    };
  }
  const { race } = started;
  const elapsedUs = view.timeUs - started.startUs;
  const isSlow = started.slowDisks.length > 0;
  const step = isSlow ? 'One slow disk' : 'Healthy disks';
  const playTo = (waitedUs: Micros): QuestionAction => ({
    label: 'Next step',
    until: {
      matches: ({ timeUs }) => timeUs >= started.startUs + waitedUs,
      timeoutUs: waitedUs + millis(100),
      rateUs: isSlow ? SLOW_RATE_US : RATE_US,
    },
  });
  if (elapsedUs < race.aurora.waitedUs) {
    return {
      id: 'mysql.writing',
      step,
      headline: 'Both are writing the update.',
      detail: 'Neither commits until the write is durable.',
      claim: { isClientWaiting: true },
      action: playTo(race.aurora.waitedUs),
    };
  }
  if (elapsedUs < race.mysql.waitedUs)
    return { ...auroraFirstText(started), step, action: playTo(race.mysql.waitedUs) };
  if (isSlow) return { ...slowRaceText(started), step, isAnswered: true };
  const slowDown = { op: 'slow', target: SLOW_NODE_ID, on: true } as const;
  return {
    ...healthyRaceText(started),
    step,
    action: raceWriteAction(moment, 'Slow down one disk', slowDown),
  };
}

export const question: Question = {
  steps: ['Predict', 'Healthy disks', 'One slow disk'],
  prediction,
  opening,
  caption,
  createRenderer: createRacePicture,
};
