import { useSyncExternalStore } from 'react';
import { canSkipWait, skipWait } from '../../../../app/sql-console/answer-now.ts';
import {
  findClientOfSession,
  findStatementWait,
  isAwaitingReply,
} from '../../../../app/sql-console/statement-wait.ts';
import type { ClusterView } from '../../../../sim/aurora/view/view.ts';
import type { SessionId } from '../../../../sim/database/ids.ts';
import { usePage, useRunSummary } from '../../../kit/hooks/page.ts';
import { LinkButton } from '../../../kit/link-button.tsx';
import { keepFocusInRegion } from '../../../kit/regions.ts';

function waitingClient(view: ClusterView | null, session: SessionId) {
  const client = view && findClientOfSession(view, session);
  return client && isAwaitingReply(client)
    ? { client, wait: findStatementWait(client, view) }
    : null;
}

/** Says why the session's statement has no result yet. */
export const useWaitText = (session: SessionId): string =>
  useRunSummary(
    ({ view }) => waitingClient(view, session)?.wait?.text ?? 'Waiting for a response.',
  );

/** True if the session's statement waits for a reason that the user is shown. */
export const useIsHeldUp = (session: SessionId): boolean =>
  useRunSummary(({ view, state }) => state !== 'seeking' && !!waitingClient(view, session)?.wait);

/**
 * Skips to the session's results. A wait of a few simulated seconds takes an hour at the speed that
 * shows single messages. The stepper has its own way forward.
 */
export function SkipWaitButton({ session }: { readonly session: SessionId }) {
  const { player, stepper } = usePage().playing;
  const isOffered = useRunSummary(({ view, state }) => {
    const waiting = waitingClient(view, session);
    return waiting !== null && canSkipWait(waiting.wait) && state !== 'seeking';
  });
  const isStepping = useSyncExternalStore(stepper.subscribe, stepper.isActive);
  if (!isOffered || isStepping) return null;
  const onClick = (): void => {
    const waiting = waitingClient(player.view(), session);
    keepFocusInRegion();
    if (waiting) void skipWait(player, waiting.client);
  };
  return <LinkButton onClick={onClick}>Skip ahead</LinkButton>;
}
