/** The actions beside the two clusters. Each only adds to the run or moves the playhead. */

import { max } from 'd3-array';
import { findIdleUs, type Resumption } from '../../analysis/compare/clusters/mysql-course.ts';
import { justAfter, RUN_UP_US } from '../../analysis/compare/clusters/race.ts';
import type { RaceMoment } from '../../analysis/compare/clusters/race-results.ts';
import { awaitedStage } from '../../analysis/compare/clusters/replica-pair.ts';
import {
  type BurstChoice,
  latestBurst,
} from '../../analysis/compare/clusters/replica-race/bursts.ts';
import { endOfInstant, type Micros, millis } from '../../sim/engine/time.ts';
import { DEFAULT_LOG_MB } from '../../sim/mysql/config.ts';
import { quoteWord } from '../../text/word.ts';
import type { AppServices } from '../app.ts';
import { performActWithToast } from '../commands/acts.ts';
import { mirroredRunOf } from '../compare/mysql-run.ts';
import { animate, cut, setOff } from '../director/legs.ts';
import type { Legs } from '../director/traveler.ts';
import { interventionLimitMessage } from '../run/run-history.ts';
import { sendWord } from '../stepper/send-word.ts';
import { followsOwnStatement, lastTypedAct } from '../store/own-statement-choice.ts';
import type { ViewAction } from '../store/ui-state.ts';
import { timeLapseBurst } from './bursts.ts';
import {
  hasNextPhase,
  hasRacedThroughFailover,
  pastPhaseStops,
  startCrashBurst,
  toNextPhase,
} from './failover-controls.ts';
import type { BothClusters } from './reader.ts';
import {
  burstChoice,
  playBurst,
  raceAfterBurst,
  restartZonesAAndB,
  skipReplicaWait,
  switchZonesAAndB,
} from './replica-controls.ts';
import { findStepStart, takeStep } from './taken-steps.ts';

type Services = Pick<AppServices, 'player' | 'playing' | 'store' | 'ownStatement' | 'links'>;

/** Even a slow disk's hops are shown in motion. */
const MAX_ANIMATED_US = millis(30);
/** The word is also seen to move up through a replica's queue. */
const MAX_QUEUED_US = millis(1_500);
const STEP_MS = 1_600;

const reportNoRow = (store: Services['store']) =>
  store
    .getState()
    .toast('Your word was not sent, because shop.orders has no row for it.', { tone: 'problem' });

export async function startBurstRace(services: Services, choice: BurstChoice): Promise<void> {
  if (!(await raceAfterBurst(services, services.playing.word.getState(), choice)))
    reportNoRow(services.store);
}

async function startRace({ player, playing, store }: Services): Promise<void> {
  // A word that queued behind an earlier commit would make MySQL seem slower than it is.
  const { timeline, isCaughtUp } = mirroredRunOf(playing);
  const idleUs = timeline && isCaughtUp ? findIdleUs(timeline.kernel.fork([])) : null;
  if (idleUs !== null) {
    player.seek(endOfInstant(justAfter(idleUs)));
    if (!(await player.settled())) return;
  }
  const result = await sendWord(player, playing.word.getState(), null);
  if (result === 'no-row') reportNoRow(store);
  if (result === 'none') store.getState().toast(interventionLimitMessage(), { tone: 'problem' });
}

function* toRaceStop(services: Services, { mysql }: RaceMoment, toUs: Micros): Legs {
  if (toUs - services.player.shownUs() > (mysql.replica ? MAX_QUEUED_US : MAX_ANIMATED_US))
    yield* cut(services, endOfInstant(toUs - RUN_UP_US));
  yield* animate(services, endOfInstant(toUs), STEP_MS);
}

/** Beside replicas that are not ready, the label must not promise the race to them. */
const raceAction = (
  services: Services,
  { canRaceToReplicas, replicas }: BothClusters,
): ViewAction => ({
  label: `Race ${quoteWord(services.playing.word.getState())} ${replicas && !canRaceToReplicas ? 'to its commit' : 'on both'}`,
  run: () =>
    canRaceToReplicas ? startBurstRace(services, burstChoice(services)) : startRace(services),
});

/** With zones A and B down, the experiment goes on until Aurora's replica stops answering. */
function aloneAction(services: Services, both: BothClusters): ViewAction | null {
  const { player } = services;
  if (!both.replicas?.isAlone) return null;
  const skip = () => takeStep(player, () => setOff(player, toNextPhase(services, both)));
  return both.replicas.aurora === 'open' && hasNextPhase(both)
    ? { label: 'Skip to Aurora’s failover', run: skip }
    : { label: 'Restart zones A and B', run: () => restartZonesAAndB(services) };
}

function waitAction(services: Services, { replicas }: BothClusters): ViewAction | null {
  const stage = replicas && awaitedStage(replicas.mysql);
  if (!stage) return null;
  return {
    label: stage === 'copying' ? 'Skip the copy' : 'Skip the wait',
    run: () => skipReplicaWait(services),
  };
}

/** A stop under a failover's caption, or after the word's fate is known, would repeat the caption. */
function nextRaceStopUs({ race, caption }: BothClusters, nowUs: Micros): Micros | undefined {
  const isDecided = caption.claim.fate && (race?.aurora.outcomeUs ?? 0) <= nowUs;
  return caption.claim.phase || isDecided ? undefined : race?.stops.find((us) => us > nowUs);
}

