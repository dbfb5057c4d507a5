import { createMysqlTimeline } from '../../scenario/compare/mirrored.ts';
import { createTimeline } from '../../scenario/open.ts';
import { findPreset } from '../../scenario/presets.ts';
import type { Run } from '../../scenario/run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import type { SystemTypes } from '../../sim/engine/model.ts';
import type { SimEvent } from '../../sim/engine/sim-event.ts';
import { endOfInstant, millis } from '../../sim/engine/time.ts';
import type { Timeline } from '../../sim/engine/timeline.ts';
import { buildBaselineView } from '../../sim/mysql/view.ts';
import { diagnose } from '../../status/cluster/diagnose.ts';
import { AuroraCommitHistory } from './aurora-commits.ts';
import { commitPairAt } from './commit-pairs.ts';
import { auroraCommitPath, mysqlCommitPath } from './commit-path.ts';
import { type ComparisonMoment, findStoppedSystems } from './comparison-moment.ts';
import { MysqlCommitHistory } from './mysql-commits.ts';

export function runOf(
  acts: readonly (readonly [ms: number, act: Act])[],
  preset = 'first-write',
): Run {
  const interventions = acts.map(([ms, act]) => ({ at: { timeUs: millis(ms), n: 0 }, act }));
  return { scenario: findPreset(preset)!, seed: 41, interventions };
}

function readTo<S extends SystemTypes>(
  timeline: Timeline<S>,
  ms: number,
  history: { read(event: SimEvent<S>): void },
): void {
  timeline.seek(endOfInstant(millis(ms)));
  for (let count = 1; count <= timeline.count; count++) history.read(timeline.eventAt(count)!);
}

// The simulation is deterministic, so results can be cached by time and acts.
const momentCache = new Map<string, ReturnType<typeof simulateBoth>>();

export function momentAt(ms: number, acts: readonly (readonly [ms: number, act: Act])[] = []) {
  const key = JSON.stringify([ms, acts]);
  const found = momentCache.get(key) ?? simulateBoth(ms, acts);
  momentCache.set(key, found);
  return found;
}

/**
 * Simulates both systems up to `ms`, and builds the paths of the latest transaction that both
 * have committed.
 */
function simulateBoth(ms: number, acts: readonly (readonly [ms: number, act: Act])[]) {
  const run = runOf(acts);
  const [aurora, mysql] = [new AuroraCommitHistory(), new MysqlCommitHistory()];
  const [cluster, pair] = [createTimeline(run), createMysqlTimeline(run)];
  readTo(cluster, ms, aurora);
  readTo(pair, ms, mysql);
  const both = { aurora, mysql, mysqlReachedUs: millis(ms) };
  const view = buildClusterView(cluster.kernel);
  const nowUs = millis(ms);
  const found = commitPairAt(both, nowUs, null);
  const moment: ComparisonMoment = {
    stopped: findStoppedSystems(
      diagnose(view, cluster.kernel.network).writes === 'wait',
      buildBaselineView(pair.kernel),
    ),
    unevenOutage: null,
    isBehind: false,
    emptyText: 'None yet.',
    transaction: found?.mysql
      ? {
          txn: found.aurora.txn,
          aurora: auroraCommitPath(found.aurora, view, nowUs),
          mysql: mysqlCommitPath(found.mysql),
        }
      : null,
  };
  return { both, moment, nowUs, view };
}
