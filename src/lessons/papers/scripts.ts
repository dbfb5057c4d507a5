import {
  buildDemonstration,
  type DemonstrationScript,
  NO_FAILURE_DETECTION,
  ORDERS_TABLE,
  selectAllOrdersStatement,
  sqlAct,
  steadyWorkload,
  updateOrderStatement,
  userSessionId,
} from '../../scenario/demonstrations/demonstration.ts';
import type { PositionedRun } from '../../scenario/preset-run.ts';
import { seconds } from '../../sim/engine/time.ts';

/**
 * Builds a run for a paper section that no preset covers. A link to such a run encodes the whole
 * script.
 */
function runFromScript(script: DemonstrationScript): PositionedRun {
  const { at, ...run } = buildDemonstration(script);
  return { run, at };
}

export const ONLINE_DDL_RUN = runFromScript({
  id: 'online-ddl',
  title: 'Online schema change',
  says: 'ALTER TABLE adds a column without rewriting the table. An UPDATE then upgrades only the page it writes.',
  config: NO_FAILURE_DETECTION,
  acts: [
    [
      1,
      sqlAct(userSessionId(1), 'cluster', {
        kind: 'alter-table',
        name: ORDERS_TABLE,
        add: [
          { name: 'note', type: { kind: 'varchar', length: 40 }, notNull: false, default: null },
        ],
      }),
    ],
    [6, sqlAct(userSessionId(1), 'cluster', updateOrderStatement(1000, 'tea'))],
    [12, sqlAct(userSessionId(1), 'cluster', selectAllOrdersStatement())],
  ],
  openAtMs: 1,
  lengthUs: seconds(1),
});

export const ZERO_DOWNTIME_PATCH_RUN = runFromScript({
  id: 'zero-downtime-patch',
  title: 'Zero-downtime patching',
  says: 'The writer waits until no transaction is open, then restarts with new software. Clients stay connected.',
  config: { ...NO_FAILURE_DETECTION, workload: steadyWorkload(200) },
  acts: [[50, { op: 'patch', target: 'W' }]],
  openAtMs: 50,
  lengthUs: seconds(1),
});
