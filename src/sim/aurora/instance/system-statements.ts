import type { Delivery, Rule } from '../../engine/effect.ts';
import { Lazy } from '../../engine/lazy.ts';
import type { QueryMessage } from '../messages/messages.ts';
import type { Instance } from './instance.ts';

/** What is asked of an instance about itself, which only people do. */
export const lazySystemStatements = new Lazy<typeof import('../system/system-statement.ts')>();

/** A rule for statements that leaves those to the instance. */
export const withSystemStatements =
  (rule: Rule<Instance, Delivery<QueryMessage>>): Rule<Instance, Delivery<QueryMessage>> =>
  (instance, query) =>
    (query.message.statement.kind === 'system' &&
      lazySystemStatements.module.onSystemStatement(instance, query)) ||
    rule(instance, query);
