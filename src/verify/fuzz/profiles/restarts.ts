import * as f from '../faults.ts';
import { statementActs } from './injection.ts';
import type { FaultProfile } from './profile.ts';

const crashEngine: f.FaultGenerator = (rng, cluster) =>
  statementActs(rng, cluster, { kind: 'system', does: 'crash', what: 'instance' });

export const ENGINE_RESTARTS_PROFILE: FaultProfile = {
  id: 'engine-restarts',
  title: 'Engines restart with their caches',
  says: 'Database engines crash under load and keep their buffer caches, while redo records are lost, read replicas are partitioned, and failovers happen.',
  overrides: (rng) => ({ source: 'sql', detectsFailures: rng.chancePermille(500), perSecond: 300 }),
  // Long enough to cover a restart, which takes 100 ms.
  lengthMs: [200, 500],
  faults: [
    ...[crashEngine, crashEngine, crashEngine, crashEngine, f.promoteReplica, f.setMessageLoss],
    ...[f.toggleIsolation(f.allInstanceIds), ...f.INSTANCE_RESTARTS],
  ],
  faultCount: [3, 9],
};
