import { AckedCommitHistory } from '../../../analysis/history/commits/answered-commits.ts';
import {
  MysqlCommitHistory,
  type WriteHop,
} from '../../../analysis/history/commits/mirrored-commits.ts';
import { openMysqlTimeline } from '../../../scenario/comparison/mirrored.ts';
import { createTimeline } from '../../../scenario/open.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Act, Intervention } from '../../../sim/aurora/intervention.ts';
import type { SimEvent } from '../../../sim/engine/happening.ts';
import type { SystemTypes } from '../../../sim/engine/model.ts';
import { type Micros, millis } from '../../../sim/engine/time.ts';
import type { Timeline } from '../../../sim/engine/timeline.ts';
import type { BlockKind } from '../../../sim/mysql/blocks.ts';
import type { Moment } from '../question.ts';

/** An answer that comes later is not waited for. */
const LONGEST_US = millis(200);
const LATE_US = millis(25);

/** One copy's way there and back. */
interface Trip {
  readonly host: string;
  readonly backUs: Micros;
}

/** One step of the chain: the next begins when it ends. */
export interface Step extends WriteHop {
  /** Which of its logs it belongs to. */
  readonly block: BlockKind;
}

/** The same write on both systems; each time counts from when it began to wait for the disks there. */
export interface Race {
  /** The clock begins so long after the act. */
  readonly startsUs: Micros;
  readonly aurora: { readonly trips: readonly Trip[]; readonly waitedUs: Micros };
  readonly mysql: { readonly steps: readonly Step[]; readonly waitedUs: Micros };
}

/** A race at its place in the run. */
export interface BegunRace {
  readonly race: Race;
  readonly write: Intervention;
  readonly beganUs: Micros;
}

/** Everything that happens from the act on, until enough is known. */
function* since<S extends SystemTypes>(
  timeline: Timeline<S>,
  fromUs: Micros,
): Generator<SimEvent<S>> {
  for (
    let at = timeline.nextUs();
    at !== null && at < fromUs + LONGEST_US;
    at = timeline.nextUs()
  ) {
    const event = timeline.stepForward();
    if (event === null) return;
    yield event;
  }
}

function onAurora(run: Run, fromUs: Micros) {
  const commits = new AckedCommitHistory();
  for (const event of since(createTimeline(run), fromUs)) {
    commits.read(event);
    const last = commits.all.at(-1);
    const isOver = last?.acks.length === 6 || event.timeUs > fromUs + LATE_US;
    if (last && last.queuedUs >= fromUs && isOver) return last;
  }
  return null;
}

function onMysql(run: Run, fromUs: Micros) {
  const commits = new MysqlCommitHistory();
  for (const event of since(openMysqlTimeline(run), fromUs)) {
    commits.read(event);
    const last = commits.all.at(-1);
    if (last && last.queuedUs >= fromUs) return last;
  }
  return null;
}

/** The write that an act asks for, run on both systems; null where either does not answer it. */
function runBoth(run: Run, fromUs: Micros): Race | null {
  const [aurora, mysql] = [onAurora(run, fromUs), onMysql(run, fromUs)];
  if (!aurora || !mysql) return null;
  const { queuedUs } = aurora;
  return {
    startsUs: queuedUs - fromUs,
    aurora: {
      trips: aurora.acks.map(({ host, atUs }) => ({ host, backUs: atUs - queuedUs })),
      waitedUs: aurora.waitedUs,
    },
    mysql: {
      steps: mysql.path.flatMap(({ block, hops }) =>
        hops.map(({ step, fromUs: begun, toUs }) => ({
          block,
          step,
          fromUs: begun - mysql.queuedUs,
          toUs: toUs - mysql.queuedUs,
        })),
      ),
      waitedUs: mysql.waitedUs,
    },
  };
}

/** Whoever asks again for the same act has it at once. */
const raceCache = new WeakMap<Act, Race | null>();

/** What an act of a run makes both write. */
export function raceOf(run: Run, { at, act }: Intervention): Race | null {
  const found = raceCache.get(act);
  if (found !== undefined) return found;
  const upTo = run.interventions.findIndex((each) => each.act === act) + 1;
  const race = runBoth({ ...run, interventions: run.interventions.slice(0, upTo) }, at.timeUs);
  raceCache.set(act, race);
  return race;
}

/** The newest write that somebody has asked for by now. */
export const newestWrite = ({ run, view }: Moment): Intervention | undefined =>
  run.interventions.findLast(({ at, act }) => act.op === 'sql' && at.timeUs <= view.timeUs);

/** The same on both systems; null where nobody wrote, or nobody answers. */
export function raceAt(moment: Moment): BegunRace | null {
  const write = newestWrite(moment);
  const race = write ? raceOf(moment.run, write) : null;
  return write && race ? { race, write, beganUs: write.at.timeUs + race.startsUs } : null;
}
