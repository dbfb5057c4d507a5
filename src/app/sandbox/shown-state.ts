import type { PageTools } from './page-tools.ts';
import type { Caption } from './sandbox-caption.ts';
import type { SandboxScreen } from './sandbox-screen.ts';

export interface ShownState {
  /** Null until the sandbox has been shown. During playback, it changes with most frames. */
  readonly screen: SandboxScreen | null;
  /** The screen's caption, with whatever the tools add. */
  readonly caption: Caption | null;
  /** True while a summary's figures count up, or the welcome alternates with a read. Neither is news to a screen reader. */
  readonly isCaptionTicking: boolean;
  /** True from a press until its step has arrived. */
  readonly isBusy: boolean;
  readonly tools: PageTools | null;
  /** The tools, while one of their views has the picture's place. */
  readonly view: PageTools | null;
  readonly isPresenting: boolean;
  /** True in Present while the pointer is idle. The picture then omits its hints about what to click. */
  readonly hidesHints: boolean;
  /** True while a tour supplies the words and the controls. */
  readonly isInTour: boolean;
  /** The code for the list and the strip loads after the first picture. An embed has `none`. */
  readonly account: 'none' | 'pending' | 'loaded' | 'failed';
  /** True if the list has an entry or another run to offer. */
  readonly hasHistory: boolean;
  /** True if the volume has a map, but the picture has no space for it. */
  readonly lacksMap: boolean;
}

export const INITIAL_STATE: ShownState = {
  screen: null,
  caption: null,
  isCaptionTicking: false,
  isBusy: false,
  tools: null,
  view: null,
  isPresenting: false,
  hidesHints: false,
  isInTour: false,
  account: 'none',
  hasHistory: false,
  lacksMap: false,
};

/** Steps hide the strip, unless it shows a replay's entries or a failover's phases. */
export function showsStrip({ screen, account }: ShownState): boolean {
  if (!screen?.steps || screen.replayEntry !== undefined) return true;
  return !!screen.steps.followsFailover && account !== 'none';
}

export const captionText = ({ caption }: ShownState): string =>
  caption ? `${caption.headline} ${caption.detail}` : '';

/** An exported picture has no second line, so a figure's caveat follows the headline. */
export const headlineWithCaveat = ({ caption, screen }: ShownState): string =>
  `${caption?.headline ?? ''} ${screen?.caption.caveat ?? ''}`.trim();
