/** The actions that come with a replica on each side: skipping their waits, and the two experiments. */

import { range } from 'd3-array';
import { awaitedStage, hasCopy } from '../../analysis/compare/clusters/replica-pair.ts';
import {
  type Burst,
  type BurstChoice,
  latestBurst,
} from '../../analysis/compare/clusters/replica-race/bursts.ts';
import { maxDeliveryUs } from '../../analysis/requests/slowdown.ts';
import { orderRow, type WordRow } from '../../lessons/captions/stepper/word-acts.ts';
import { BURST_RATES, BURST_US, burstAct } from '../../scenario/compare/burst.ts';
import { pairedReplicaOf } from '../../scenario/compare/fair-faults.ts';
import type { Run } from '../../scenario/run.ts';
import { DEFAULT_KEYS } from '../../sim/database/volume.ts';
import { endOfInstant, type Micros, millis } from '../../sim/engine/time.ts';
import { copyDurationUs } from '../../sim/mysql/replica/copy.ts';
import { DEFAULT_APPLIERS } from '../../sim/mysql/replica/replica.ts';
import { buildReplicaView, type ReplicaView } from '../../sim/mysql/replica-view.ts';
import { blocksWrites } from '../../status/cluster/condition.ts';
import { mirroredRunOf } from '../compare/mysql-run.ts';
import { cut, settle, waitFor } from '../director/legs.ts';
import { type Legs, travel } from '../director/traveler.ts';
import type { PacedPhase } from '../run/run-player.ts';
import { diagnosePlayer } from '../selectors/diagnosis.ts';
import { seekTo } from '../stepper/find-request.ts';
import { chooseWordActs } from '../stepper/send-word.ts';
import { idleSession } from '../stepper/sessions.ts';
import { addActs, returnToStart, type Services, settleBoth, timeLapseBurst } from './bursts.ts';

/** Where the end of a wait cannot be calculated, the run advances by this much and looks again. */
const STRIDE_US = millis(200);
/** A replica that cannot keep up with the load never ends its wait. */
const MAX_STRIDES = 50;
/** These cover a failover that has only just begun. */
const MAX_RESTART_STRIDES = 125;
const COPY_SECONDS = 8;
const CATCH_UP_SECONDS = 2;
/** A burst below this rate has too few writes to be worth watching. */
const MIN_WATCHED_PER_SECOND = 100;

/** Playback calls this after every event, so it must not build Aurora's view. */
function readReplica({ player, playing }: Services): ReplicaView | null {
  const world = mirroredRunOf(playing).timeline?.kernel;
  return world && pairedReplicaOf(player.run(), player.position()) ? buildReplicaView(world) : null;
}

const remainingUs = (mysql: ReplicaView): Micros =>
  Math.max(
    STRIDE_US,
    mysql.state === 'copying' ? copyDurationUs(mysql.totalBytes - mysql.copiedBytes) : 0,
  );

/** Returns when the new machines have started, or null if that is past. */
function launchEndUs({ player }: Services): Micros | null {
  const [endUs] = player
    .run()
    .interventions.flatMap(({ at, act }) =>
      act.op === 'add-instance' && act.mysqlReplica ? at.timeUs + (act.launchUs ?? 0) : [],
    );
  return endUs !== undefined && endUs > player.shownUs() ? endUs : null;
}

/** Cuts ahead while `nextStrideUs` returns a span. It is called once both simulations have arrived. */
function* cutAhead({ playing }: Services, max: number, nextStrideUs: () => Micros | null): Legs {
  yield* settle(playing);
  for (let left = max; left > 0; left--) {
    yield* waitFor(mirroredRunOf(playing).whenCaughtUp);
    const strideUs = nextStrideUs();
    if (strideUs === null) return;
    yield* cut(playing, endOfInstant(Math.floor(playing.player.shownUs()) + strideUs));
  }
}

/** Skips the start of new machines, or else all that MySQL's replica must do until it is ready. */
export async function skipReplicaWait(services: Services): Promise<void> {
  const { player } = services;
  const launchedUs = launchEndUs(services);
  // Playback goes on with the time-lapse of the copy.
  if (launchedUs !== null)
    return player.keepPlayingAcross(() => player.seek(endOfInstant(launchedUs + STRIDE_US)));
  const nextStrideUs = () => {
    const replica = readReplica(services);
    return replica && awaitedStage(replica) ? remainingUs(replica) : null;
  };
  player.pause();
  await travel(player, cutAhead(services, MAX_STRIDES, nextStrideUs));
}

