import type { Act } from '../../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import { WRITER } from '../../../sim/aurora/volume/topology.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import type { Disks, Simulated } from '../../../sim/database/statements/system.ts';
import type { Dice } from '../dice.ts';
import * as f from '../faults.ts';
import type { Profile } from './profile.ts';

/** Sessions of their own: others may be waiting for a row. */
const asked = (dice: Dice, cluster: ClusterConfig, statement: Statement): readonly Act[] => [
  {
    op: 'sql',
    session: dice.between(130, 139),
    endpoint: dice.pick([WRITER, ...f.instancesOf(cluster)]) ?? WRITER,
    statements: [statement],
    text: '',
  },
];

function disks(dice: Dice, cluster: ClusterConfig): Disks {
  if (dice.permille(400)) return null;
  return dice.permille(500)
    ? { of: 'disk', index: dice.below(cluster.groups) }
    : { of: 'node', index: dice.below(f.hostsOf(cluster).length) };
}

const simulate: f.Fault = (dice, cluster) => {
  const fromMs = dice.below(10);
  const fault = dice.pick<Simulated>([
    { is: 'replica-failure', replica: dice.pick([null, ...f.replicasOf(cluster)]) },
    { is: 'disk-failure', in: disks(dice, cluster) },
    { is: 'disk-congestion', in: disks(dice, cluster), fromMs, toMs: fromMs + dice.below(60) },
  ]);
  const ppm = dice.pick([100_000, 340_000, 500_000, 1_000_000]);
  return asked(dice, cluster, { kind: 'system', does: 'simulate', fault, ppm, seconds: 1 });
};

const crash: f.Fault = (dice, cluster) => {
  const what = dice.pick(['instance', 'dispatcher', 'node'] as const);
  return asked(dice, cluster, { kind: 'system', does: 'crash', what });
};

const status: f.Fault = (dice, cluster) => {
  const table = { database: 'information_schema', table: 'replica_host_status' };
  const select = { kind: 'select', table, columns: 'all', where: [], limit: null } as const;
  return asked(dice, cluster, { kind: 'system', does: 'select-replicas', select });
};

export const INJECTION: Profile = {
  id: 'injection',
  title: 'Fault injection queries',
  says: 'ALTER SYSTEM queries crash instances and fail disks and read replicas for a second, during segment repairs and failovers.',
  rows: [],
  changes: (dice) => ({ source: 'sql', detects: dice.permille(700) }),
  faults: [simulate, simulate, simulate, crash, crash, status, f.crashHost, f.replace, f.promote],
  count: [1, 6],
};
