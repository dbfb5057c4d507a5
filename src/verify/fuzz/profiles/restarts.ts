import type { Act } from '../../../sim/aurora/intervention.ts';
import { INITIAL_WRITER_ID } from '../../../sim/aurora/volume/topology.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import * as f from '../faults.ts';
import type { FaultProfile } from './profile.ts';

const CRASH_ENGINE: Statement = { kind: 'system', does: 'crash', what: 'instance' };

const crashEngine: f.FaultGenerator = (rng, cluster): Act[] => [
  {
    op: 'sql',
    session: rng.between(130, 139),
    endpoint: rng.pick([INITIAL_WRITER_ID, ...f.allInstanceIds(cluster)]),
    statements: [CRASH_ENGINE],
    text: '',
  },
];

export const ENGINE_RESTARTS_PROFILE: FaultProfile = {
  id: 'engine-restarts',
  title: 'Engines restart with their caches',
  says: 'Database engines crash under load and keep their buffer caches, while redo records are lost, read replicas are partitioned, and failovers happen.',
  matrixRows: [],
  overrides: (rng) => ({ source: 'sql', detectsFailures: rng.chancePermille(500), perSecond: 300 }),
  // Long enough to cover a restart, which takes 100 ms.
  lengthMs: [200, 500],
  faults: [
    ...[crashEngine, crashEngine, crashEngine, crashEngine, f.promoteReplica, f.setMessageLoss],
    ...[f.toggleIsolation(f.allInstanceIds), f.crashRandomInstance, f.restoreRandomInstance],
  ],
  faultCount: [3, 9],
};
