/** Simulates both databases ahead of playback, in slices: first a load's burst, and then the rest. */
import type { FailoverRecordings, FailoverResult } from '../../../analysis/failover/model.ts';
import { recordAurora } from '../../../analysis/failover/record-aurora.ts';
import { recordMysql } from '../../../analysis/failover/record-mysql.ts';
import { createMemo, memoize } from '../../../base/memoize.ts';
import { createComparedTimeline } from '../../../scenario/compare/fair-faults.ts';
import { createTimeline } from '../../../scenario/open.ts';
import type { Run } from '../../../scenario/run.ts';
import type { AuroraSystem } from '../../../sim/aurora/aurora-event.ts';
import type { Timeline } from '../../../sim/engine/timeline.ts';
import type { QuestionMoment } from '../../kit/question.ts';
import { wordFor } from '../word-run.ts';
import { END_US, owns, type Plan, planOf, runsByLoad } from './run.ts';

type Stage = 'burst' | 'whole';

/** The look-ahead and the screen share it, so each continues where the other has stopped. */
interface Job extends Partial<Record<Stage, FailoverRecordings>> {
  readonly task: Generator<void, void, void>;
}

function createJob(run: Run, timeline?: Timeline<AuroraSystem>): Job {
  function* task() {
    const aurora = recordAurora(timeline ?? createTimeline(run));
    const mysql = recordMysql(createComparedTimeline(run));
    const { crashUs } = planOf(run);
    job.burst = { aurora: yield* aurora(crashUs), mysql: yield* mysql(crashUs) };
    yield;
    job.whole = { aurora: yield* aurora(END_US), mysql: yield* mysql(END_US) };
  }
  const job: Job = { task: task() };
  return job;
}

const latestJobs = createMemo<Map<Plan, Job>>();

function findJob(run: Run, timeline?: Timeline<AuroraSystem>): Job {
  const jobs = latestJobs([wordFor(run), run.seed, run.scenario.config.engine], () => new Map());
  const job = jobs.get(planOf(run)) ?? createJob(run, timeline);
  jobs.set(planOf(run), job);
  return job;
}

const jobOf = memoize(findJob);

function* record(job: Job, stage: Stage) {
  while (!job[stage] && !job.task.next().done) yield;
}

/** Records a link's run on the timeline that the player will copy, so Aurora is simulated once. */
export const recordLink = (run: Run, timeline: Timeline<AuroraSystem>) => ({
  task: owns(run) ? record(findJob(run, timeline), 'whole') : undefined,
});

/** Records all that the steps and the slider need, so that neither waits. */
export function* recordInAdvance(run: Run) {
  yield* record(jobOf(run), 'whole');
  for (const each of runsByLoad(run)) yield* record(jobOf(each), 'burst');
}

/** Returns what has been recorded of the open run, and starts on its next stage. */
export function recordingsAt(moment: QuestionMoment): FailoverRecordings | null {
  const job = jobOf(moment.run);
  for (const stage of ['burst', 'whole'] as const) {
    if (!job[stage]) moment.computeInBackground(() => record(job, stage), [job, stage]);
    if (!job[stage]) break;
  }
  return job.whole ?? job.burst ?? null;
}

export type Results = FailoverRecordings &
  Readonly<Record<keyof FailoverRecordings, { readonly result: FailoverResult }>>;

const hasResults = (recordings: FailoverRecordings | null): recordings is Results =>
  !!recordings?.aurora.result && !!recordings.mysql.result;

/** Returns the open run's recordings once both failovers are over. */
export function resultsAt(moment: QuestionMoment): Results | null {
  const recordings = recordingsAt(moment);
  return hasResults(recordings) ? recordings : null;
}
