/** Simulates both databases ahead of the playhead, and keeps each result until an act can change it. */

import { MAX_RACE_US } from '../../analysis/compare/clusters/events-within.ts';
import {
  findResumption,
  followWordOnMysql,
  type Resumption,
} from '../../analysis/compare/clusters/mysql-course.ts';
import { primaryZone } from '../../analysis/compare/clusters/mysql-row.ts';
import {
  createRace,
  findOnReplica,
  followWordOnAurora,
  type WordRace,
} from '../../analysis/compare/clusters/race.ts';
import type { RacedWrite } from '../../analysis/compare/clusters/raced-write.ts';
import type { RowAddress } from '../../analysis/requests/row/row-value.ts';
import { comparedInterventions } from '../../scenario/compare/fair-faults.ts';
import type { MysqlTimeline } from '../../scenario/compare/mirrored.ts';
import type { Run } from '../../scenario/run.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { hasSameScenarioAndSeed, positionOfDivergence } from '../run/run-history.ts';
import type { RunPlayer } from '../run/run-player.ts';

/** True if the runs differ only in acts after the race's end. */
function isUnaffected({ aurora, mysql, stops }: WordRace, before: Run, run: Run): boolean {
  if (before === run) return true;
  if (!hasSameScenarioAndSeed(before, run) || aurora.outcomeUs === null || mysql.endUs === null)
    return false;
  return (positionOfDivergence(before, run)?.timeUs ?? Infinity) > Math.max(...stops);
}

export class LookAhead {
  readonly #player: RunPlayer;
  #race: { readonly run: Run; readonly word: RacedWrite; readonly race: WordRace } | undefined;
  #outage:
    | {
        readonly run: Run;
        readonly primaryAz: string;
        readonly fromUs: Micros;
        readonly end: Resumption | null;
      }
    | undefined;

  constructor(player: RunPlayer) {
    this.#player = player;
  }

  race(mysql: MysqlTimeline, word: RacedWrite, row: RowAddress): WordRace | null {
    const [player, last] = [this.#player, this.#race];
    const run = player.run();
    if (player.shownUs() > word.fromUs + MAX_RACE_US) return null;
    const isSame =
      last?.word.update === word.update &&
      last.word.statement === word.statement &&
      last.word.commit === word.commit;
    if (isSame && isUnaffected(last.race, last.run, run)) return last.race;
    const index = run.interventions.indexOf(word.update);
    const earlier = comparedInterventions({
      ...run,
      interventions: run.interventions.slice(0, index),
    });
    const course = followWordOnMysql(mysql.forkBeforeIntervention(earlier.length), word, row);
    const replica = course.replica && word.replica;
    const aurora = followWordOnAurora(player.forkBeforeAct(index), word, !replica && !word.isTyped);
    const onReplica = replica
      ? findOnReplica(player.forkBeforeAct(index), replica, aurora)
      : undefined;
    const race = createRace(word, { ...aurora, onReplica }, course);
    this.#race = { run, word, race };
    return race;
  }

  /** Returns the end of the outage that MySQL is in. */
  resumption({ kernel, applied, position: { timeUs } }: MysqlTimeline): Resumption | null {
    const [run, last, primaryAz] = [this.#player.run(), this.#outage, primaryZone(kernel)];
    if (
      last?.run === run &&
      last.primaryAz === primaryAz &&
      timeUs >= last.fromUs &&
      timeUs < (last.end?.atUs ?? last.fromUs + MAX_RACE_US)
    )
      return last.end;
    const end = findResumption(kernel, comparedInterventions(run).slice(applied));
    this.#outage = { run, primaryAz, fromUs: timeUs, end };
    return end;
  }
}