const skipOutage = ({ player }: Services, { atUs }: Resumption): void =>
  player.seek(endOfInstant(justAfter(atUs)));

function nextStep(services: Services, both: BothClusters): (() => unknown) | null {
  const { race, replicas, failover, resumption } = both;
  const { player } = services;
  const nowUs = player.shownUs();
  const raceUs = nextRaceStopUs(both, nowUs);
  const [crashUs = -1, burst] = [failover.burst?.endUs, !race && replicas?.burst];
  if (nowUs < crashUs) return () => timeLapseBurst(services, justAfter(crashUs), true);
  if (hasNextPhase(both)) return () => setOff(player, toNextPhase(services, both, raceUs));
  if (burst) return () => playBurst(services, burst);
  if (race && raceUs !== undefined) return () => setOff(player, toRaceStop(services, race, raceUs));
  // A race must not end in an outage that time alone would end.
  return race && resumption && (() => skipOutage(services, resumption));
}

function nextAction(services: Services, both: BothClusters): ViewAction | null {
  const move = nextStep(services, both);
  return move && { label: 'Next step', run: () => takeStep(services.player, move) };
}

function crashAction(services: Services, both: BothClusters): ViewAction | null {
  if (!both.crashStart || both.failover.burst) return null;
  return {
    label: 'Crash during a burst',
    run: () => startCrashBurst(services, both, DEFAULT_LOG_MB),
  };
}

export const mainAction = (services: Services, both: BothClusters): ViewAction =>
  aloneAction(services, both) ??
  nextAction(services, both) ??
  waitAction(services, both) ??
  (both.isAtResult ? crashAction(services, both) : null) ??
  raceAction(services, both);

export function previousAction(services: Services, both: BothClusters): ViewAction | null {
  const { player } = services;
  const stops = [...(both.race?.stops ?? []), ...pastPhaseStops(services, both)];
  const findStop = () => {
    const stopUs = max(stops.filter((us) => us < player.shownUs()));
    return findStepStart(player) ?? (stopUs === undefined ? null : endOfInstant(stopUs));
  };
  const stop = findStop();
  return stop && { label: 'Previous step', run: () => player.seek(findStop() ?? stop) };
}

/** Offers to restart a dead primary, or its zone, if no standby is about to take over. */
function restartOffer(
  { player, store }: Pick<Services, 'player' | 'store'>,
  { model: { mysql }, resumption, replicas }: BothClusters,
): readonly ViewAction[] {
  const zone = mysql.zones.find(({ az }) => az === mysql.primaryAz);
  if (zone?.server.health !== 'down' || resumption?.isTakeover || replicas?.isAlone) return [];
  const [label, action] =
    zone.action.act?.op === 'restore-zone'
      ? [`Restart zone ${zone.az}`, zone.action]
      : ['Restart MySQL’s primary', zone.server.action];
  const act = action?.act;
  return act ? [{ label, run: () => performActWithToast(player, store, act) }] : [];
}

/** A race stays on offer while the main button skips a wait, and leads on to MySQL's win. */
function replicaActions(services: Services, both: BothClusters): readonly ViewAction[] {
  const { player } = services;
  if (!both.replicas || both.replicas.isAlone || nextAction(services, both)) return [];
  if (waitAction(services, both)) return [raceAction(services, both)];
  const hasRaced = both.race?.mysql.replica || latestBurst(player.run(), player.position());
  if (!hasRaced || !both.canRaceToReplicas) return [];
  return [{ label: 'Kill zones A and B', run: () => switchZonesAAndB(services, 'crash-zone') }];
}

function outageActions(services: Services, both: BothClusters): readonly (ViewAction | null)[] {
  const { race, resumption, failover, replicas, caption } = both;
  // “Next step” skips the waits of a failover that both systems go through.
  const skip = resumption &&
    (race || !caption.claim.phase) && {
      label: resumption.isTakeover ? 'Skip to MySQL’s takeover' : 'Skip until MySQL resumes',
      run: () => skipOutage(services, resumption),
    };
  // The race stays on offer while the main button steps through a failover, or offers the burst.
  const hasOtherMain = hasNextPhase(both) || (both.isAtResult && !!both.crashStart);
  const offersRace = hasOtherMain && !race && !failover.burst && !replicas?.isAlone;
  return [
    skip || null,
    ...restartOffer(services, both),
    offersRace ? raceAction(services, both) : null,
  ];
}

/** Leads to the story after a failover, and otherwise from the reader's statement back to the workload. */
function onwardAction(services: Services, both: BothClusters): ViewAction | null {
  const { player, store, ownStatement, links } = services;
  const { race, resumption, replicas } = both;
  if (both.isAtResult || hasRacedThroughFailover(both))
    return { label: 'Learn why', run: () => links.open('#q=failover') };
  const isBusy = (race && !race.isTyped) || resumption || replicas?.burst || replicas?.isAlone;
  if (isBusy || !followsOwnStatement(store.getState()) || !ownStatement.current()) return null;
  return {
    label: 'Follow the workload',
    run: () => store.getState().leaveStatement(lastTypedAct(player.run().interventions)),
  };
}

export function otherActions(services: Services, both: BothClusters): readonly ViewAction[] {
  const offersCrash = !both.isAtResult && !nextStep(services, both);
  return [
    ...outageActions(services, both),
    previousAction(services, both),
    ...replicaActions(services, both),
    offersCrash ? crashAction(services, both) : null,
    onwardAction(services, both),
  ].filter((each) => each !== null);
}
