/** Reads both databases at the playhead, and reuses each half for as long as it is current. */

import { valueAt } from '../../analysis/account/clients/series.ts';
import { createLogScale } from '../../analysis/cluster/log-scale.ts';
import {
  type AuroraHalf,
  auroraMethod,
  auroraOnlyWordings,
  deriveAuroraHalf,
} from '../../analysis/compare/clusters/aurora-half.ts';
import { commitBars, raceBars } from '../../analysis/compare/clusters/bars.ts';
import type { BothCaption } from '../../analysis/compare/clusters/caption.ts';
import type { FailoverFacts } from '../../analysis/compare/clusters/failover/facts.ts';
import { isResult } from '../../analysis/compare/clusters/failover/words.ts';
import type { Side, TwoClustersModel } from '../../analysis/compare/clusters/model.ts';
import type { Resumption } from '../../analysis/compare/clusters/mysql-course.ts';
import { deriveMysqlModel } from '../../analysis/compare/clusters/mysql-model.ts';
import { isRaceShown } from '../../analysis/compare/clusters/race.ts';
import type { RaceMoment } from '../../analysis/compare/clusters/race-results.ts';
import {
  nameChosenRow,
  racedStatement,
  racedWord,
} from '../../analysis/compare/clusters/raced-write.ts';
import { areBothReady } from '../../analysis/compare/clusters/replica-pair.ts';
import { alignCards } from '../../analysis/compare/clusters/replica-race/cards.ts';
import type { ReplicaFacts } from '../../analysis/compare/clusters/replica-race/facts.ts';
import { isAboutReplicas } from '../../analysis/compare/clusters/replica-race/pair-words.ts';
import { type BothFacts, captionOf, resultsOf } from '../../analysis/compare/clusters/words.ts';
import type { ComparedTransaction } from '../../analysis/compare/comparison-moment.ts';
import { describeCause } from '../../analysis/wording/causes.ts';
import { fateOf } from '../../analysis/writes/write-fate.ts';
import { createMemo } from '../../base/memoize.ts';
import { isFault } from '../../scenario/acts/acts.ts';
import { FAILOVER_LINES } from '../../scenario/compare/caveats.ts';
import { pairedReplicaOf } from '../../scenario/compare/fair-faults.ts';
import type { MysqlTimeline } from '../../scenario/compare/mirrored.ts';
import { interventionsUpTo } from '../../scenario/run.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import type { Micros, Position } from '../../sim/engine/time.ts';
import { INSTANCE_IDS } from '../../sim/mysql/topology.ts';
import { type Diagnosis, findCondition, findHoldUp } from '../../status/cluster/condition.ts';
import { isNodeReachable, runningReplicas } from '../../status/components/nodes.ts';
import { accountFeedOf } from '../account/account-feed.ts';
import { findUnevenOutage } from '../account/uneven-outage.ts';
import type { AppServices } from '../app.ts';
import type { MirroredMysqlRun } from '../compare/mysql-run.ts';
import { groupOfOwn } from '../own-statement/reader.ts';
import { deriveSandboxState, livePictureOptions } from '../sandbox/sandbox-state.ts';
import { diagnosePlayer } from '../selectors/diagnosis.ts';
import { followsOwnStatement } from '../store/own-statement-choice.ts';
import { readFailover } from './failover-reader.ts';
import { LookAhead } from './look-ahead.ts';
import { ReplicaReader, replicaToRace } from './replica-reader.ts';

export interface BothClusters {
  readonly model: TwoClustersModel;
  readonly caption: BothCaption;
  readonly race: RaceMoment | null;
  /** The side that a narrow picture shows until the user chooses one. */
  readonly side: Side;
  /** Set while MySQL has stopped, if it will resume by itself. */
  readonly resumption: Resumption | null;
  readonly replicas: ReplicaFacts | null;
  /** True if a race could go on to both replicas now. */
  readonly canRaceToReplicas: boolean;
  readonly failover: FailoverFacts;
  /** True if the caption gives the result of a failover, and the reader has not acted since. */
  readonly isAtResult: boolean;
  /** Where “Crash during a burst” would start. With an `index`, it replaces the acts from that one on. */
  readonly crashStart: { readonly at: Position; readonly index?: number } | null;
}

