import type { Act } from '../../sim/aurora/intervention.ts';
import type { ClientView } from '../../sim/aurora/view/view.ts';
import type { SessionId } from '../../sim/database/ids.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { AppStore } from '../store/app-store.ts';
import { expectsReply, ReplyTracker } from './answer-watch.ts';
import { hindranceOf, isWaiting } from './hindrance.ts';
import type { SqlRunner } from './sql-runner.ts';

/** An ordinary answer takes a millisecond or two where messages take their usual time. */
const REPLY_TIMEOUT_US = 20_000;
/** How long one looks at a question that will not be answered by itself. */
const HOPELESS_US = 3_000;
const LATE = 'The statement is taking longer than usual. Resume playback to keep waiting.';

/** Whether time stands unless something is waited for: an answer has to be played to. */
export const isPausedOrAwaiting = (player: RunPlayer): boolean =>
  !player.plays() || player.awaits();

/**
 * Lets time run until an act is answered, if it asks the database anything and has no answer yet; then time
 * stands again. What is not answered is said.
 */
export function playUntilReply(player: RunPlayer, store: AppStore, act: Act): void {
  if (!expectsReply(act)) return;
  // A change of the past may take longer than a frame, and nothing is heard on the way.
  if (player.state() !== 'seeking') listen(player, store, act);
  else void player.settled().then((arrived) => arrived && listen(player, store, act));
}

interface Asker {
  readonly player: RunPlayer;
  readonly store: AppStore;
  readonly sqlRunner: SqlRunner;
}

/** Runs what was typed into a console session, and lets time run until it is answered where it stood. */
export async function submitSqlDraft(
  { player, store, sqlRunner }: Asker,
  session: SessionId,
): Promise<void> {
  const stood = isPausedOrAwaiting(player);
  const last = player.run().interventions.at(-1);
  await sqlRunner.run(session);
  const intervention = player.run().interventions.at(-1);
  // Whoever began to play meanwhile goes on playing, and what cannot be read asks nothing.
  if (stood && isPausedOrAwaiting(player) && intervention && intervention !== last)
    playUntilReply(player, store, intervention.act);
}

function listen(player: RunPlayer, store: AppStore, act: Act): void {
  const { interventions, scenario } = player.run();
  const intervention = interventions.find((each) => each.act === act);
  if (!intervention) return;
  const watch = new ReplyTracker(act, () => player.view());
  for (const event of player.events(intervention.at, player.position())) watch.read(event);
  if (watch.isOver) return;
  const fromUs = player.position().timeUs;
  const slowness = Math.max(1, scenario.config.latencyPermille / 1_000);
  const waiting = (): readonly ClientView[] =>
    player.view().clients.filter(({ id }) => watch.waits(id));
  const hindrances = (): readonly (string | null)[] =>
    waiting().map((client) => hindranceOf(client, player.view()));
  const isHopeless = (): boolean => {
    const all = hindrances();
    return all.length > 0 && !all.includes(null);
  };
  player.playFor({
    comes: (event) => {
      watch.read(event);
      return event.envelope.type === 'REPLY' && watch.isOver && !othersWait(player);
    },
    untilUs: () =>
      Math.max(fromUs, watch.lastReplyUs) +
      slowness * (isHopeless() ? HOPELESS_US : REPLY_TIMEOUT_US),
    missed: () => {
      if (watch.isOver) return;
      const why = hindrances().find((each) => each !== null) ?? LATE;
      store.getState().toast(`No reply yet. ${why}`, { tone: 'problem' });
    },
  });
}

/** What people asked before may be answered now as well: a COMMIT lets others go on. */
const othersWait = (player: RunPlayer): boolean => {
  const view = player.view();
  return view.clients.some(
    (client) =>
      client.kind === 'console' && isWaiting(client) && hindranceOf(client, view) === null,
  );
};
