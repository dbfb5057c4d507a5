/** The tools have no caption of their own. They add a view's words and a stepped event to the sandbox's. */

import { useEffect, useLayoutEffect, useState } from 'react';
import { useStore } from 'zustand';
import { isStatedIn, splitSentences } from '../../../analysis/account/stated-caveats.ts';
import { mysqlAccountStoreOf } from '../../../app/account/mysql-account-store.ts';
import { shownCaveatsOf } from '../../../app/account/shown-caveats.ts';
import { captionInView } from '../../../app/sandbox/page-tools.ts';
import type { CaptionLink, SandboxScreen } from '../../../app/sandbox/sandbox-screen.ts';
import { drawsReplay } from '../../../app/store/covered-view.ts';
import type { ViewLead } from '../../../app/store/ui-state.ts';
import type { ViewTab } from '../../../app/store/views.ts';
import type { Caption } from '../../../text/caption.ts';
import { FAILOVER_TIME_CAVEAT } from '../../../text/failover-time.ts';
import { COMPARE_REPLICAS_LABEL } from '../../frame/header.tsx';
import { useAppState, usePage, useRunSummary } from '../../kit/hooks/page.ts';
import { useSandbox, useSandboxState } from '../../kit/hooks/sandbox.ts';
import { SECOND_REPLICA_LABEL } from '../../sandbox/caption-links.ts';
import { useSuggestedAction } from '../hooks/use-suggested-action.ts';

/** A notice, such as the reason why an action was refused, is never replaced. Nor is a replay's line between two stops. */
function leadingCaption(
  { caption, isQuiet }: SandboxScreen,
  { id, detail, isNews }: ViewLead,
  headline = '',
  event = '',
): Caption | null {
  const leads = isNews ? !/^(notice\.|replay\.moving)/.test(caption.id) : isQuiet && !event;
  return leads ? { id, claim: {}, headline, detail } : null;
}

/** Log and Space-time do not follow a statement's connection, so their own caption leads instead. */
const withoutSqlProgress = (screen: SandboxScreen, tab: ViewTab): SandboxScreen =>
  (tab === 'log' || tab === 'spacetime') &&
  /^act\.sql-(reconnecting|running|answered)/.test(screen.caption.id)
    ? { ...screen, isQuiet: true }
    : screen;

/** A view's own text can end with a failover's caveat, too. */
function withoutCaveatsOf(picture: string, caption: SandboxScreen['caption']) {
  const repeated = splitSentences(caption.caveat ?? FAILOVER_TIME_CAVEAT).filter((each) =>
    isStatedIn(picture, each),
  );
  const kept = splitSentences(caption.detail).filter((each) => !repeated.includes(each));
  return { ...caption, detail: kept.join(' ') };
}

export function CaptionAdditions(): null {
  const sandbox = useSandbox();
  const tab = useAppState((state) => state.tab);
  const view = useAppState((state) => state.viewCaption);
  const offersReplay = useSandboxState(({ screen }) => screen?.offersReplay);
  const isReplay = useSandboxState(({ screen }) => !!screen?.steps?.playback);
  const drawn = useStore(shownCaveatsOf(sandbox.playing.player), ({ picture }) => picture);
  const comparison = useStore(
    mysqlAccountStoreOf(sandbox.playing.player),
    (mysql) => mysql?.comparison,
  );
  const event = useSteppedEvent();
  const suggested = useSuggestedAction();
  // Space-time has no machine to click, so its offer of an entry must not displace a remedy.
  const needsRemedy = useAppState(
    ({ summary }) => tab === 'spacetime' && summary.status.awaited !== null,
  );
  useLayoutEffect(() => {
    const action = view || tab === 'lab' ? view?.action : suggested;
    const remedy = needsRemedy && suggested?.label !== action?.label ? suggested : null;
    const lead = view?.lead;
    const offers = [offersReplay && lead?.main, ...(lead?.actions ?? []), action, remedy];
    const first = offers.flatMap((each): CaptionLink[] =>
      each && !isReplay ? [[each.label, each.run]] : [],
    );
    // Compare needs no link to itself, and adds a replica on both sides.
    const ownLinks = tab === 'compare' ? [COMPARE_REPLICAS_LABEL, SECOND_REPLICA_LABEL] : [];
    const omitted = [...first.map(([label]) => label), ...ownLinks];
    sandbox.setTools({
      main: lead?.main,
      drawsReplay: drawsReplay(tab),
      captionFor: (screen) =>
        (screen.caption.id.startsWith('without.') ? comparison : null) ??
        (lead && leadingCaption(screen, lead, view.text, event)) ??
        withoutCaveatsOf(
          drawn,
          captionInView(withoutSqlProgress(screen, tab), tab, view?.text, event),
        ),
      linksFor: (links) =>
        tab === 'lab' ? first : [...first, ...links.filter(([label]) => !omitted.includes(label))],
    });
  });
  useLayoutEffect(() => () => sandbox.setTools(null), [sandbox]);
  return null;
}

/** How long the “Stepped back over” notice replaces the event. */
const STEP_BACK_NOTICE_MS = 2_500;

/** Describes the event to which the user has stepped. Returns an empty string after any other move. */
function useSteppedEvent(): string {
  const count = useRunSummary((summary) => (summary.state === 'playing' ? null : summary.count));
  const { player } = usePage();
  const event = useRunSummary(({ caption }) => (player.hasStepped() ? caption : ''));
  const undone = useRunSummary(({ undoCaption }) => undoCaption);
  const [expiredAtCount, setExpiredAtCount] = useState<number | null>(null);
  useEffect(() => {
    if (undone === '') return;
    const timer = setTimeout(() => setExpiredAtCount(count), STEP_BACK_NOTICE_MS);
    return () => {
      clearTimeout(timer);
      setExpiredAtCount(null);
    };
  }, [undone, count]);
  return undone !== '' && expiredAtCount !== count ? `Stepped back over: ${undone}` : event;
}
