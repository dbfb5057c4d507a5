/** The tools have no caption of their own. They add a view's words and a stepped event to the first screen's. */
import { useContext, useLayoutEffect } from 'react';
import { VIEW_TABS, type ViewTab } from '../../../app/store/views.ts';
import { useAppState } from '../../kit/hooks/page.ts';
import { SandboxPageContext } from '../../questions/sandbox-context.ts';
import type { CaptionLink } from '../../sandbox/caption-box.ts';
import type { Caption } from '../../sandbox/sandbox-caption.ts';
import type { SandboxScreen } from '../../sandbox/sandbox-screen.ts';
import { useSuggestedAction } from '../hooks/use-suggested-action.ts';
import { useSteppedEvent } from './use-stepped-event.ts';

/** An action's answer keeps the headline in every view but the Lab, whose experiments use other runs. */
function captionInView(
  { caption, isQuiet }: SandboxScreen,
  tab: ViewTab,
  viewText: string | undefined,
  event: string,
): Caption {
  const howToRead = VIEW_TABS.find(({ id }) => id === tab)?.description;
  if (!howToRead) return event ? { ...caption, detail: event, prompt: '' } : caption;
  const { id, claim, headline, detail } = caption;
  if (!isQuiet && tab !== 'lab')
    return { id, claim, headline, detail: viewText ?? (event || detail) };
  const own = { id: `view.${tab}`, claim: {}, headline: viewText ?? howToRead };
  return { ...own, detail: (tab !== 'lab' && event) || (viewText ? howToRead : '') };
}

export function CaptionAdditions(): null {
  const page = useContext(SandboxPageContext)();
  const tab = useAppState((state) => state.tab);
  const view = useAppState((state) => state.viewCaption);
  const event = useSteppedEvent();
  const suggested = useSuggestedAction();
  useLayoutEffect(() => {
    const action = view || tab === 'lab' ? view?.action : suggested;
    const first: readonly CaptionLink[] = action ? [[action.label, action.run]] : [];
    page.setTools({
      captionFor: (screen) => captionInView(screen, tab, view?.text, event),
      linksFor: (links) => (tab === 'lab' ? first : [...first, ...links]),
    });
  });
  useLayoutEffect(() => () => page.setTools(null), [page]);
  return null;
}
