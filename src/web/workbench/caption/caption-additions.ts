/** The tools have no caption of their own. They add a view's words and a stepped event to the first screen's. */
import { useContext, useLayoutEffect } from 'react';
import { useAppState } from '../../kit/hooks/page.ts';
import { SandboxPageContext } from '../../questions/sandbox-context.ts';
import type { CaptionLink } from '../../sandbox/caption-box.ts';
import { captionInView } from '../../sandbox/page-tools.ts';
import { useSuggestedAction } from '../hooks/use-suggested-action.ts';
import { useSteppedEvent } from './use-stepped-event.ts';

export function CaptionAdditions(): null {
  const page = useContext(SandboxPageContext)();
  const tab = useAppState((state) => state.tab);
  const view = useAppState((state) => state.viewCaption);
  const event = useSteppedEvent();
  const suggested = useSuggestedAction();
  // Space-time has no machine to click, so its offer of an entry must not displace a remedy.
  const needsRemedy = useAppState(
    ({ summary }) => tab === 'spacetime' && summary.status.awaited !== null,
  );
  useLayoutEffect(() => {
    const action = view || tab === 'lab' ? view?.action : suggested;
    const remedy = needsRemedy && suggested?.label !== action?.label ? suggested : null;
    const first = [action ?? [], remedy ?? []]
      .flat()
      .map(({ label, run }): CaptionLink => [label, run]);
    page.setTools({
      captionFor: (screen) => captionInView(screen, tab, view?.text, event),
      linksFor: (links) =>
        tab === 'lab'
          ? first
          : [...first, ...links.filter(([label]) => first.every(([own]) => own !== label))],
    });
  });
  useLayoutEffect(() => () => page.setTools(null), [page]);
  return null;
}
