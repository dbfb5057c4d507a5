import { joinSentences } from '../../lessons/captions/cluster/caption-parts.ts';
import type { ViewAction } from '../store/ui-state.ts';
import { VIEW_TABS, type ViewTab } from '../store/views.ts';
import type { Caption } from './sandbox-caption.ts';
import type { CaptionLink, SandboxScreen } from './sandbox-screen.ts';

/** What “All tools” adds to the caption while the user is not stepping. */
export interface PageTools {
  /** The view's own main action. */
  readonly main: ViewAction | undefined;
  /** True if the view stays in the picture's place during a replay. */
  readonly drawsReplay: boolean;
  captionFor(screen: SandboxScreen): Caption;
  linksFor(links: readonly CaptionLink[]): readonly CaptionLink[];
}

/** An action's answer keeps the headline in every view but the Lab, whose experiments use other runs. */
export function captionInView(
  { caption, isQuiet, isSummary }: SandboxScreen,
  tab: ViewTab,
  viewText?: string,
  event = '',
): Caption {
  const howToRead = VIEW_TABS.find(({ id }) => id === tab)?.description;
  const { id, claim, headline } = caption;
  // A summary's figure keeps its caveat, whatever replaces the rest of the line.
  const line = (text: string) => {
    const caveat = isSummary || !text ? caption.caveat : undefined;
    return { caveat, detail: text ? joinSentences(caveat, text) : caption.detail };
  };
  if (!howToRead) return event ? { ...caption, ...line(event), prompt: '' } : caption;
  if (!isQuiet && tab !== 'lab') return { id, claim, headline, ...line(viewText ?? event) };
  const own = { id: `view.${tab}`, claim: {}, headline: viewText ?? howToRead };
  return { ...own, detail: (tab !== 'lab' && event) || (viewText ? howToRead : '') };
}
