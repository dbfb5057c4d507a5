import type { Act } from '../../sim/aurora/intervention.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { AZS, type Az } from '../../sim/aurora/volume/topology.ts';
import type { SessionId } from '../../sim/database/ids.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { findNodeOrInstance } from '../../status/components/nodes.ts';
import { afterSeek } from '../run/after-seek.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { flushImmediateEvents } from '../run/skip.ts';
import { findSegment } from '../selectors/segments.ts';
import { isPausedOrWaiting, playUntilReply } from '../sql-console/play-until-reply.ts';
import { expectsReply } from '../sql-console/reply-tracker.ts';
import type { AppState, AppStore, EntityRef } from '../store/app-store.ts';
import { isLessonScreen, isSandboxScreen } from '../store/navigation/screen.ts';

/**
 * Returns the ID of the selected node or instance. A selected segment resolves to its storage node.
 * Returns null for any other selection.
 */
export function selectedNodeOrInstance(
  selection: EntityRef | null,
  view: ClusterView,
): ActorId | null {
  switch (selection?.kind) {
    case 'node':
    case 'instance':
      return selection.id;
    case 'segment':
      return findSegment(view, selection.id)?.host ?? null;
    default:
      return null;
  }
}

export function selectedZone(selection: EntityRef | null, view: ClusterView): Az | null {
  if (selection?.kind === 'zone') return AZS.find((az) => az === selection.id) ?? null;
  const actorId = selectedNodeOrInstance(selection, view);
  return findNodeOrInstance(view, actorId)?.az ?? null;
}

export const NEW_BRANCH_NOTICE =
  'This starts a new branch. The previous one is kept under “What happened”.';

/** The sandbox's caption reports an act on the cluster, and offers to undo it. The Lab has its own. */
const captionAnswers = ({ screen, tab }: AppState, { op }: Act): boolean =>
  isSandboxScreen(screen) && tab !== 'lab' && op !== 'sql';

/**
 * Applies an action, and shows a toast that offers to undo it unless the caption does. If the action
 * is rejected, the toast gives the reason.
 */
export function performActWithToast(player: RunPlayer, store: AppStore, act: Act): void {
  const apply = () => applyWithToast(player, store, act);
  if (isLessonScreen(store.getState().screen)) void afterSeek(player, apply);
  else apply();
}

function applyWithToast(player: RunPlayer, store: AppStore, act: Act): void {
  const { toast } = store.getState();
  const [branchBefore, run] = [player.branches()[0], player.run()];
  const [wasPaused, wasAsArrived] = [isPausedOrWaiting(player), player.isAsArrived()];
  let message = '';
  player.batch(() => {
    message = player.intervene(act);
    if (player.run() === run) return;
    if (wasPaused) playUntilReply(player, store, act);
    flushImmediateEvents(player);
    if (wasAsArrived && !expectsReply(act) && captionAnswers(store.getState(), act))
      player.autoplay();
  });
  if (player.run() === run) {
    toast(message, { tone: 'problem' });
    return;
  }
  if (player.branches()[0] !== branchBefore)
    toast(`${message}. ${NEW_BRANCH_NOTICE}`, { action: 'switch back' });
  else if (!captionAnswers(store.getState(), act)) toast(message, { action: 'undo' });
}

/**
 * Closes a SQL console session. As with any closed connection, its open transaction is rolled back.
 */
export function closeSqlSession(player: RunPlayer, store: AppStore, session: SessionId): void {
  const { sessions, closeSession } = store.getState();
  const closing = sessions.find(({ id }) => id === session);
  const hasOpenTxn = player
    .view()
    .transactions.some((each) => each.session === session && each.state === 'active');
  if (closing && hasOpenTxn) {
    const { endpoint } = closing;
    const statements = [{ kind: 'rollback' }] as const;
    performActWithToast(player, store, {
      op: 'sql',
      session,
      endpoint,
      statements,
      text: 'ROLLBACK',
    });
  }
  // Close the session last, because submitting the ROLLBACK would reopen it.
  closeSession(session);
}
