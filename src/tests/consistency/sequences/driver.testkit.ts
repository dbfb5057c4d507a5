/**
 * A model-based test of the user interface: random sequences of user actions, with the same checks
 * after each action.
 *
 * `commands` generates the actions, and `session` performs them and models the browser's history.
 * The `checks` files judge each screen and each press, and `survey` runs, shrinks and reports
 * sequences. They reach the app only through a `Driver`: `app-driver` runs the app's services in
 * Node, and `e2e/sequences` operates the built app in Chromium.
 */
import type { DisplayItem } from '../../../graphics/scene/drawing/display-list.ts';
import type { Run } from '../../../scenario/run.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { Position } from '../../../sim/engine/time.ts';

/** A driver's name for a question's main button, and for the remedy of a stuck write. */
export const SUGGESTED_ACTION = 'the suggested action';

export const STEP_THROUGH_SQL = 'Step through it';
export const WATCH = 'Watch it happen';
export const BACK_TO_SQL = 'Back to the SQL';

/** Begins the name of a control that opens a demonstration from Search. Its ID follows. */
export const SEARCH_PREFIX = 'Search: ';

/** Longer than the interval at which the app updates the address bar. */
export const ADDRESS_DELAY_MS = 1_100;

export interface KeptExperiment {
  /** The acts of its run, and then of each run that Undo, Redo or a branch leads to, as JSON. */
  readonly runs: readonly string[];
  readonly isShown: boolean;
}

/** Everything that the test can observe at one moment. */
export interface Screen {
  /** A `page` shows no run: the list of incidents, the drill's form, or the twelve answers. */
  readonly kind:
    | 'first screen'
    | 'question'
    | 'incident'
    | 'practice'
    | 'log'
    | 'page'
    | 'workbench'
    | 'course';
  /** Identifies the screen within its kind: the lesson, or the workbench's view. */
  readonly place: string;
  /** The author's caption, while a tour is open. */
  readonly tourCaption: string;
  readonly headline: string;
  readonly detail: string;
  /** True if the caption sums up an opened run, and so is not about the moment alone. */
  readonly isSummary?: boolean;
  /** True during “Watch it happen”. */
  readonly isReplay?: boolean;
  /** True if Compare shows an outage that time alone will end. */
  readonly isInPassingOutage?: boolean;
  /** The word that “Step through a write” would write, if the driver can tell. */
  readonly word?: string;
  /** What the tab keeps at each size, if the driver can tell. */
  readonly experiments?: Readonly<Record<string, KeptExperiment>>;
  /** The stepper's list of steps, with the current one in brackets. Empty unless stepping. */
  readonly steps: readonly string[];
  /** The index of the step that a lesson's bar marks, if the driver can tell. */
  readonly stepIndex?: number | undefined;
  /** The outcome of each typed statement that is part of the run, if the driver can tell. */
  readonly results?: readonly string[];
  /** The accessible names of the enabled controls. */
  readonly controls: readonly string[];
  /** The visible text, or as much of it as the driver has. */
  readonly text: string;
  readonly picture: readonly DisplayItem[];
  /** The protection group that the picture shows, if the driver can tell. */
  readonly group?: number;
  /** The picture's accessible name. */
  readonly description: string;
  readonly run: Run;
  readonly view: ClusterView;
  readonly position: Position;
  /** The hash of the events so far. */
  readonly hash: string;
  readonly isPlaying: boolean;
  /** The URL fragment of a link to this moment. */
  readonly link: string;
  /** The URL fragment in the address bar. */
  readonly address: string;
  /** The index of the tab's current history entry. */
  readonly historyIndex: number;
  readonly errors: readonly string[];
}

/** A screen without its bulky parts. It is enough to compare two screens. */
export type ScreenSummary = Omit<Screen, 'picture' | 'view' | 'run' | 'controls'>;

/**
 * One browser tab. Each method resolves once the app has finished loading, seeking and stepping.
 * Playback advances only during `wait`, which makes a sequence repeatable.
 */
export interface Driver {
  read(): Promise<Screen>;
  /** Activates one of the screen's `controls`. */
  press(name: string): Promise<void>;
  selectQuorum(label: string): Promise<void>;
  /** Replaces the word that “Step through a write” writes. */
  typeWord(word: string): Promise<void>;
  /** Types a statement in the SQL panel, and runs it. */
  runSql(text: string): Promise<void>;
  seek(timeUs: number): Promise<void>;
  /** Lets up to `ms` of playback pass. */
  wait(ms: number): Promise<void>;
  /** Waits until the app has written any delayed update to the address bar. */
  waitForAddress(): Promise<void>;
  /** Follows a link in this tab. */
  follow(fragment: string): Promise<void>;
  /** Presses the browser's Back (-1) or Forward (1) button. */
  traverse(direction: 1 | -1): Promise<void>;
  reload(): Promise<void>;
  /** Returns what a first-time visitor sees who opens the link. */
  readInNewTab(fragment: string): Promise<ScreenSummary>;
  /**
   * Returns the new faults that only a driver inside the simulation can find: wrong values, and
   * faults in the frames that were played on the way to the current screen.
   */
  takeFaults?(): readonly Fault[];
}

/** A failed check. Faults of one `kind` are reported together. */
export interface Fault {
  readonly kind: string;
  readonly message: string;
}