type Services = Pick<AppServices, 'player' | 'playing' | 'store' | 'ownStatement' | 'frames'>;

/** In fast playback no single write can be followed, so the machines are updated only this often. */
const FAST_UPDATE_MS = 300;
/** After each jump of a time-lapse, the last picture stays this long while both sides catch up. */
const MAX_HOLD_MS = 600;

function auroraFacts(diagnosis: Diagnosis) {
  const cause = findHoldUp(diagnosis);
  return {
    isAuroraStopped: diagnosis.writes === 'wait',
    isWorkloadFailing: !!findCondition(diagnosis, 'workload-failing'),
    auroraCause: cause && describeCause(cause),
  };
}

function barsOf({ race, mysql, isAuroraStopped }: BothFacts, latest: ComparedTransaction | null) {
  if (race) return raceBars(race);
  return latest && !mysql.isStopped && !isAuroraStopped ? commitBars(latest) : null;
}

/** Without a failover on Aurora, MySQL has waited for a timeout of its own, which the list names. */
function caveatOf({ mysql, failover }: BothFacts) {
  if (mysql.recordBytes === null) return FAILOVER_LINES.unequal;
  return FAILOVER_LINES[failover.pair ? 'equal' : 'alone'];
}

/** Returns what the picture adds to the two clusters, to go with the caption. */
function marksOf(facts: BothFacts, caption: BothCaption, latest: ComparedTransaction | null) {
  const { mysql, race, replicas } = facts;
  const hasFailover =
    !mysql.isOpen || facts.willTakeOver || facts.recoveredUs >= (race?.fromUs ?? 0);
  const focus = isAboutReplicas(caption) ? ('replicas' as const) : undefined;
  return {
    results: resultsOf(facts, !!focus),
    // With a replica on each side, the strip's track of their lag takes the bars' place.
    bars: hasFailover || replicas ? null : barsOf(facts, latest),
    caveat: hasFailover ? caveatOf(facts) : null,
    answers: replicas?.answers ?? undefined,
    word: race?.word ?? undefined,
    focus,
  };
}

const canRaceToReplicas = ({ replicas, mysql, isAuroraStopped }: BothFacts): boolean =>
  !!replicas && areBothReady(replicas) && !mysql.isStopped && !isAuroraStopped;

/** A race is about Aurora until its commit, and again at its page. A failover is while R1 restarts. */
function sideOf({ race, nowUs, failover }: BothFacts): Side {
  if (failover.pair && failover.phases.aurora?.kind === 'restarting') return 'aurora';
  const { outcomeUs, pageUs } = race?.aurora ?? {};
  return nowUs <= (outcomeUs ?? -1) || nowUs === pageUs ? 'aurora' : 'mysql';
}

const isInBurst = ({ replicas, failover }: BothClusters): boolean =>
  !!(replicas?.burst || failover.burst);

const hasTimeLapse = ({ replicas, failover }: BothClusters): boolean =>
  !!(replicas || failover.burst || failover.pair);

/** A negative time stands for something that has not happened. */
const hasActSince = (applied: readonly Intervention[], us: Micros): boolean =>
  us >= 0 && applied.some(({ at }) => at.timeUs > us);

export class TwoClustersReader {
  readonly #services: Services;
  readonly #mirrored: MirroredMysqlRun;
  readonly #lookAhead: LookAhead;
  readonly #replicas: ReplicaReader;
  readonly #logScale = createLogScale();
  readonly #aurora = createMemo<AuroraHalf>();
  readonly #both = createMemo<BothClusters>();
  readonly #fast = createMemo<BothClusters>();
  #lsnsPerColumn = 1;
  #held: { readonly both: BothClusters; behindSinceMs?: number } | undefined;

  constructor(services: Services, mirrored: MirroredMysqlRun) {
    this.#services = services;
    this.#mirrored = mirrored;
    this.#lookAhead = new LookAhead(services.player);
    this.#replicas = new ReplicaReader(services.player, mirrored);
  }

