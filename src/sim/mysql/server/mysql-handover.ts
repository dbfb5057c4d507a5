/** How an instance stops, starts and changes its role (see `monitor/monitor.ts`). */
import type { EndpointMessage } from '../../aurora/messages/recovery-messages.ts';
import { arm, type Delivery, disarm, type RuleResult, send } from '../../engine/effect.ts';
import { signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import { takeoverTimesOf } from '../config.ts';
import type { DemoteMessage, TakeOverMessage } from '../messages.ts';
import { reportToMonitor } from '../monitor-reports.ts';
import {
  MONITOR_TIMER,
  reportStillDown,
  type StillDownTimer,
  watchDeadMachine,
} from '../monitor-timer.ts';
import { LOAD_GENERATOR_ID } from '../topology.ts';
import type { MysqlInstance } from './mysql.ts';
import { crashInstance, startRecovery } from './mysql-recovery.ts';
import { requestRole, scheduleRoleRequest } from './mysql-standby.ts';

type Result = RuleResult<MysqlInstance>;

function stopServing(mysql: MysqlInstance, atUs: Micros): Result {
  const [next, effects] = crashInstance({ ...mysql, sinceUs: atUs });
  return [next, [...effects, reportToMonitor({ type: 'RELEASE', id: mysql.setup.id })]];
}

export function onKilled(mysql: MysqlInstance, { atUs }: Delivery): Result {
  const { config } = mysql;
  const [next, effects] = stopServing(mysql, atUs);
  const watch = watchDeadMachine(atUs, takeoverTimesOf(config).silenceUs);
  return [next, config.healing ? [...effects, watch] : effects];
}

export const onHostStillDown = (mysql: MysqlInstance, timer: Delivery<StillDownTimer>): Result => [
  mysql,
  reportStillDown(mysql.setup.id, timer),
];

export const boot = (mysql: MysqlInstance): Result => [
  mysql,
  [disarm(MONITOR_TIMER), arm('boot', mysql.config.bootUs, signal('BOOTED'))],
];

/** Starts recovery as the primary. The monitor refuses the claim if the peer has that role. */
export function claimPrimaryRole(mysql: MysqlInstance, delivery: Delivery): Result {
  const { setup, term } = mysql;
  const [next, effects] = startRecovery({ ...mysql, role: 'active' }, delivery);
  const claim = reportToMonitor({ type: 'CLAIM', id: setup.id, term });
  return [next, [disarm('hello'), ...effects, claim]];
}

/** Promotes the standby. It takes a new term, starts its server, and recovers from its own volume. */
export const promoteStandby = (mysql: MysqlInstance, delivery: Delivery): Result =>
  claimPrimaryRole(
    { ...mysql, term: mysql.term + 1, mustStart: true, pendingWrites: null },
    delivery,
  );

export const acceptDemotion = (
  mysql: MysqlInstance,
  { message }: Delivery<DemoteMessage>,
): Result => [{ ...mysql, role: 'standby', term: message.term }, []];

export function abandonRecovery(mysql: MysqlInstance, delivery: Delivery<DemoteMessage>): Result {
  const [stopped, effects] = crashInstance(mysql);
  const [demoted] = acceptDemotion(stopped, delivery);
  const [next, hello] = requestRole(demoted);
  return [next, [...effects, ...hello]];
}

export const requestStepDown = (mysql: MysqlInstance): Result => [
  mysql,
  [send(mysql.setup.peer, signal('STEP_DOWN'))],
];

/** Restarts the primary. It later asks for its role, in case the standby has failed meanwhile. */
export function stepDown(mysql: MysqlInstance, { atUs }: Delivery): Result {
  const [next, effects] = stopServing(mysql, atUs);
  const takeOver: TakeOverMessage = { type: 'TAKE_OVER', term: mysql.term };
  return [next, [...effects, send(mysql.setup.peer, takeOver), scheduleRoleRequest()]];
}

/** Promotes the standby, and redirects raw records, which have no client to find the new primary. */
export function takeOver(mysql: MysqlInstance, delivery: Delivery<TakeOverMessage>): Result {
  const [next, effects] = promoteStandby({ ...mysql, term: delivery.message.term }, delivery);
  const endpoint: EndpointMessage = { type: 'ENDPOINT', writer: mysql.setup.id, epoch: next.term };
  return [next, [disarm('watch'), ...effects, send(LOAD_GENERATOR_ID, endpoint)]];
}
