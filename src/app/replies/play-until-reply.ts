import type { Act } from '../../sim/aurora/intervention.ts';
import type { ClientView } from '../../sim/aurora/view/view.ts';
import type { SessionId } from '../../sim/database/ids.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { AppStore } from '../store/app-store.ts';
import { clientBlockedReason, isAwaitingReply } from './blocked-reason.ts';
import { expectsReply, ReplyTracker } from './reply-tracker.ts';
import type { SqlRunner } from './sql-runner.ts';

/** An ordinary answer takes a millisecond or two where messages take their usual time. */
const REPLY_TIMEOUT_US = 20_000;
/** How long one looks at a question that will not be answered by itself. */
const BLOCKED_TIMEOUT_US = 3_000;
const SLOW_REPLY_MESSAGE =
  'The statement is taking longer than usual. Resume playback to keep waiting.';

/** Whether time stands unless something is waited for: an answer has to be played to. */
export const isPausedOrAwaiting = (player: RunPlayer): boolean =>
  !player.isPlaying() || player.isWaiting();

/**
 * Lets time run until an act is answered, if it asks the database anything and has no answer yet; then time
 * stands again. What is not answered is said.
 */
export function playUntilReply(player: RunPlayer, store: AppStore, act: Act): void {
  if (!expectsReply(act)) return;
  // A change of the past may take longer than a frame, and nothing is heard on the way.
  if (player.state() !== 'seeking') awaitReply(player, store, act);
  else void player.settled().then((arrived) => arrived && awaitReply(player, store, act));
}

interface SqlSubmitDeps {
  readonly player: RunPlayer;
  readonly store: AppStore;
  readonly sqlRunner: SqlRunner;
}

/** Runs what was typed into a console session, and lets time run until it is answered where it stood. */
export async function submitSqlDraft(
  { player, store, sqlRunner }: SqlSubmitDeps,
  session: SessionId,
): Promise<void> {
  const wasPaused = isPausedOrAwaiting(player);
  const last = player.run().interventions.at(-1);
  await sqlRunner.run(session);
  const intervention = player.run().interventions.at(-1);
  // Whoever began to play meanwhile goes on playing, and what cannot be read asks nothing.
  if (wasPaused && isPausedOrAwaiting(player) && intervention && intervention !== last)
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

/** What people asked before may be answered now as well: a COMMIT lets others go on. */
const hasOtherPendingReplies = (player: RunPlayer): boolean => {
  const view = player.view();
  return view.clients.some(
    (client) =>
      client.kind === 'console' &&
      isAwaitingReply(client) &&
      clientBlockedReason(client, view) === null,
  );
};
