import { canGroupServeReads } from '../../../status/components/segment-lag.ts';
import {
  commitsWithin,
  firstActUs,
  isCrashAct,
  notesOfType,
  pastInterventions,
} from '../prediction/observations.ts';
import type { Prediction } from '../question.ts';
import { READ_TIMEOUT_US } from '../quorum/failure-run.ts';

const CHOICES = {
  both: 'Both reads and writes',
  reads: 'Reads, but not writes',
  neither: 'Neither reads nor writes',
};

export const prediction: Prediction = {
  prompt: {
    headline: 'An Availability Zone fails, then one more node. What still works?',
    detail:
      'An Availability Zone (AZ) is one or more data centers with their own power and network.',
  },
  choices: Object.values(CHOICES),
  outlines: [
    { ids: ['C1', 'C2'], label: 'fails first' },
    { ids: ['B2'], label: 'fails next' },
  ],
  plannedActs: [
    { op: 'crash-zone', az: 'C' },
    { op: 'crash', target: 'B2' },
    { op: 'restore', target: 'B2' },
  ],
  isTemporary: true,
  observe(notes, moment) {
    const readUs = firstActUs(moment, 'sql');
    const acts = pastInterventions(moment);
    const crash = acts.findLast(({ at, act }) => isCrashAct(act) && at.timeUs <= readUs);
    if (!crash) return null;
    // A later kill or restart ends the test.
    const endUs = acts.find(({ at }) => at.timeUs > readUs)?.at.timeUs ?? moment.view.timeUs;
    if (notesOfType(notes, 'page-answered', readUs, endUs).length === 0)
      return endUs >= readUs + READ_TIMEOUT_US ||
        (endUs > readUs && !canGroupServeReads(moment.view, moment.group))
        ? CHOICES.neither
        : null;
    return commitsWithin(notes, crash.at.timeUs, endUs).length > 0 ? CHOICES.both : CHOICES.reads;
  },
};
