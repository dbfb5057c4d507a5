/** Reads the two replicas at the playhead, and keeps the results of their SELECTs. */

import type { MysqlModel } from '../../analysis/compare/clusters/model.ts';
import type { NamedRow } from '../../analysis/compare/clusters/mysql-row.ts';
import type { RaceMoment } from '../../analysis/compare/clusters/race-results.ts';
import type { RacedWrite } from '../../analysis/compare/clusters/raced-write.ts';
import { findReplicaPair, type ReplicaPair } from '../../analysis/compare/clusters/replica-pair.ts';
import { type Burst, latestBurst } from '../../analysis/compare/clusters/replica-race/bursts.ts';
import type { ReplicaFacts } from '../../analysis/compare/clusters/replica-race/facts.ts';
import {
  type ReplicaValues,
  selectFromCaches,
  selectOf,
  selectOnReplicas,
} from '../../analysis/compare/clusters/replica-race/select.ts';
import { maxDeliveryUs } from '../../analysis/requests/slowdown.ts';
import type { WriteLifecycle } from '../../analysis/requests/write/write-lifecycle.ts';
import { isKept } from '../../analysis/writes/write-fate.ts';
import { readBackAct, readOrderAct } from '../../lessons/captions/stepper/word-acts.ts';
import { wordOfStatement } from '../../scenario/acts/written-words.ts';
import { BURST_US } from '../../scenario/compare/burst.ts';
import { pairedReplicaOf, toComparedAct } from '../../scenario/compare/fair-faults.ts';
import type { MysqlTimeline } from '../../scenario/compare/mirrored.ts';
import { interventionsUpTo, type Run } from '../../scenario/run.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { isReplicaActor } from '../../sim/mysql/topology.ts';
import type { MirroredMysqlRun } from '../compare/mysql-run.ts';
import type { RunPlayer } from '../run/run-player.ts';

interface Moment {
  readonly timeline: MysqlTimeline;
  readonly mysql: MysqlModel;
  readonly race: RaceMoment | null;
  readonly followed: NamedRow | null;
  readonly isBehind: boolean;
}

/** Returns the followed row's latest committed value on MySQL, or undefined during its next commit. */
function committedOnMysql({ zones, primaryAz }: MysqlModel) {
  const { record, page } = zones.find(({ az }) => az === primaryAz)?.disks[0] ?? {};
  if (!record) return page?.value;
  return record.isDurable ? record.value : undefined;
}

/** Returns the paired replica, if the race can go on to it. */
export function replicaToRace(
  player: RunPlayer,
  { update, statement, word, isTyped }: RacedWrite,
  write: WriteLifecycle,
): string | undefined {
  const id = pairedReplicaOf(player.run(), update.at);
  if (!id || id === player.writerAt(update.at)) return undefined;
  // A typed statement must name its row by key, and set a text that a SELECT returns as it is.
  const isReadable =
    !isTyped || (word !== null && wordOfStatement(statement) === word && readBackAct(write, id));
  return isReadable ? id : undefined;
}

export class ReplicaReader {
  readonly #player: RunPlayer;
  readonly #mirrored: MirroredMysqlRun;
  #selected:
    | {
        readonly run: Run;
        readonly key: string;
        readonly atUs: Micros;
        readonly values: ReplicaValues;
      }
    | undefined;

  constructor(player: RunPlayer, mirrored: MirroredMysqlRun) {
    this.#player = player;
    this.#mirrored = mirrored;
  }

  /** Returns null if no replica has been added on both sides. */
  read(moment: Moment): ReplicaFacts | null {
    const player = this.#player;
    const pair = findReplicaPair(
      player.run(),
      player.position(),
      player.view(),
      moment.timeline.kernel,
    );
    if (!pair) return null;
    const burst = this.#shownBurst(moment.race);
    const isAlone = moment.mysql.zones.every(({ isDown }) => isDown);
    const isAsked = !moment.isBehind && (isAlone || !!moment.race?.mysql.replica);
    const fromUs = burst?.at.timeUs ?? 0;
    return {
      ...pair,
      burst,
      isAlone,
      lacksCommits: !!moment.mysql.replica?.lacksCommits,
      isSubject: this.#isSubject(pair.id),
      pace:
        burst &&
        moment.race &&
        this.#mirrored.appliers.paceBetween(fromUs, fromUs + BURST_US, burst.appliers),
      answers: isAsked ? this.#answers(moment, pair) : null,
    };
  }

  #shownBurst(race: RaceMoment | null): Burst | null {
    const player = this.#player;
    const burst = latestBurst(player.run(), player.position());
    if (!burst) return null;
    const endUs = burst.at.timeUs + BURST_US;
    if (race) return burst.word && race.fromUs === endUs ? burst : null;
    return burst.isLatest &&
      player.shownUs() < endUs + (burst.word ? player.inspect(maxDeliveryUs) : 0)
      ? burst
      : null;
  }

  #isSubject(id: string): boolean {
    const run = this.#player.run();
    const act = interventionsUpTo(run, this.#player.position()).at(-1)?.act;
    if (!act) return false;
    if (act.op === 'add-instance') return !!act.mysqlReplica;
    if ('az' in act) return act.az === 'C';
    const compared = toComparedAct(act, run.scenario.config, id);
    return !!compared && 'target' in compared && isReplicaActor(compared.target);
  }

  /** A write of the workload that has waited for long no longer has its statement. */
  #selectFor({ statement, row }: NamedRow): Statement | null {
    if (statement) return selectOf(statement);
    const { hotRowId } = this.#player.run().scenario.config.workload;
    return row.key === hotRowId ? (readOrderAct(hotRowId).statements[0] ?? null) : null;
  }

  #answers(moment: Moment, pair: ReplicaPair): ReplicaFacts['answers'] {
    const { race, followed, mysql, timeline } = moment;
    const select = followed && this.#selectFor(followed);
    if (!followed || !select) return null;
    const nowUs = this.#player.shownUs();
    const stop = race?.stops.findLast((us) => us <= nowUs);
    const values = this.#select(
      timeline,
      pair.id,
      select,
      [pair.aurora, pair.mysql.state, stop, followed.row.key].join(),
    );
    const cached = this.#player.inspect((aurora) =>
      selectFromCaches({ aurora, mysql: timeline.kernel }, pair.id, select),
    );
    const reply = race?.mysql.reply;
    const latest = race
      ? {
          aurora: isKept(race.fate) ? race.word : undefined,
          mysql: reply?.isCommitted && reply.atUs <= nowUs ? race.word : undefined,
        }
      : { aurora: undefined, mysql: committedOnMysql(mysql) };
    const answerOf = (side: keyof ReplicaValues) => {
      const isCached = values[side] !== undefined && cached[side] !== undefined;
      const [value, committed] = [(isCached ? cached : values)[side], latest[side]];
      return {
        value,
        isStale: value !== undefined && committed !== undefined && value !== committed,
      };
    };
    return { aurora: answerOf('aurora'), mysql: answerOf('mysql') };
  }

  /** While the playhead moves, the replicas are asked again only when `key` changes. */
  #select(timeline: MysqlTimeline, id: string, select: Statement, key: string): ReplicaValues {
    const [player, last] = [this.#player, this.#selected];
    const [run, atUs] = [player.run(), player.shownUs()];
    const isSame = last?.run === run && last.key === key;
    if (isSame && (last.atUs === atUs || player.state() !== 'paused')) return last.values;
    const values = player.inspect((aurora) =>
      selectOnReplicas({ run, aurora, mysql: timeline.kernel }, id, select),
    );
    this.#selected = { run, key, atUs, values };
    return values;
  }
}
