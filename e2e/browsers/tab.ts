import type { Point } from '../../src/graphics/scene/drawing/display-list.ts';

/**
 * A function that is serialized and run in the page. It cannot capture variables, and its argument
 * must be JSON.
 */
export type PageFunction<Arg, Return> = (arg: Arg) => Return | Promise<Return>;

/**
 * The browser operations that the cross-browser tests need. No single library drives both Debian's
 * Firefox and its WebKit.
 */
export interface BrowserTab {
  goto(url: string): Promise<void>;
  resize(width: number, height: number): Promise<void>;
  evaluate<Arg, Return>(pageFunction: PageFunction<Arg, Return>, arg: Arg): Promise<Return>;
  /** Clicks or taps the center of an element. */
  click<Arg>(
    pointerType: 'mouse' | 'touch',
    find: PageFunction<Arg, Element>,
    arg: Arg,
  ): Promise<void>;
  /** Clicks a point of the viewport. */
  clickAt(point: Point): Promise<void>;
  /** Drags the mouse through points of the viewport. `whileHeld` runs before the release. */
  drag(points: readonly Point[], whileHeld: () => Promise<void>): Promise<void>;
  /** Types into the focused element. */
  type(text: string): Promise<void>;
  /** Directs all further commands to the given frame, until the next `goto`. */
  switchToFrame(find: PageFunction<null, Element>): Promise<void>;
  /** Returns a PNG screenshot. */
  screenshot(): Promise<Buffer>;
  close(): Promise<void>;
}

/** WebDriver's code for the Enter key in typed text. */
export const ENTER_KEY = '\uE006';
export const TAB_KEY = '\uE004';
/** The left arrow. Unlike Home, it moves the caret on a Mac too. */
export const LEFT_KEY = '\uE012';

/**
 * The timeout for one browser operation. It is long so that tests do not fail on a busy machine.
 */
export const BROWSER_TIMEOUT_MS = 120_000;

/** The drivers count quicker clicks on one spot as a double click, whose second half the app may ignore. */
export const CLICK_INTERVAL_MS = 700;
