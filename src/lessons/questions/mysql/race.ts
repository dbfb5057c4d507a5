import { AckedCommitHistory } from '../../../analysis/history/commits/acked-commits.ts';
import { MysqlCommitHistory } from '../../../analysis/history/commits/mysql-commits.ts';
import type { CommitRace } from '../../../graphics/scene/lesson-diagrams/commit-race/race.ts';
import { createMysqlTimeline } from '../../../scenario/comparison/mirrored.ts';
import { createTimeline } from '../../../scenario/open.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Act, Intervention } from '../../../sim/aurora/intervention.ts';
import type { SystemTypes } from '../../../sim/engine/model.ts';
import type { SimEvent } from '../../../sim/engine/sim-event.ts';
import { type Micros, millis } from '../../../sim/engine/time.ts';
import type { Timeline } from '../../../sim/engine/timeline.ts';
import { withoutSlowdowns } from '../prediction/observations.ts';
import type { QuestionMoment } from '../question.ts';

/**
 * The maximum time to simulate after the write. A commit that takes longer counts as not completed.
 */
const MAX_RACE_US = millis(200);
const LATE_ACK_TIMEOUT_US = millis(25);

/** A race, the SQL intervention that triggered it, and its start time in the run. */
export interface StartedCommitRace {
  readonly race: CommitRace;
  readonly write: Intervention;
  readonly startUs: Micros;
}

/** Steps `timeline` forward and yields each event, stopping `MAX_RACE_US` after `fromUs`. */
function* eventsUntilTimeout<S extends SystemTypes>(
  timeline: Timeline<S>,
  fromUs: Micros,
): Generator<SimEvent<S>> {
  for (
    let at = timeline.nextUs();
    at !== null && at < fromUs + MAX_RACE_US;
    at = timeline.nextUs()
  ) {
    const event = timeline.stepForward();
    if (event === null) return;
    yield event;
  }
}

function simulateAuroraCommit(run: Run, fromUs: Micros) {
  const commits = new AckedCommitHistory();
  for (const event of eventsUntilTimeout(createTimeline(run), fromUs)) {
    commits.read(event);
    const last = commits.all.at(-1);
    const isFinished = last?.acks.length === 6 || event.timeUs > fromUs + LATE_ACK_TIMEOUT_US;
    if (last && last.queuedUs >= fromUs && isFinished) return last;
  }
  return null;
}

function simulateMysqlCommit(run: Run, fromUs: Micros) {
  const commits = new MysqlCommitHistory();
  for (const event of eventsUntilTimeout(createMysqlTimeline(run), fromUs)) {
    commits.read(event);
    const last = commits.all.at(-1);
    if (last && last.queuedUs >= fromUs) return last;
  }
  return null;
}

/**
 * Simulates the write submitted at `fromUs` on both systems. Returns null if either system fails to
 * commit it in time.
 */
function simulateRace(run: Run, fromUs: Micros): CommitRace | null {
  const [aurora, mysql] = [simulateAuroraCommit(run, fromUs), simulateMysqlCommit(run, fromUs)];
  if (!aurora || !mysql) return null;
  const { queuedUs } = aurora;
  return {
    startDelayUs: queuedUs - fromUs,
    aurora: {
      trips: aurora.acks.map(({ host, atUs }) => ({ host, ackUs: atUs - queuedUs })),
      waitedUs: aurora.waitedUs,
    },
    mysql: {
      steps: mysql.path.flatMap(({ block, hops }) =>
        hops.map(({ step, fromUs: hopStartUs, toUs }) => ({
          block,
          step,
          fromUs: hopStartUs - mysql.queuedUs,
          toUs: toUs - mysql.queuedUs,
        })),
      ),
      waitedUs: mysql.waitedUs,
    },
  };
}

/** Caches the race for each act, because computing one runs two simulations. */
const raceCache = new WeakMap<Act, CommitRace | null>();
const healthyRaceCache = new WeakMap<Act, CommitRace | null>();

/**
 * Returns the race for the write in the given intervention, or null if either system fails to
 * commit it. Later interventions in `run` are ignored.
 */
export function commitRaceFor(
  run: Run,
  { at, act }: Intervention,
  cache = raceCache,
): CommitRace | null {
  const cached = cache.get(act);
  if (cached !== undefined) return cached;
  const upTo = run.interventions.findIndex((each) => each.act === act) + 1;
  const race = simulateRace({ ...run, interventions: run.interventions.slice(0, upTo) }, at.timeUs);
  cache.set(act, race);
  return race;
}

/** Returns the race for the same write after the same acts, but with no slow disk. */
export const healthyRaceFor = (run: Run, write: Intervention): CommitRace | null =>
  commitRaceFor(withoutSlowdowns(run), write, healthyRaceCache);

/** Returns the most recent SQL intervention at or before the current time. */
export const latestSqlIntervention = ({ run, view }: QuestionMoment): Intervention | undefined =>
  run.interventions.findLast(({ at, act }) => act.op === 'sql' && at.timeUs <= view.timeUs);

/**
 * Returns the race for the most recent write, or null if there is no write or either system fails
 * to commit it.
 */
export function currentCommitRace(moment: QuestionMoment): StartedCommitRace | null {
  const write = latestSqlIntervention(moment);
  const race = write ? commitRaceFor(moment.run, write) : null;
  return write && race ? { race, write, startUs: write.at.timeUs + race.startDelayUs } : null;
}
