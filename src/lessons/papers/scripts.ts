import { QUIET } from '../../scenario/demonstrations/base-config.ts';
import {
  BY_HAND,
  demonstration,
  load,
  orders,
  type Script,
  selectAll,
  sql,
  update,
  you,
} from '../../scenario/demonstrations/demonstration.ts';
import type { Opening } from '../../scenario/openings.ts';
import { seconds } from '../../sim/engine/time.ts';

/** Runs for sections that no preset covers. Their links carry the whole script. */
function opening(script: Script): Opening {
  const { at, ...run } = demonstration(QUIET, script);
  return { run, at };
}

export const ONLINE_DDL = opening({
  id: 'online-ddl',
  title: 'Online schema change',
  says: 'ALTER TABLE adds a column without rewriting the table. An UPDATE then upgrades only the page it writes.',
  config: () => BY_HAND,
  acts: [
    [
      1,
      sql(you(1), 'cluster', {
        kind: 'alter-table',
        name: orders,
        add: [
          { name: 'note', type: { kind: 'varchar', length: 40 }, notNull: false, default: null },
        ],
      }),
    ],
    [6, sql(you(1), 'cluster', update(1000, 'tea'))],
    [12, sql(you(1), 'cluster', selectAll())],
  ],
  atMs: 1,
  lengthUs: seconds(1),
});

export const ZERO_DOWNTIME_PATCH = opening({
  id: 'zero-downtime-patch',
  title: 'Zero-downtime patching',
  says: 'The writer waits until no transaction is open, then restarts with new software. Clients stay connected.',
  config: () => ({ ...BY_HAND, workload: load(200) }),
  acts: [[50, { op: 'patch', target: 'W' }]],
  atMs: 50,
  lengthUs: seconds(1),
});
