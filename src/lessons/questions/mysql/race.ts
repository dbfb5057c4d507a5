import { AckedCommitHistory } from '../../../analysis/history/commits/acked-commits.ts';
import {
  MysqlCommitHistory,
  type WriteHop,
} from '../../../analysis/history/commits/mysql-commits.ts';
import { openMysqlTimeline } from '../../../scenario/comparison/mirrored.ts';
import { createTimeline } from '../../../scenario/open.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Act, Intervention } from '../../../sim/aurora/intervention.ts';
import type { SystemTypes } from '../../../sim/engine/model.ts';
import type { SimEvent } from '../../../sim/engine/sim-event.ts';
import { type Micros, millis } from '../../../sim/engine/time.ts';
import type { Timeline } from '../../../sim/engine/timeline.ts';
import type { BlockKind } from '../../../sim/mysql/blocks.ts';
import type { QuestionMoment } from '../question.ts';

/** An answer that comes later is not waited for. */
const MAX_RACE_US = millis(200);
const LATE_ACK_TIMEOUT_US = millis(25);

/** One copy's way there and back. */
interface RoundTrip {
  readonly host: string;
  readonly ackUs: Micros;
}

/** One step of the chain: the next begins when it ends. */
export interface MysqlCommitHop extends WriteHop {
  /** Which of its logs it belongs to. */
  readonly block: BlockKind;
}

/** The same write on both systems; each time counts from when it began to wait for the disks there. */
export interface CommitRace {
  /** The clock begins so long after the act. */
  readonly startDelayUs: Micros;
  readonly aurora: { readonly trips: readonly RoundTrip[]; readonly waitedUs: Micros };
  readonly mysql: { readonly steps: readonly MysqlCommitHop[]; readonly waitedUs: Micros };
}

/** A race at its place in the run. */
export interface StartedCommitRace {
  readonly race: CommitRace;
  readonly write: Intervention;
  readonly startUs: Micros;
}

/** Everything that happens from the act on, until enough is known. */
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
  for (const event of eventsUntilTimeout(openMysqlTimeline(run), fromUs)) {
    commits.read(event);
    const last = commits.all.at(-1);
    if (last && last.queuedUs >= fromUs) return last;
  }
  return null;
}

/** The write that an act asks for, run on both systems; null where either does not answer it. */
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

/** Whoever asks again for the same act has it at once. */
const raceCache = new WeakMap<Act, CommitRace | null>();

/** What an act of a run makes both write. */
export function commitRaceFor(run: Run, { at, act }: Intervention): CommitRace | null {
  const cached = raceCache.get(act);
  if (cached !== undefined) return cached;
  const upTo = run.interventions.findIndex((each) => each.act === act) + 1;
  const race = simulateRace({ ...run, interventions: run.interventions.slice(0, upTo) }, at.timeUs);
  raceCache.set(act, race);
  return race;
}

/** The newest write that somebody has asked for by now. */
export const latestSqlIntervention = ({ run, view }: QuestionMoment): Intervention | undefined =>
  run.interventions.findLast(({ at, act }) => act.op === 'sql' && at.timeUs <= view.timeUs);

/** The same on both systems; null where nobody wrote, or nobody answers. */
export function currentCommitRace(moment: QuestionMoment): StartedCommitRace | null {
  const write = latestSqlIntervention(moment);
  const race = write ? commitRaceFor(moment.run, write) : null;
  return write && race ? { race, write, startUs: write.at.timeUs + race.startDelayUs } : null;
}
