import type { Delivery, Rule } from '../../engine/effect.ts';
import type { QueryMessage } from '../messages/messages.ts';
import { quitSession } from '../system/quit.ts';
import { onSystemStatement } from '../system/system-statement.ts';
import type { Instance } from './instance.ts';

/**
 * Wraps a query rule so that system statements and those of killed connections are handled by the
 * instance itself, and all other statements by `rule`.
 */
export const withSystemStatements =
  (rule: Rule<Instance, Delivery<QueryMessage>>): Rule<Instance, Delivery<QueryMessage>> =>
  (instance, query) =>
    ((query.message.statement.kind === 'system' ||
      (instance.role === 'writer' && instance.killed.includes(query.message.session))) &&
      onSystemStatement(instance, query)) ||
    rule(instance, query);

/** Wraps a query rule so that COM_QUIT closes the connection, whatever its state. */
export const withQuit =
  (rule: Rule<Instance, Delivery<QueryMessage>>): Rule<Instance, Delivery<QueryMessage>> =>
  (instance, query) => {
    const { session, statement } = query.message;
    return statement.kind === 'system' && statement.does === 'quit'
      ? quitSession(instance, session, query.atUs)
      : rule(instance, query);
  };
