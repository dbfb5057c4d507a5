/** Reads both systems' failovers at the playhead, from the phases that their accounts record. */
import { countUntil, type Series } from '../../analysis/account/clients/series.ts';
import {
  type CrashBurst,
  latestCrashBurst,
} from '../../analysis/compare/clusters/failover/crash-burst.ts';
import {
  currentPhase,
  type FailoverFacts,
  pairOf,
} from '../../analysis/compare/clusters/failover/facts.ts';
import type { Side } from '../../analysis/compare/clusters/model.ts';
import { failoversAt, type PhaseChange } from '../../analysis/failover/phases.ts';
import { interventionsUpTo } from '../../scenario/run.ts';
import { endOfInstant, type Micros, seconds } from '../../sim/engine/time.ts';
import { findCondition } from '../../status/cluster/condition.ts';
import { findReaders } from '../../status/cluster/read-outlook.ts';
import { accountFeedOf } from '../account/account-feed.ts';
import { mirroredRunOf } from '../compare/mysql-run.ts';
import type { PlayerHandle } from '../player/create-player.ts';
import { currentWorkload } from '../run/workload.ts';
import { diagnosePlayer } from '../selectors/diagnosis.ts';

/** Up to this rate, MySQL writes its pages about as fast as they change. */
const MAX_IDLE_PER_SECOND = 100;

/** They can lie beyond the playhead, as far as each system has been simulated. */
export const phaseChangesOf = (handle: PlayerHandle): Record<Side, readonly PhaseChange[]> => ({
  aurora: accountFeedOf(handle).phaseChanges(),
  mysql: mirroredRunOf(handle).clients?.phases.changes ?? [],
});

/** Later commits do not compare, because Aurora's clients retry the burst's rest, and MySQL's drop it. */
function commitsBeforeCrash(handle: PlayerHandle, { at, endUs }: CrashBurst) {
  const { account } = accountFeedOf(handle).state.getState();
  const { clients } = mirroredRunOf(handle);
  if (!account || !clients || account.untilUs < endUs) return null;
  const count = (commits: Series<unknown>) =>
    countUntil(commits, endOfInstant(endUs)) - countUntil(commits, at);
  return { aurora: count(account.commits), mysql: count(clients.series.commits) };
}

function readLogDuring(handle: PlayerHandle, burst: CrashBurst | null) {
  const series = mirroredRunOf(handle).clients?.series;
  if (!burst || !series) return { wasLogFull: false, wasAtPeak: false };
  const { logStalls, actsAtPeaks } = series;
  const stalledUs = logStalls.at(logStalls.firstIndex((us) => us >= burst.at.timeUs)) ?? Infinity;
  return {
    wasLogFull: stalledUs <= burst.endUs,
    wasAtPeak: actsAtPeaks.slice(0).includes(burst.endUs),
  };
}

function wasIdle({ player }: PlayerHandle, crashUs: Micros): boolean {
  const { on, perSecond } = currentWorkload(player);
  const addsLoad = interventionsUpTo(player.run(), player.position()).some(
    ({ at, act }) => ['write', 'workload'].includes(act.op) && at.timeUs > crashUs - seconds(1),
  );
  return !addsLoad && (!on || perSecond <= MAX_IDLE_PER_SECOND);
}

export function readFailover(handle: PlayerHandle): FailoverFacts {
  const { player } = handle;
  const [at, changes] = [player.position(), phaseChangesOf(handle)];
  const aurora = failoversAt({ changes: changes.aurora }, at).at(-1);
  const mysql = failoversAt({ changes: changes.mysql }, endOfInstant(at.timeUs)).at(-1);
  const pair = pairOf(aurora, mysql);
  const phases = { aurora: currentPhase(aurora), mysql: currentPhase(mysql) };
  const latest = latestCrashBurst(player.run(), at);
  const hasCrashed = latest?.hasCrash && pair?.mysql.fromUs === latest.endUs;
  const burst = latest && (hasCrashed || at.timeUs <= latest.endUs) ? latest : null;
  const isFailingOver = !!pair && !!(phases.aurora ?? phases.mysql);
  return {
    phases,
    pair,
    burst,
    commits: burst && hasCrashed ? commitsBeforeCrash(handle, burst) : null,
    ...readLogDuring(handle, burst),
    wasIdle: !!pair && wasIdle(handle, pair.mysql.fromUs),
    readers: isFailingOver
      ? player.inspect(({ network }) => findReaders(player.view(), network))
      : [],
    isAuroraBlocked: diagnosePlayer(player).conditions.some(
      (each) =>
        each.writes === 'wait' &&
        !findCondition({ conditions: [each] }, 'no-writer', 'recovering', 'reconnecting'),
    ),
  };
}
