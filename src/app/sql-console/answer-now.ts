/**
 * Seeks to the replies of typed statements, which would take many seconds at a speed that shows
 * single messages. A seek changes only the position, so the run and its timing stay the same.
 */
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { ClientView, ClusterView } from '../../sim/aurora/view/view.ts';
import type { SessionId } from '../../sim/database/ids.ts';
import { isConsoleSession } from '../../sim/database/statements/connections.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { type Micros, millis } from '../../sim/engine/time.ts';
import type { PlayerHandle } from '../player/create-player.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { LazyStepper } from '../stepper/lazy-stepper.ts';
import type { SqlRunner } from './sql-runner.ts';
import {
  findServingSession,
  findStatementWait,
  isAwaitingReply,
  type StatementWait,
  toleratedWaitUs,
} from './statement-wait.ts';

/** Building a view takes much longer than an event, so the clients are checked only this often. */
const CHECK_INTERVAL_US = millis(1);
/** The limit for a delay that is no wait for the user to see, such as the growth of the volume. */
const MAX_EXECUTION_US = millis(1_000);
/** One press skips at most this far, which covers a failover and the default lock wait timeout. */
const MAX_SKIP_US = millis(120_000);

/** Returns how long to seek through a client's wait. Null stands for a statement that is executing. */
type WaitLimit = (wait: StatementWait | null, client: ClientView) => Micros;

/** Changes whenever the client's statement moves on, for example to its next page. */
function progressOf(client: ClientView, view: ClusterView): string {
  const { session } = findServingSession(client, view);
  return [client.queued, session?.state, session?.detail].join();
}

const isConsoleReply = ({ envelope }: AuroraEvent): boolean =>
  envelope.type === 'REPLY' && isConsoleSession(envelope.message.session ?? 0);

/**
 * Returns a function to call after each event. It is true once each console client has its replies,
 * or would pass its limit with the next event. Every client counts, because a COMMIT can release
 * the lock that another session waits for.
 */
function watchClients(player: RunPlayer, limitOf: WaitLimit): (event?: AuroraEvent) => boolean {
  const progress = new Map<ActorId, { readonly key: string; readonly sinceUs: Micros }>();
  let checkAtUs = 0;
  return (event) => {
    if (event && isConsoleReply(event)) checkAtUs = 0;
    const nowUs = player.position().timeUs;
    const nextUs = player.inspect((world) => world.nextUs()) ?? Number.POSITIVE_INFINITY;
    if (nextUs === nowUs || nextUs < checkAtUs) return false;
    const view = player.view();
    const waiting = view.clients.filter((each) => each.kind === 'console' && isAwaitingReply(each));
    const deadlines = waiting.map((client) => {
      const [key, last] = [progressOf(client, view), progress.get(client.id)];
      const sinceUs = last?.key === key ? last.sinceUs : nowUs;
      progress.set(client.id, { key, sinceUs });
      return sinceUs + limitOf(findStatementWait(client, view), client);
    });
    const deadlineUs = Math.max(-1, ...deadlines);
    checkAtUs = Math.min(nowUs + CHECK_INTERVAL_US, deadlineUs + 1);
    return nextUs > deadlineUs;
  };
}

/** Playback continues afterward if it was running, unless a breakpoint ended the seek. */
async function seekToReplies(player: RunPlayer, limitOf: WaitLimit): Promise<void> {
  const isDone = watchClients(player, limitOf);
  if (isDone()) return;
  let hasArrived = false;
  player.keepPlayingAcross(() =>
    player.seekUntil(player.position().timeUs + MAX_SKIP_US, (event) => {
      hasArrived = isDone(event);
      return hasArrived;
    }),
  );
  if ((await player.settled()) && !hasArrived) player.pause();
}

const unaskedLimit = (player: RunPlayer, wait: StatementWait | null): Micros =>
  wait ? toleratedWaitUs(wait, player.run().scenario.config.latencyPermille) : MAX_EXECUTION_US;

interface AnswerDeps {
  readonly player: RunPlayer;
  readonly stepper: Pick<LazyStepper, 'isActive'>;
}

/** Seeks to the replies of the console's statements, or to the start of their waits. */
export async function answerNow({ player, stepper }: AnswerDeps): Promise<void> {
  // The user can take over while a changed run is replayed.
  if (!(await player.settled()) || stepper.isActive()) return;
  await seekToReplies(player, (wait) => unaskedLimit(player, wait));
}

/** Runs the text typed into a console session, and answers it. A new statement ends stepping. */
export async function submitSqlDraft(
  { playing, sqlRunner }: { readonly playing: PlayerHandle; readonly sqlRunner: SqlRunner },
  session: SessionId,
): Promise<void> {
  if (await sqlRunner.run(session, playing.stepper.stop)) await answerNow(playing);
}

/** True if time alone can end the wait. */
export const canSkipWait = (wait: StatementWait | null): boolean => wait?.kind !== 'repair';

/** Seeks through the waits of the client's statements, up to the last reply. */
export const skipWait = (player: RunPlayer, { id }: ClientView): Promise<void> =>
  seekToReplies(player, (wait, client) =>
    client.id === id && canSkipWait(wait) ? MAX_SKIP_US : unaskedLimit(player, wait),
  );
