import type { Command } from './command.ts';

/** The fields of a keyboard event that are used to match shortcuts. */
export interface KeyPress {
  readonly key: string;
  readonly code: string;
  readonly ctrlKey: boolean;
  readonly metaKey: boolean;
  readonly altKey: boolean;
  readonly shiftKey: boolean;
  readonly repeat: boolean;
  /** True while an input method is composing text. Such key presses are never shortcuts. */
  readonly isComposing: boolean;
  /** True if AltGr is held. Some layouts need it to type `[ ] { } \`. */
  readonly altGraph: boolean;
}

/** The kind of element that has keyboard focus, which determines the active shortcuts. */
export type FocusContext = 'text' | 'menu or dialog' | 'timeline' | 'widget' | 'stage';

export interface ShortcutOptions {
  /** True if single-key shortcuts are enabled. WCAG 2.1.4 requires a way to turn them off. */
  readonly singleKeys: boolean;
  /** True on Apple systems, where shortcuts use Command instead of Control. */
  readonly isApple: boolean;
}

const LETTER = /^[A-Z]$/;
const DIGIT = /^[1-9]$/;
const NAMED_KEY = /^(?:Space|Escape|Home|End|F2|F6|Arrow\w+|Page\w+)$/;

interface Chord {
  readonly ctrl: boolean;
  readonly shift: boolean;
  readonly key: string;
}

function parseChord(keys: string): Chord {
  const parts = keys === '+' ? ['+'] : keys.split('+');
  return {
    ctrl: parts.includes('Ctrl'),
    shift: parts.includes('Shift'),
    key: parts.at(-1) ?? '',
  };
}

const UNICODE_LETTER = /^\p{L}$/u;

/**
 * Returns the typed character in uppercase. For a non-Latin letter, returns the Latin letter of the
 * physical key instead.
 */
function letterOf({ key, code }: KeyPress): string {
  const typed = key.toUpperCase();
  return !LETTER.test(typed) && UNICODE_LETTER.test(typed) ? code.replace(/^Key/, '') : typed;
}

const keyName = ({ key }: KeyPress): string => (key === ' ' ? 'Space' : key);

/**
 * Returns the digit of a key press. Falls back to the physical key, because Shift plus a digit
 * types different characters on different layouts.
 */
const digitOf = ({ key, code }: KeyPress): string =>
  DIGIT.test(key) ? key : code.replace(/^Digit/, '');

function matchesKey(press: KeyPress, { key, shift }: Chord): boolean {
  if (LETTER.test(key)) return press.shiftKey === shift && letterOf(press) === key;
  if (DIGIT.test(key)) return press.shiftKey === shift && digitOf(press) === key;
  if (NAMED_KEY.test(key)) return press.shiftKey === shift && keyName(press) === key;
  // Match symbols by character only, because whether they need Shift or AltGr depends on the
  // layout.
  return press.key === key;
}

/** True if the key press matches `keys`, a shortcut written like `Ctrl+Shift+Z`. */
function matchesChord(press: KeyPress, keys: string, apple: boolean): boolean {
  const chord = parseChord(keys);
  const primaryModifier = apple ? press.metaKey : press.ctrlKey;
  const otherModifier = apple ? press.ctrlKey : press.metaKey;
  // Some systems report AltGr as Control plus Alt.
  const modifiersMatch =
    press.altGraph || (!press.altKey && primaryModifier === chord.ctrl && !otherModifier);
  return modifiersMatch && matchesKey(press, chord);
}

/**
 * True if the shortcut is disabled when single-key shortcuts are off. Ctrl chords, F2, F6, and
 * Escape type no character, so they stay enabled.
 */
const isSingleKeyShortcut = (keys: string): boolean =>
  !/^(?:Ctrl\+|(?:Shift\+)?F6$|F2$|Escape$)/.test(keys);

/** Returns the command's shortcuts that are active in the given focus context. */
function activeShortcuts(command: Command, focus: FocusContext): readonly string[] {
  switch (focus) {
    case 'text':
      // A text field needs most keys, including Ctrl+Z. Only the shortcuts for search and for
      // moving focus stay active.
      return command.keys.filter((keys) => keys.endsWith('F6') || keys === 'Ctrl+K');
    case 'menu or dialog':
      return [];
    case 'timeline':
      return [...command.keys, ...(command.timelineKeys ?? [])];
    case 'stage':
      return [...command.keys, ...(command.stageKeys ?? [])];
    case 'widget':
      return command.keys;
  }
}

/** Returns the command bound to a key press, or null if there is none. */
export function findCommandForKey(
  press: KeyPress,
  focus: FocusContext,
  commands: readonly Command[],
  { singleKeys, isApple }: ShortcutOptions,
): Command | null {
  if (press.isComposing) return null;
  const found = commands.find((command) =>
    activeShortcuts(command, focus).some(
      (keys) => (singleKeys || !isSingleKeyShortcut(keys)) && matchesChord(press, keys, isApple),
    ),
  );
  return found && (found.repeats || !press.repeat) ? found : null;
}
