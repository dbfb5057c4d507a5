import type { RunPlayer } from '../../../../app/run/run-player.ts';
import type { ActorId } from '../../../../sim/engine/effect.ts';
import type { MenuAction } from '../../actions/power-action.ts';

/**
 * The maximum number of events to simulate in a dry run that looks for the event an act sends. The
 * dry run also stops as soon as simulated time would advance.
 */
const MAX_DRY_RUN_EVENTS = 64;

/** A user action and the type of event that it sends to the actor. */
export interface SendableEvent {
  readonly event: string;
  readonly action: MenuAction;
}

/**
 * Returns the actions that send an event directly to `actor`, found by trying each on a fork of the
 * run.
 */
export const findSendableEvents = (
  player: RunPlayer,
  actor: ActorId,
  actions: readonly MenuAction[],
): readonly SendableEvent[] =>
  actions.flatMap((action) => {
    const event = findDeliveredEvent(player, actor, action);
    return event === null ? [] : [{ event, action }];
  });

function findDeliveredEvent(player: RunPlayer, actor: ActorId, action: MenuAction): string | null {
  const { group, disabledReason, effect } = action;
  if (disabledReason || group === 'Workload' || !('act' in effect) || !effect.act) return null;
  const fork = player.fork(effect.act);
  const { timeUs } = fork.position;
  for (let i = 0; i < MAX_DRY_RUN_EVENTS && fork.nextUs() === timeUs; i++) {
    const envelope = fork.step()?.envelope;
    if (envelope?.from === 'outside' && envelope.to === actor) return envelope.type;
  }
  return null;
}
