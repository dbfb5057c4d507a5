import type { Delivery, Rule } from '../../engine/effect.ts';
import { Lazy } from '../../engine/lazy.ts';
import type { Instance } from './instance.ts';
import type * as rules from './instance-patch.ts';

/** The lazily loaded rules of zero-downtime patching. */
export const lazyInstancePatching = new Lazy<typeof rules>();

/** Wraps a lifecycle rule so that a zero-downtime patch in progress can adjust its result. */
export const withPatchHandling =
  <D extends Delivery>(rule: Rule<Instance, D>): Rule<Instance, D> =>
  (instance, delivery) =>
    instance.role === 'writer' && instance.patch
      ? lazyInstancePatching.module.adjustOutcomeForPatch(
          instance,
          delivery,
          rule(instance, delivery),
        )
      : rule(instance, delivery);