/** At the usual rate the copy would take hours, so playback shows it as a time-lapse. */
export function replicaPhase(services: Services): PacedPhase | null {
  const replica = readReplica(services);
  const stage = replica && awaitedStage(replica);
  if (!replica || !stage) return null;
  const isCopying = stage === 'copying';
  const endUs = mirroredRunOf(services.playing).timeUs + remainingUs(replica);
  return {
    key: `MySQL’s replica ${stage}`,
    seconds: isCopying && !hasCopy(replica) ? COPY_SECONDS : CATCH_UP_SECONDS,
    earliestEndUs: endUs,
    timeoutUs: MAX_STRIDES * STRIDE_US,
    needsRequest: false,
    watchForEnd:
      () =>
      ({ timeUs }) =>
        timeUs >= endUs,
  };
}

/** Returns the choices of the latest burst, or the defaults. */
export function burstChoice({ player }: Pick<Services, 'player'>): BurstChoice {
  const { perSecond = BURST_RATES[0], appliers = DEFAULT_APPLIERS } =
    latestBurst(player.run(), player.position()) ?? {};
  return { perSecond, appliers };
}

/** Goes through the rest of a burst, and on to the arrival of its word. */
export async function playBurst(services: Services, { at, perSecond, word }: Burst): Promise<void> {
  const { player } = services;
  const isWatched = perSecond >= MIN_WATCHED_PER_SECOND;
  if (!(await timeLapseBurst(services, at.timeUs + BURST_US, isWatched)) || !word) return;
  const spanUs = player.inspect(maxDeliveryUs);
  const result = await seekTo(
    player,
    spanUs,
    ({ envelope }) => envelope.type === 'QUERY' && envelope.message.statement === word.statement,
  );
  if (result === 'canceled') return;
  const { timeUs } = player.position();
  player.seek(endOfInstant(timeUs + (result === 'none' ? spanUs : 0)));
}

/** Returns the rows after the workload's. Both replicas have their page, so the word is seen to arrive in it. */
function rowsInEveryCache({ scenario }: Run): readonly WordRow[] {
  const { hotRowId } = scenario.config.workload;
  return hotRowId ? range(1, 5).map((k) => orderRow(hotRowId + k * DEFAULT_KEYS.step)) : [];
}

/** Replaces the latest race, unless the reader has acted since. Resolves to false if no row can take the word. */
export async function raceAfterBurst(
  services: Services,
  word: string,
  { perSecond, appliers }: BurstChoice,
): Promise<boolean> {
  const { player } = services;
  player.pause();
  const last = latestBurst(player.run(), player.position());
  if (last?.isLatest && !(await returnToStart(services, last.at, last.index))) return true;
  const acts = chooseWordActs(player, word, null, rowsInEveryCache(player.run()));
  if (!acts) return false;
  const update = { ...acts.update, session: idleSession(player) };
  const at = player.position();
  const later = { timeUs: at.timeUs + BURST_US, n: 0 };
  const added = [
    { at, act: burstAct(perSecond, appliers) },
    ...[acts.reservation, update].map((act) => ({ at: later, act })),
  ];
  if (!addActs(services, added) || !(await settleBoth(services))) return true;
  const burst = latestBurst(player.run(), player.position());
  if (burst) await playBurst(services, burst);
  return true;
}

export const switchZonesAAndB = (services: Services, op: 'crash-zone' | 'restore-zone'): boolean =>
  addActs(
    services,
    (['A', 'B'] as const).map((az) => ({ at: services.player.position(), act: { op, az } })),
  );

/** While playback is paused, this also goes on until both databases write again. */
export async function restartZonesAAndB(services: Services): Promise<void> {
  const { player, playing } = services;
  if (!switchZonesAAndB(services, 'restore-zone') || player.isPlaying()) return;
  const nextStrideUs = () =>
    mirroredRunOf(playing).view()?.isStopped || blocksWrites(diagnosePlayer(player))
      ? STRIDE_US
      : null;
  await travel(player, cutAhead(services, MAX_RESTART_STRIDES, nextStrideUs));
}
