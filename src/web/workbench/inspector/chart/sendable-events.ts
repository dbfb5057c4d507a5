import type { RunPlayer } from '../../../../app/run/run-player.ts';
import type { ActorId } from '../../../../sim/engine/effect.ts';
import { previewableAct } from '../../action-preview/previewable-act.ts';
import type { MenuAction } from '../../actions/power-action.ts';

/** Events of one microsecond among which an act's own are looked for. */
const MAX_DRY_RUN_EVENTS = 64;

/** A thing a person can do that reaches an actor as this event. */
export interface SendableEvent {
  readonly event: string;
  readonly action: MenuAction;
}

/** Of what can be done here, what the actor itself would be told of: tried on a copy of the run. */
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
  const act = previewableAct(action);
  if (act === null) return null;
  const fork = player.fork(act);
  const { timeUs } = fork.position;
  for (let i = 0; i < MAX_DRY_RUN_EVENTS && fork.nextUs() === timeUs; i++) {
    const envelope = fork.step()?.envelope;
    if (envelope?.from === 'outside' && envelope.to === actor) return envelope.type;
  }
  return null;
}
