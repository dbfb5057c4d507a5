/** How a failover restarts its target and the old writer. */

import { disarm, type RuleResult } from '../../engine/effect.ts';
import { note } from '../notes/note.ts';
import type { NoteOf } from '../notes/notes.ts';
import { demotionTimeUs, promotionTimeUs } from '../settings/promotion.ts';
import { sendHeartbeat } from './heartbeat.ts';
import type { Instance, InstanceRule } from './instance.ts';
import { clearVolatileState, startBoot, stopInstance, toReplica } from './instance-lifecycle.ts';
import { withSurvivingCache } from './surviving-cache.ts';

/**
 * Restarts the engine of a failover's target, which drops its connections but keeps its buffer cache
 * (AWS documentation: Survivable page cache). It then asks the control plane for its role, as after
 * any restart, so a target that has been replaced in the meantime becomes a reader again.
 */
export const restartForPromotion: InstanceRule = (target, { atUs }) => {
  const replica = toReplica(target);
  const { settings } = replica;
  const [stopped, disconnects] = clearVolatileState(replica);
  // The restart resets the heartbeat timer, and a late heartbeat could make the target look dead.
  const heartbeat = settings.detection.on ? sendHeartbeat(replica)[1] : [];
  const effects = [disarm('*'), ...disconnects, ...heartbeat];
  const promotion = { boot: replica.boot + 1, sinceUs: atUs };
  const next = { ...withSurvivingCache(stopped, replica), promotion };
  return withCause('promotion', startBoot(next, promotionTimeUs(settings), effects));
};

/** Restarts a writer that a requested failover replaces. It loses its cache, and returns as a replica. */
export function restartForDemotion(writer: Instance): RuleResult<Instance> {
  const [stopped, effects] = stopFor('demotion')(writer);
  return withCause('demotion', startBoot(stopped, demotionTimeUs(writer.settings), [...effects]));
}

/** Stops an instance. As in a crash, it loses its connections and its buffer cache. */
export const stopFor =
  (cause: StopCause) =>
  (instance: Instance): RuleResult<Instance> =>
    withCause(cause, stopInstance(instance));

type StopCause = NonNullable<NoteOf<'instance'>['cause']>;

/** Adds the reason to the note that reports a stop or a restart, so that it is not shown as a crash. */
const withCause = (
  cause: StopCause,
  [instance, effects]: RuleResult<Instance>,
): RuleResult<Instance> => [
  instance,
  effects.map((effect) =>
    effect.kind === 'note' && effect.note.type === 'instance'
      ? note({ ...(effect.note as NoteOf<'instance'>), cause })
      : effect,
  ),
];
