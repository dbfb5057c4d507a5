import { commitsWithin, firstActUs } from '../prediction/observations.ts';
import type { Prediction } from '../question.ts';
import { medianUs, UNCHANGED_LATENCY_RATIO } from './lag-history.ts';

const CHOICES = {
  slower: 'They slow down too',
  stopped: 'They stop',
  unchanged: 'They are as fast as before',
};
/** The time over which commits are measured after the slowdown. */
const TEST_US = 3_000;

export const prediction: Prediction = {
  prompt: {
    headline: 'Replica R1 slows down. What happens to commits?',
    detail:
      'A read replica shares the writer’s storage, and applies the writer’s stream of redo records to its own cache.',
  },
  choices: Object.values(CHOICES),
  observe(notes, moment) {
    const slowUs = firstActUs(moment, 'slow');
    if (moment.view.timeUs < slowUs + TEST_US) return null;
    const latencyUs = (fromUs: number, toUs: number) =>
      medianUs(commitsWithin(notes, fromUs, toUs).map(({ waitedUs }) => waitedUs));
    const sinceUs = latencyUs(slowUs, slowUs + TEST_US);
    if (sinceUs === 0) return CHOICES.stopped;
    return sinceUs < UNCHANGED_LATENCY_RATIO * latencyUs(0, slowUs)
      ? CHOICES.unchanged
      : CHOICES.slower;
  },
};
