import type { Act } from '../../sim/aurora/intervention.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { AppStore } from '../store/app-store.ts';
import { expectsReply, ReplyTracker } from './reply-tracker.ts';
import {
  findStatementWait,
  isAwaitingReply,
  isBlocking,
  type StatementWait,
  toleratedWaitUs,
} from './statement-wait.ts';

/**
 * True if playback is paused, or is running only to wait for something. In both cases, the caller
 * must use `playUntilReply` to get a reply.
 */
export const isPausedOrWaiting = (player: RunPlayer): boolean =>
  !player.isPlaying() || player.isWaiting();

/**
 * If the act queries the database and has no reply yet, plays until the reply arrives and then
 * pauses. On timeout, shows a toast with the reason.
 */
export function playUntilReply(player: RunPlayer, store: AppStore, act: Act): void {
  if (!expectsReply(act)) return;
  // Replaying a changed run can take several frames, and wait conditions are not checked during
  // that seek.
  if (player.state() !== 'seeking') awaitReply(player, store, act);
  else void player.settled().then((arrived) => arrived && awaitReply(player, store, act));
}

function awaitReply(player: RunPlayer, store: AppStore, act: Act): void {
  const { interventions, scenario } = player.run();
  const intervention = interventions.find((each) => each.act === act);
  if (!intervention) return;
  const tracker = new ReplyTracker(act, () => player.view());
  for (const event of player.events(intervention.at, player.position())) tracker.onEvent(event);
  if (tracker.isComplete) return;
  const fromUs = player.position().timeUs;
  const findWaits = (): readonly (StatementWait | null)[] => {
    const view = player.view();
    const clients = view.clients.filter(({ id }) => tracker.isWaiting(id));
    return clients.map((client) => findStatementWait(client, view));
  };
  const toleratedUs = (): Micros => {
    const waits = findWaits();
    const common = waits.every(isBlocking) ? waits[0] : null;
    return toleratedWaitUs(common ?? null, scenario.config.latencyPermille);
  };
  player.playUntil({
    matches: (event) => {
      tracker.onEvent(event);
      return (
        event.envelope.type === 'REPLY' && tracker.isComplete && !hasOtherPendingReplies(player)
      );
    },
    deadlineUs: () => Math.max(fromUs, tracker.lastReplyUs) + toleratedUs(),
    onTimeout: () => {
      if (tracker.isComplete) return;
      store.getState().toast(noReplyText(findWaits().find(isBlocking)), { tone: 'problem' });
    },
  });
}

function noReplyText(wait: StatementWait | null | undefined): string {
  const needsUser = wait?.kind === 'repair' || wait?.kind === 'session';
  const reason = wait?.text ?? 'The statement is taking longer than usual.';
  return `No reply yet. ${reason} ${needsUser ? 'Then resume playback.' : 'Resume playback to keep waiting.'}`;
}

/**
 * True if a console client is waiting for a reply and is not blocked. For example, a COMMIT
 * releases locks, so earlier statements from other sessions can then complete too.
 */
const hasOtherPendingReplies = (player: RunPlayer): boolean => {
  const view = player.view();
  return view.clients.some(
    (client) =>
      client.kind === 'console' &&
      isAwaitingReply(client) &&
      !isBlocking(findStatementWait(client, view)),
  );
};
