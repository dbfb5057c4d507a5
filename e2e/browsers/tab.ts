/** A function that is sent to the page as text: it can use nothing but what it is given, as JSON. */
export type PageFunction<Arg, Return> = (arg: Arg) => Return | Promise<Return>;

/** What the journeys need of a browser. No one library drives both Debian's Firefox and its WebKit. */
export interface BrowserTab {
  goto(url: string): Promise<void>;
  resize(width: number, height: number): Promise<void>;
  evaluate<Arg, Return>(pageFunction: PageFunction<Arg, Return>, arg: Arg): Promise<Return>;
  /** Presses the middle of an element. */
  click<Arg>(
    pointerType: 'mouse' | 'touch',
    find: PageFunction<Arg, Element>,
    arg: Arg,
  ): Promise<void>;
  /** Types into what has the focus. */
  type(text: string): Promise<void>;
  /** From now on, and up to the next `goto`, all of this happens in that frame. */
  switchToFrame(find: PageFunction<null, Element>): Promise<void>;
  /** As a PNG. */
  screenshot(): Promise<Buffer>;
  close(): Promise<void>;
}

/** WebDriver's code for the Enter key in typed text. */
export const ENTER_KEY = '\uE006';

/** How long a browser may take for one thing: a busy machine is no failure. */
export const BROWSER_TIMEOUT_MS = 120_000;
