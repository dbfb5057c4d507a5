import type { CaptionLink } from './caption-box.ts';
import type { Caption } from './sandbox-caption.ts';
import type { SandboxScreen } from './sandbox-screen.ts';

/** What “All tools” adds to the caption while the user is not stepping. */
export interface PageTools {
  captionFor(screen: SandboxScreen): Caption;
  linksFor(links: readonly CaptionLink[]): readonly CaptionLink[];
}
