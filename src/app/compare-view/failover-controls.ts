/** The actions of a failover: stepping through its phases, pacing them, and “Crash during a burst”. */
import { pairs } from 'd3-array';
import { MAX_TIE_US } from '../../analysis/compare/clusters/failover/facts.ts';
import { findResumption } from '../../analysis/compare/clusters/mysql-course.ts';
import { justAfter } from '../../analysis/compare/clusters/race.ts';
import type { PhaseKind } from '../../analysis/failover/phases.ts';
import { crashAtBacklogPeak } from '../../scenario/compare/backlog-peak.ts';
import { endOfInstant, type Micros, millis, seconds } from '../../sim/engine/time.ts';
import { mirroredRunOf } from '../compare/mysql-run.ts';
import { animate, cut, settle } from '../director/legs.ts';
import type { Legs } from '../director/traveler.ts';
import type { PacedPhase } from '../run/run-player.ts';
import { addActs, returnToStart, type Services, settleBoth, timeLapseBurst } from './bursts.ts';
import { phaseChangesOf } from './failover-reader.ts';
import type { BothClusters } from './reader.ts';

/** Changes of phase that follow each other this closely share a stop, which comes this long after the last. */
const SETTLE_US = millis(100);
/** A restart's stop comes later, when it has visibly begun, and the reads that it stops have stopped. */
const INTO_RESTART_US = seconds(1);
/** This covers the creation of a new writer. */
const MAX_PHASE_US = seconds(130);
/** MySQL's replay is shown at about its real speed, within these limits. */
const MIN_DRAIN_MS = 1_000;
const DRAIN_MS = 3_000;
const WAIT_SECONDS = 2;
/** Time alone ends these. So it does a recovery, if that has its quorum. */
const WAITS: readonly (PhaseKind | undefined)[] = ['noticing', 'creating', 'restarting'];

function isAuroraDue({ failover: { phases, isAuroraBlocked } }: BothClusters): boolean {
  const kind = phases.aurora?.kind;
  return WAITS.includes(kind) || (kind === 'recovery' && !isAuroraBlocked);
}

/** The times at which MySQL's failover changes its phase, if it is in one that ends by itself. */
const mysqlChangesUs = ({ failover, resumption }: BothClusters): readonly Micros[] =>
  (failover.phases.mysql && resumption?.changesUs) || [];

const auroraPhaseAt = ({ playing }: Services, timeUs: Micros) =>
  phaseChangesOf(playing).aurora.findLast(({ at }) => at.timeUs <= timeUs)?.kind;

const settleUs = (services: Services, timeUs: Micros): Micros =>
  auroraPhaseAt(services, timeUs) === 'restarting' ? INTO_RESTART_US : SETTLE_US;

export const hasNextPhase = (both: BothClusters): boolean =>
  isAuroraDue(both) || mysqlChangesUs(both).length > 0;

/** True if both systems have opened again after a crash in the race on screen. */
export const hasRacedThroughFailover = ({ race, failover: { pair } }: BothClusters): boolean =>
  !!race && !!pair && pair.mysql.toUs > race.fromUs && !pair.mysql.isOpen && !pair.aurora.isOpen;

/**
 * Seeks to the next change of phase on either side, or else to `limitUs`. Aurora's is found on the
 * way, so no event is simulated ahead.
 */
function* seekToChange({ player, playing }: Services, both: BothClusters, limitUs: Micros) {
  const fromUs = player.position().timeUs;
  const mysqlUs = mysqlChangesUs(both).find((us) => us >= fromUs && us < limitUs);
  const auroraChange = () => phaseChangesOf(playing).aurora.find(({ at }) => at.timeUs > fromUs);
  const toUs = Math.min(
    mysqlUs === undefined ? limitUs : justAfter(mysqlUs),
    auroraChange()?.at.timeUs ?? Infinity,
  );
  // After Previous step, the change is known before the playhead reaches it.
  const hasChanged = (timeUs: Micros) => (auroraChange()?.at.timeUs ?? Infinity) <= timeUs;
  player.seekUntil(toUs, ({ notes, timeUs }) => notes.length > 0 && hasChanged(timeUs));
  yield* settle(playing);
  const nowUs = player.position().timeUs;
  yield* cut(playing, endOfInstant(nowUs));
  const aurora = auroraChange();
  if (aurora?.at.timeUs === nowUs) return aurora.kind === 'recovery' ? 'own stop' : 'change';
  return nowUs < limitUs ? 'change' : 'limit';
}

