import type { CommitPath, MysqlCommitPath } from '../../../analysis/compare/commit-path.ts';
import {
  auroraCommitPath,
  MIRROR_HOPS,
  mysqlCommitPath,
} from '../../../analysis/compare/commit-path.ts';
import { MysqlCommitHistory } from '../../../analysis/compare/mysql-commits.ts';
import { AckedCommitHistory } from '../../../analysis/writes/acked-commits.ts';
import type { Race } from '../../../graphics/scene/compare/race.ts';
import { createMysqlTimeline } from '../../../scenario/compare/mirrored.ts';
import { createTimeline } from '../../../scenario/open.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Act, Intervention } from '../../../sim/aurora/intervention.ts';
import { buildClusterView } from '../../../sim/aurora/view/cluster-view.ts';
import type { SystemTypes } from '../../../sim/engine/model.ts';
import type { SimEvent } from '../../../sim/engine/sim-event.ts';
import { type Micros, millis } from '../../../sim/engine/time.ts';
import type { Timeline } from '../../../sim/engine/timeline.ts';
import type { WriteHop } from '../../../sim/mysql/notes.ts';
import { pastInterventions } from '../../kit/observations.ts';
import type { QuestionMoment } from '../../kit/question.ts';

/**
 * The maximum time to simulate after the write. A commit that takes longer counts as not completed.
 */
const MAX_RACE_US = millis(200);
const LATE_ACK_TIMEOUT_US = millis(25);

/** The storage node to slow down. Both systems have it: it is the first disk in the second AZ. */
export const SLOW_NODE_ID = 'B1';

/** The hops that start or end at each of MySQL's disks, by the storage node that corresponds to it. */
export const MYSQL_HOPS_AT: Readonly<Record<string, readonly WriteHop['step'][]>> = {
  A1: ['volume', 'mirror'],
  A2: ['mirror'],
  B1: ['standby volume', 'standby mirror'],
  B2: ['standby mirror'],
};

export const isMysqlDisk = (id: string): boolean => id in MYSQL_HOPS_AT;

/** Returns the storage nodes that these acts leave slow, in alphabetical order. */
export function slowDisksAfter(acts: readonly Pick<Intervention, 'act'>[]): readonly string[] {
  const latest = new Map(
    acts.flatMap(({ act }) => (act.op === 'slow' ? [[act.target, act.on]] : [])),
  );
  return [...latest.keys()].filter((id) => latest.get(id) && /^[ABC]\d$/.test(id)).sort();
}

/** The same write on both systems. */
export interface CommitRace {
  /** The delay from the act until Aurora's commit is queued, which is time zero of the race. */
  readonly startDelayUs: Micros;
  readonly aurora: CommitPath;
  readonly mysql: MysqlCommitPath;
}

/** A race, the SQL intervention that triggered it, and its start time in the run. */
export interface StartedCommitRace {
  readonly race: CommitRace;
  readonly write: Intervention;
  readonly startUs: Micros;
  readonly slowDisks: readonly string[];
}

function* eventsUntilTimeout<S extends SystemTypes>(
  timeline: Timeline<S>,
  fromUs: Micros,
): Generator<SimEvent<S>> {
  while ((timeline.nextUs() ?? Infinity) < fromUs + MAX_RACE_US) {
    const event = timeline.stepForward();
    if (event === null) return;
    yield event;
  }
}

function simulateAuroraCommit(run: Run, fromUs: Micros) {
  const commits = new AckedCommitHistory();
  const timeline = createTimeline(run);
  for (const event of eventsUntilTimeout(timeline, fromUs)) {
    commits.read(event);
    const last = commits.all.at(-1);
    const isFinished = last?.acks.length === 6 || event.timeUs > fromUs + LATE_ACK_TIMEOUT_US;
    if (last && last.queuedUs >= fromUs && isFinished)
      return {
        startDelayUs: last.queuedUs - fromUs,
        aurora: auroraCommitPath(last, buildClusterView(timeline.kernel)),
      };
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
  return aurora && mysql && { ...aurora, mysql: mysqlCommitPath(mysql) };
}

/** Caches the race for each act, because computing one runs two simulations. */
const raceCache = new WeakMap<Act, CommitRace | null>();

/**
 * Returns the race for the write in the given intervention, or null if either system fails to
 * commit it. Later interventions in `run` are ignored.
 */
export function commitRaceFor(run: Run, { at, act }: Intervention): CommitRace | null {
  const cached = raceCache.get(act);
  if (cached !== undefined) return cached;
  const upTo = run.interventions.findIndex((each) => each.act === act) + 1;
  const race = simulateRace({ ...run, interventions: run.interventions.slice(0, upTo) }, at.timeUs);
  raceCache.set(act, race);
  return race;
}

export const latestSqlIntervention = (moment: QuestionMoment): Intervention | undefined =>
  pastInterventions(moment).findLast(({ act }) => act.op === 'sql');

/** Returns null if there is no write, or either system fails to commit the latest. */
export function currentCommitRace(moment: QuestionMoment): StartedCommitRace | null {
  const write = latestSqlIntervention(moment);
  const race = write ? commitRaceFor(moment.run, write) : null;
  if (!write || !race) return null;
  const { interventions } = moment.run;
  const slowDisks = slowDisksAfter(interventions.slice(0, interventions.indexOf(write)));
  return { race, write, slowDisks, startUs: write.at.timeUs + race.startDelayUs };
}

/** Returns the steps of both systems before any latency is known, with all hops equally long. */
export function previewRace(): Race {
  const step = (id: string, fromMs: number, toMs: number) =>
    ({
      id,
      kind: 'hop',
      name: '',
      description: '',
      fromUs: millis(fromMs),
      toUs: millis(toMs),
    }) as const;
  const trips = Array.from({ length: 6 }, (_, i) => step(`trip-${i}`, 0, 0.75 + i / 4));
  const hops = (['redo log', 'binlog'] as const)
    .flatMap((log) => Object.values(MIRROR_HOPS).map(([name]) => ({ log, name })))
    .map((hop, i) => ({ ...step(`hop-${i}`, i, i + 1), ...hop }));
  const unknown = { waitedUs: 0, hops: 0, quorumSlots: [] };
  return { aurora: { ...unknown, steps: trips }, mysql: { ...unknown, steps: hops } };
}