  /** Returns null until MySQL's simulation has started. Outside a race, the bars show `latest`. */
  read(latest: ComparedTransaction | null): BothClusters | null {
    const { player, frames } = this.#services;
    const { timeline } = this.#mirrored;
    if (!timeline) return null;
    const [held, isBehind] = [this.#held, this.#isBehind()];
    const isJumping = player.state() === 'seeking' && !!held && isInBurst(held.both);
    if (held && (isBehind || isJumping)) {
      held.behindSinceMs ??= frames.now();
      if (frames.now() - held.behindSinceMs < MAX_HOLD_MS) return held.both;
    }
    const read = () => this.#readNow(timeline, latest);
    const both =
      this.#lsnsPerColumn === 1 || !player.isPlaying()
        ? read()
        : this.#fast(
            [Math.floor(frames.now() / FAST_UPDATE_MS), player.lastJump(), isBehind],
            read,
          );
    if (!isBehind) this.#held = hasTimeLapse(both) ? { both } : undefined;
    return both;
  }

  #readNow(timeline: MysqlTimeline, latest: ComparedTransaction | null): BothClusters {
    const { player, store, ownStatement } = this.#services;
    const view = player.view();
    const lsnsPerColumn = this.#logScale(view, player.rateUs(), player.isPlaying());
    this.#lsnsPerColumn = lsnsPerColumn;
    const race = this.#race(timeline);
    const own = race || followsOwnStatement(store.getState()) ? ownStatement.current() : null;
    const pairedId = pairedReplicaOf(player.run(), player.position());
    const aurora = this.#aurora([view, own, !race, lsnsPerColumn, pairedId], () => {
      const state = deriveSandboxState(player, groupOfOwn(view, own));
      // The count of a finished write would hide a later fault.
      const hasFaultSince = (us: number) =>
        interventionsUpTo(player.run(), player.position()).some(
          ({ act, at }) => at.timeUs >= us && isFault(act),
        );
      return race && !(race.write.reply && hasFaultSince(race.fromUs))
        ? deriveAuroraHalf(
            { ...state, write: race.write, page: null },
            { follows: 'write' },
            pairedId,
          )
        : deriveAuroraHalf(
            state,
            { ...livePictureOptions(state), keeps: own, lsnsPerColumn },
            pairedId,
          );
    });
    const feed = accountFeedOf(this.#services.playing);
    const changeCount = feed.phaseChanges().length;
    const inputs = [
      aurora,
      player.run(),
      timeline.count,
      // The account can lag behind the playhead.
      changeCount > 0 && feed.state.getState().account,
      changeCount,
      this.#isBehind(),
      // The replicas are asked again wherever the playhead comes to rest.
      player.state() === 'paused' && player.shownUs(),
      latest?.txn,
      !latest?.mysql,
    ];
    return this.#both(inputs, () => this.#derive(timeline, aurora, race, latest));
  }

  /** In playback, MySQL makes up for a frame's delay in the next frame. */
  #isBehind(): boolean {
    const { player } = this.#services;
    const { isCaughtUp, timeUs } = this.#mirrored;
    return !isCaughtUp && (!player.isPlaying() || player.shownUs() - timeUs > player.rateUs() / 4);
  }

  #race(timeline: MysqlTimeline): RaceMoment | null {
    const { player, store, ownStatement } = this.#services;
    const [run, at, own] = [player.run(), player.position(), ownStatement.current()];
    if (!own?.write || !own.row) return null;
    const isFollowed = own.endedAt && followsOwnStatement(store.getState());
    const word =
      racedWord(run, at, own.statement) ?? (isFollowed && racedStatement(run, at, own.write));
    if (!word || timeline.edge.timeUs < word.fromUs) return null;
    const race = this.#lookAhead.race(
      timeline,
      { ...word, replica: replicaToRace(player, word, own.write) },
      own.row,
    );
    const atUs = player.state() === 'seeking' ? player.destination().timeUs : player.shownUs();
    if (!race || !isRaceShown(race, atUs)) return null;
    const { write } = own;
    // The steps end at the client's reply, but the index also follows the write through a recovery.
    const indexed = player.writes().find(write.statement);
    const fate = player.inspect((world) => fateOf(indexed ?? write, world));
    const repliedUs = (indexed?.repliedAt ?? write.stages[4])?.timeUs;
    return { ...race, write, fate, repliedUs, chosenRow: nameChosenRow(run, word, own.row) };
  }

  #derive(
    timeline: MysqlTimeline,
    aurora: AuroraHalf,
    race: RaceMoment | null,
    latest: ComparedTransaction | null,
  ): BothClusters {
    const { player } = this.#services;
    const [run, at, nowUs] = [player.run(), player.position(), player.shownUs()];
    const { config } = run.scenario;
    const { commits, clients } = this.#mirrored;
    const [recovery, earlier] = commits.recoveries
      .filter(({ count }) => count <= timeline.count)
      .reverse();
    const pairedId = pairedReplicaOf(run, at);
    const failover = readFailover(this.#services.playing);
    const mysql = deriveMysqlModel({
      world: timeline.kernel,
      aurora: player.view(),
      config,
      pairedId,
      followed: aurora.followed,
      course: race?.mysql,
      nowUs,
      failover,
      committedLsn: (clients && valueAt(clients.series.committedLsns, timeline.position)) ?? 0,
      replayed: recovery?.records ?? null,
    });
    const applied = interventionsUpTo(run, at);
    const auroraOnly = auroraOnlyWordings(applied, config, player.writerAt(at), pairedId);
    const isBehind = this.#isBehind();
    const replicas = this.#replicas.read({
      timeline,
      mysql,
      race,
      followed: aurora.followed,
      isBehind,
    });
    // Nothing is repaired in a zone that is down.
    const resumption =
      mysql.isStopped && !isBehind && !replicas?.isAlone
        ? this.#lookAhead.resumption(timeline)
        : null;
    const recoveredUs = recovery?.atUs ?? -1;
    const facts = {
      replicas,
      failover,
      nowUs,
      mysql,
      race,
      recoveredUs,
      hasTakenOver: !!recovery && recovery.instance !== (earlier?.instance ?? INSTANCE_IDS.A),
      willTakeOver: !!resumption?.isTakeover,
      willResume: !!resumption,
      isBehind,
      ...auroraFacts(diagnosePlayer(player)),
      hasHadFailure: applied.some(({ act }) => act.op !== 'slow' && isFault(act)),
      isAuroraOnly: !!auroraOnly,
      hasOtherAnswer: hasActSince(
        applied,
        Math.max(recoveredUs, mysql.recovery.replaced?.atUs ?? -1),
      ),
      unevenOutage: findUnevenOutage(this.#services.playing, race?.fromUs),
    };
    const caption = captionOf(facts);
    return {
      model: {
        ...alignCards({ aurora: aurora.model, mysql }, replicas, caption.claim.lagUs),
        auroraMethod: auroraMethod(config),
        auroraOnly,
        ...marksOf(facts, caption, latest),
      },
      caption,
      side: sideOf(facts),
      race,
      resumption,
      replicas,
      canRaceToReplicas: canRaceToReplicas(facts),
      failover,
      isAtResult: isResult(caption) && caption.isNews,
      crashStart: this.#crashStart(facts, isResult(caption)),
    };
  }

  /** A fair crash needs an instance on each side that can take over, which a failover uses up. */
  #crashStart(facts: BothFacts, isAfterFailover: boolean): BothClusters['crashStart'] {
    const { player } = this.#services;
    const { mysql, failover, isAuroraStopped, hasOtherAnswer } = facts;
    const [run, at] = [player.run(), player.position()];
    if (mysql.recordBytes === null) return null;
    if (failover.burst) return failover.burst;
    const primary = mysql.zones.find(({ az }) => az === mysql.primaryAz)?.server;
    const isReady =
      !mysql.isStopped &&
      !isAuroraStopped &&
      mysql.recovery.standby === 'current' &&
      primary?.counterpart === player.writerAt(at) &&
      runningReplicas(player.view()).some(isNodeReachable);
    if (isReady) return { at };
    const crashUs = isAfterFailover && !hasOtherAnswer && failover.pair?.mysql.fromUs;
    const index = interventionsUpTo(run, at).length - 1;
    const kill = run.interventions[index];
    return kill && kill.at.timeUs === crashUs ? { at: kill.at, index } : null;
  }
}
