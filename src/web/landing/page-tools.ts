import type { CaptionLink } from './caption-box.ts';
import type { Caption } from './landing-caption.ts';
import type { LandingScreen } from './landing-screen.ts';

/** What “All tools” adds to the caption while the user is not stepping. */
export interface PageTools {
  captionFor(screen: LandingScreen): Caption;
  linksFor(links: readonly CaptionLink[]): readonly CaptionLink[];
}