/** Skips a wait, or plays MySQL's replay. It stops at `limitUs` at the latest. */
export function* toNextPhase(services: Services, both: BothClusters, limitUs = Infinity): Legs {
  const { player } = services;
  const { failover, resumption } = both;
  const [openUs = Infinity, nowUs] = [mysqlChangesUs(both).at(-1), player.position().timeUs];
  // The strip ends MySQL's outage only at its next commit.
  const endUs = Math.min(justAfter(resumption?.atUs ?? openUs), limitUs);
  const isDraining = failover.phases.mysql?.kind === 'recovery' && !isAuroraDue(both);
  if (isDraining && openUs < Infinity)
    return yield* animate(
      services,
      endOfInstant(endUs),
      Math.min(DRAIN_MS, MIN_DRAIN_MS + (openUs - nowUs) / 1_000),
    );
  const advance = (spanUs: Micros) =>
    seekToChange(services, both, Math.min(player.position().timeUs + spanUs, limitUs));
  let found = nowUs < limitUs ? yield* advance(MAX_PHASE_US) : null;
  while (found === 'change') found = yield* advance(settleUs(services, player.position().timeUs));
  const { timeUs } = player.position();
  // A replay that is too short to decide anything gets no stop of its own.
  const isOver = openUs <= timeUs - SETTLE_US + MAX_TIE_US;
  const isLast = !auroraPhaseAt(services, timeUs) && !auroraPhaseAt(services, endUs);
  if (found && isOver && isLast) yield* cut(services, endOfInstant(endUs));
}

/** Returns the stops of the latest failover that lie behind the playhead, while that is the subject. */
export function pastPhaseStops(services: Services, both: BothClusters): Micros[] {
  const { player, playing } = services;
  const { pair, phases, burst } = both.failover;
  const fromUs = (pair?.mysql ?? phases.mysql ?? phases.aurora)?.fromUs;
  const isSubject = hasNextPhase(both) || both.isAtResult || hasRacedThroughFailover(both);
  if (fromUs === undefined || !isSubject) return [];
  const { aurora, mysql } = phaseChangesOf(playing);
  const changes = [...aurora, ...mysql]
    .filter(({ at }) => at.timeUs >= fromUs && at.timeUs <= player.shownUs())
    .sort((a, b) => a.at.timeUs - b.at.timeUs);
  const opening = mysql.find(({ at, kind }) => !kind && at.timeUs > fromUs);
  // The stop after the last change is the one on screen.
  const settled = pairs(changes).flatMap(([{ at }, next]) => {
    const stopUs = at.timeUs + settleUs(services, at.timeUs);
    const isMerged = next.at.timeUs <= (next === opening ? at.timeUs + MAX_TIE_US : stopUs);
    return at.timeUs === fromUs || isMerged ? [] : stopUs;
  });
  const recoveries = changes.filter((each) => each.kind === 'recovery' && aurora.includes(each));
  // The crash of a burst comes at the very end of its microsecond.
  return [burst ? justAfter(fromUs) : fromUs, ...settled, ...recoveries.map(({ at }) => at.timeUs)];
}

/** Playback asks after every event, so this reads only the last picture's facts. */
export function failoverPhase({ player }: Services, both: BothClusters): PacedPhase | null {
  const [nowUs, { burst }] = [player.shownUs(), both.failover];
  const isInBurst = !!burst && burst.at.timeUs <= nowUs && nowUs < burst.endUs;
  const changesUs = mysqlChangesUs(both);
  const endUs = isInBurst ? burst.endUs : changesUs.find((us) => us > nowUs);
  if (endUs === undefined) return null;
  const isLongReplay = endUs === changesUs.at(-1) && endUs - nowUs > MAX_TIE_US;
  return {
    key: `Compare until ${endUs}`,
    seconds: isLongReplay ? DRAIN_MS / 1_000 : WAIT_SECONDS,
    earliestEndUs: endUs,
    timeoutUs: seconds(1),
    needsRequest: false,
    watchForEnd:
      () =>
      ({ timeUs }) =>
        timeUs >= endUs,
  };
}

/**
 * Starts the experiment at `crashStart`, which replaces the previous crash if that is still the
 * subject. A new size goes on to its result if the old one had reached that.
 */
export async function startCrashBurst(
  services: Services,
  { crashStart: start, failover, isAtResult }: BothClusters,
  logMb: number,
): Promise<void> {
  const { player, playing } = services;
  if (!start) return;
  player.pause();
  const isAgain = !!failover.burst && isAtResult;
  if (start.index !== undefined && !(await returnToStart(services, start.at, start.index))) return;
  const timeline = (await settleBoth(services)) && mirroredRunOf(playing).timeline;
  if (!timeline) return;
  const at = player.position();
  const acts = crashAtBacklogPeak(timeline.kernel, at, logMb, player.writerAt(at));
  if (!addActs(services, acts) || !(await settleBoth(services))) return;
  if (!(await timeLapseBurst(services, justAfter(acts[1].at.timeUs), !isAgain)) || !isAgain) return;
  const resumption = findResumption(timeline.kernel, []);
  if (resumption) player.seek(endOfInstant(justAfter(resumption.atUs)));
}
