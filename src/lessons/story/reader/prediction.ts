import { createTimeline } from '../../../scenario/open.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import {
  commitsWithin,
  firstActUs,
  notesOfType,
  pastInterventions,
  withoutSlowdowns,
} from '../../kit/observations.ts';
import type { Prediction, TimedNote } from '../../kit/question.ts';
import { isAsFast } from './lag-history.ts';

const CHOICES = {
  slower: 'They slow down too',
  stopped: 'They stop',
  unchanged: 'They are about as fast as before',
};
/** A shorter time has too few commits to compare. */
const MIN_TEST_US = 4_000;
const MAX_TEST_US = 12_000;

const controls = new WeakMap<Run, readonly TimedNote[]>();

/** Simulates the time of the test again, with the same acts but a replica at full speed. */
function controlNotes(run: Run, slowUs: Micros): readonly TimedNote[] {
  const cached = controls.get(run);
  if (cached) return cached;
  const timeline = createTimeline(withoutSlowdowns(run), () => false);
  timeline.seek({ timeUs: slowUs, n: 0 });
  const notes: TimedNote[] = [];
  for (const event of timeline.kernel.runUntil(slowUs + MAX_TEST_US)) {
    for (const note of event.notes) notes.push({ ...note, timeUs: event.timeUs });
  }
  controls.set(run, notes);
  return notes;
}

export const prediction: Prediction = {
  prompt: {
    id: 'reader.prompt',
    claim: {},
    headline: 'Replica R1 slows down. What happens to commits?',
    detail:
      'A fresh run, same word. R1 applies the writer’s redo stream to the pages in its memory.',
    subject: {
      parts: ['machine:R1', 'messages:stream'],
      label: 'the replica to slow down',
      phrase: 'R1 slows down',
    },
  },
  choices: Object.values(CHOICES),
  isTemporary: true,
  observe(notes, moment) {
    const slowUs = firstActUs(moment, 'slow');
    // The reader's next act ends the test.
    const nextActUs = pastInterventions(moment).find(({ at }) => at.timeUs > slowUs)?.at.timeUs;
    const endUs = Math.min(nextActUs ?? moment.view.timeUs, slowUs + MAX_TEST_US);
    if (endUs < slowUs + MIN_TEST_US) return null;
    const hasRun = notesOfType(notes, 'read-view', slowUs, endUs).some(
      ({ replica }) => replica === 'R1',
    );
    const control = hasRun ? commitsWithin(controlNotes(moment.run, slowUs), slowUs, endUs) : [];
    // If the replica is down, or nothing would commit anyway, its speed has not been tested.
    if (control.length === 0) return null;
    const commits = commitsWithin(notes, slowUs, endUs);
    if (commits.length === 0) return CHOICES.stopped;
    return isAsFast(commits, control) ? CHOICES.unchanged : CHOICES.slower;
  },
};
