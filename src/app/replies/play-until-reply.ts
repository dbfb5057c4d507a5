import type { Act } from '../../sim/aurora/intervention.ts';
import type { ClientView } from '../../sim/aurora/view/view.ts';
import type { SessionId } from '../../sim/database/ids.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { AppStore } from '../store/app-store.ts';
import { clientBlockedReason, isAwaitingReply } from './blocked-reason.ts';
import { expectsReply, ReplyTracker } from './reply-tracker.ts';
import type { SqlRunner } from './sql-runner.ts';

/**
 * How long to wait for a reply, in simulated time. At default network latency, a reply takes 1 to 2
 * ms.
 */
const REPLY_TIMEOUT_US = 20_000;
/** The shorter timeout for a statement that cannot complete without user action. */
const BLOCKED_TIMEOUT_US = 3_000;
const SLOW_REPLY_MESSAGE =
  'The statement is taking longer than usual. Resume playback to keep waiting.';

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

interface SqlSubmitDeps {
  readonly player: RunPlayer;
  readonly store: AppStore;
  readonly sqlRunner: SqlRunner;
}

/**
 * Runs the text typed into a console session. If playback was paused, plays until the reply
 * arrives.
 */
export async function submitSqlDraft(
  { player, store, sqlRunner }: SqlSubmitDeps,
  session: SessionId,
): Promise<void> {
  const wasPaused = isPausedOrWaiting(player);
  const last = player.run().interventions.at(-1);
  await sqlRunner.run(session);
  const intervention = player.run().interventions.at(-1);
  // Do not wait for a reply if the user started playback in the meantime, or if the text failed to
  // parse and so added no intervention.
  if (wasPaused && isPausedOrWaiting(player) && intervention && intervention !== last)
    playUntilReply(player, store, intervention.act);
}

function awaitReply(player: RunPlayer, store: AppStore, act: Act): void {
  const { interventions, scenario } = player.run();
  const intervention = interventions.find((each) => each.act === act);
  if (!intervention) return;
  const tracker = new ReplyTracker(act, () => player.view());
  for (const event of player.events(intervention.at, player.position())) tracker.onEvent(event);
  if (tracker.isComplete) return;
  const fromUs = player.position().timeUs;
  const latencyFactor = Math.max(1, scenario.config.latencyPermille / 1_000);
  const waitingClients = (): readonly ClientView[] =>
    player.view().clients.filter(({ id }) => tracker.isWaiting(id));
  const blockedReasons = (): readonly (string | null)[] =>
    waitingClients().map((client) => clientBlockedReason(client, player.view()));
  const isBlocked = (): boolean => {
    const reasons = blockedReasons();
    return reasons.length > 0 && !reasons.includes(null);
  };
  player.playUntil({
    matches: (event) => {
      tracker.onEvent(event);
      return (
        event.envelope.type === 'REPLY' && tracker.isComplete && !hasOtherPendingReplies(player)
      );
    },
    deadlineUs: () =>
      Math.max(fromUs, tracker.lastReplyUs) +
      latencyFactor * (isBlocked() ? BLOCKED_TIMEOUT_US : REPLY_TIMEOUT_US),
    onTimeout: () => {
      if (tracker.isComplete) return;
      const reason = blockedReasons().find((each) => each !== null) ?? SLOW_REPLY_MESSAGE;
      store.getState().toast(`No reply yet. ${reason}`, { tone: 'problem' });
    },
  });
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
      clientBlockedReason(client, view) === null,
  );
};
