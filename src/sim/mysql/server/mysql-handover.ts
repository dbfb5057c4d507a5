/** The instances' steps in a failover after a storage failure (see `storage-monitor.ts`). */
import type { EndpointMessage } from '../../aurora/messages/recovery-messages.ts';
import { type Delivery, disarm, type RuleResult, send } from '../../engine/effect.ts';
import { signal } from '../../engine/signal.ts';
import { LOAD_GENERATOR_ID } from '../topology.ts';
import type { MysqlInstance } from './mysql.ts';
import { crashInstance, promoteStandby } from './mysql-recovery.ts';
import { scheduleRoleRequest } from './mysql-standby.ts';

export const requestStepDown = (mysql: MysqlInstance): RuleResult<MysqlInstance> => [
  mysql,
  [send(mysql.setup.peer, signal('STEP_DOWN'))],
];

/** Restarts the primary. It later asks for its role, in case the standby has failed meanwhile. */
export function stepDown(mysql: MysqlInstance): RuleResult<MysqlInstance> {
  const [next, effects] = crashInstance(mysql);
  return [next, [...effects, send(mysql.setup.peer, signal('TAKE_OVER')), scheduleRoleRequest()]];
}

/** Promotes the standby, and redirects raw records, which have no client to find the new primary. */
export function takeOver(mysql: MysqlInstance, delivery: Delivery): RuleResult<MysqlInstance> {
  const [next, effects] = promoteStandby(mysql, delivery);
  const endpoint: EndpointMessage = { type: 'ENDPOINT', writer: mysql.setup.id, epoch: next.term };
  return [next, [disarm('watch'), ...effects, send(LOAD_GENERATOR_ID, endpoint)]];
}
