/** Adapts the rules of MySQL's server to the replica, which has appliers and no standby. */
import type { Delivery, Effect, Rule, RuleResult } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import type { QueryReply } from '../messages.ts';
import type { BaselineNote } from '../notes.ts';
import { cloneInstance, type MysqlInstance } from '../server/mysql.ts';
import { isApplierSession, onApplierReply, runAppliers } from './appliers.ts';
import type { MysqlReplica, Replication } from './replica.ts';

/** The server's notes would count in the primary's statistics, and the replica has no peer to report on. */
function isOnlyForPrimary({ setup }: MysqlInstance, effect: Effect): boolean {
  if (effect.kind === 'note') return !(effect.note as BaselineNote).type.startsWith('replica-');
  if (effect.kind === 'affect') return true;
  if (effect.kind === 'arm') return effect.message.type === 'BEAT';
  return effect.kind === 'send' && effect.to === setup.peer;
}

const applierReplyIn = (effect: Effect): QueryReply | null => {
  const reply = effect.kind === 'send' && effect.message.type === 'REPLY' && effect.message;
  return reply && isApplierSession((reply as QueryReply).session) ? (reply as QueryReply) : null;
};

function adopt(
  replica: MysqlReplica,
  [after, serverEffects]: RuleResult<MysqlInstance | MysqlReplica>,
  atUs: Micros,
  isOpen: boolean,
): RuleResult<MysqlReplica> {
  const server = cloneInstance(after);
  const replication: Mutable<Replication> = {
    ...('replication' in after ? after : replica).replication,
  };
  const effects: Effect[] = [];
  for (const effect of serverEffects) {
    const reply = applierReplyIn(effect);
    if (reply && isOpen) onApplierReply(replication, reply, atUs, effects);
    else if (!reply && !isOnlyForPrimary(server, effect)) effects.push(effect);
  }
  if (isOpen) runAppliers(server, replication, atUs, effects);
  return [Object.assign(server, { replication }), effects];
}

type ServerRule<D> = (replica: MysqlReplica, delivery: D) => RuleResult<MysqlInstance>;

/** Wraps a rule of a state in which the appliers do not run. */
export const whileClosed =
  <D extends Delivery>(rule: ServerRule<D>): Rule<MysqlReplica, D> =>
  (replica, delivery) =>
    adopt(replica, rule(replica, delivery), delivery.atUs, false);

/** Wraps a rule of the open replica, after which the appliers get their turn. */
export const whileOpen =
  <D extends Delivery>(rule: ServerRule<D>): Rule<MysqlReplica, D> =>
  (replica, delivery) =>
    adopt(replica, rule(replica, delivery), delivery.atUs, true);
