import {
  commitsWithin,
  firstActUs,
  notesOfType,
  pastInterventions,
} from '../prediction/observations.ts';
import type { Prediction } from '../question.ts';
import { medianUs, UNCHANGED_LATENCY_RATIO } from './lag-history.ts';

const CHOICES = {
  slower: 'They slow down too',
  stopped: 'They stop',
  unchanged: 'They are about as fast as before',
};
/** A shorter time has too few commits to compare. */
const MIN_TEST_US = 4_000;

export const prediction: Prediction = {
  prompt: {
    headline: 'Replica R1 slows down. What happens to commits?',
    detail:
      'A read replica shares the writer’s storage, and applies the writer’s stream of redo records to its own cache.',
  },
  choices: Object.values(CHOICES),
  isTemporary: true,
  observe(notes, moment) {
    const slowUs = firstActUs(moment, 'slow');
    // The reader's next act ends the test.
    const endUs =
      pastInterventions(moment).find(({ at }) => at.timeUs > slowUs)?.at.timeUs ??
      moment.view.timeUs;
    if (endUs < slowUs + MIN_TEST_US) return null;
    if (commitsWithin(notes, slowUs, endUs).length === 0) return CHOICES.stopped;
    const latencyUs = (fromUs: number, toUs: number) =>
      medianUs(notesOfType(notes, 'commit-returned', fromUs, toUs).map(({ waitedUs }) => waitedUs));
    const sinceUs = latencyUs(slowUs, endUs);
    return sinceUs < UNCHANGED_LATENCY_RATIO * latencyUs(0, slowUs)
      ? CHOICES.unchanged
      : CHOICES.slower;
  },
};
