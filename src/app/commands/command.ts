import type { LessonPlayer } from '../lessons/lesson-player.ts';
import type { SizeSwitcher } from '../lessons/size-switcher.ts';
import type { PlayerHandle } from '../player/create-player.ts';
import type { QuestionController } from '../questions/question-controller.ts';
import type { LazyStepper } from '../stepper/lazy-stepper.ts';
import type { AppStore, EntityRef } from '../store/app-store.ts';

export type CommandGroup = 'Time' | 'Workload' | 'Fault' | 'Inspect' | 'Lessons' | 'Copy' | 'Page';

/**
 * An action that the user can invoke. Keyboard shortcuts, menus, and the help dialog all use the
 * same command definitions. Keys are written as the help dialog shows them: `K`, `Shift+X`,
 * `Ctrl+Z`, `.`, `Space`.
 */
export interface Command {
  readonly id: string;
  readonly group: CommandGroup;
  /** Returns the label for the current state, such as "Kill B2" or "Play". */
  title(): string;
  /** Shortcuts that work everywhere except in text fields, menus, and dialogs. */
  readonly keys: readonly string[];
  /** Extra search terms for users who do not know the command's title. */
  readonly keywords?: readonly string[] | undefined;
  /**
   * Shortcuts that work only when the main diagram has focus or nothing does, because other widgets
   * may need these keys.
   */
  readonly stageKeys?: readonly string[];
  /** Shortcuts that work only while the timeline has focus. */
  readonly timelineKeys?: readonly string[];
  /** If set, holding down the key repeats the command. */
  readonly repeats?: true;
  /** Returns true if the command can run, or else a sentence that explains why it cannot. */
  enabled(): true | string;
  /** For a toggle command, returns true if the toggle is on. */
  isPressed?(): boolean;
  /** Runs the command. If the command is disabled, shows the reason in a toast instead. */
  run(): void | Promise<void>;
}

/** Defines a command. By default, it is in its list's group, has no shortcut and is always enabled. */
export type CommandSpec = Omit<Command, 'group' | 'keys' | 'enabled'> & Partial<Command>;

/** Operations that the UI provides to commands, which have no access to the DOM. */
export interface CommandShell {
  /** Moves keyboard focus to the next (1) or previous (-1) region of the page. */
  focusRegion(direction: 1 | -1): void;
  /** Moves keyboard focus to the filter field of the Events panel. */
  focusFilter(): void;
  /** Returns the selectable entity that has keyboard focus, or null if focus is elsewhere. */
  focusedEntity(): EntityRef | null;
  /** Sends a message to screen readers immediately, through the page's status region. */
  announce(message: string): void;
  print(): void;
  reload(): void;
  /** Copies a link to the current position in the run, and reports the result to the user. */
  copyLink(): Promise<void>;
}

export interface CommandContext extends Pick<PlayerHandle, 'player' | 'director'> {
  readonly stepper: Pick<LazyStepper, 'isActive' | 'undo'>;
  readonly store: AppStore;
  readonly shell: CommandShell;
  readonly lessons: Pick<LessonPlayer, 'log'>;
  readonly sizes: Pick<SizeSwitcher, 'open'>;
  readonly questions: Pick<QuestionController, 'open'>;
}
