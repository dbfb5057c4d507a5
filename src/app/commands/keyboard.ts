import type { Command } from './command.ts';

export interface KeyPress
  extends Pick<
    KeyboardEvent,
    'key' | 'code' | 'ctrlKey' | 'metaKey' | 'altKey' | 'shiftKey' | 'repeat'
  > {
  /** True if AltGr is held. Some layouts need it to type `[ ] { } \`. */
  readonly altGraph: boolean;
}

/** The kind of element that has keyboard focus, which determines the active shortcuts. */
export type FocusContext =
  'text' | 'menu or dialog' | 'read-only dialog' | 'timeline' | 'widget' | 'stage';

export interface ShortcutOptions {
  /** True if single-key shortcuts are enabled. WCAG 2.1.4 requires a way to turn them off. */
  readonly singleKeys: boolean;
  /** True on Apple systems, where shortcuts use Command instead of Control. */
  readonly isApple: boolean;
}

const LETTER = /^[a-z]$/i;
const DIGIT = /^\d$/;
const NAMED_KEY = /^(?: |Escape|Home|End|F2|F6|Arrow\w+|Page\w+)$/;
/** ASCII punctuation. */
const SYMBOL = /^[!-/:-@[-`{-~]$/;
/** The symbols in shortcuts that many layouts type with AltGr. */
const ALT_GRAPH_SYMBOL = /^[[\]{}\\]$/;
const NON_ASCII_LETTER = /^(?![a-z])[\p{L}\p{M}]+$/iu;
const LATIN_LETTER = /\p{Script=Latin}/u;

/** What the US layout types, without and with Shift, on keys that other alphabets use for letters. */
const US_SYMBOLS: Readonly<Record<string, string>> = {
  BracketLeft: '[{',
  BracketRight: ']}',
  Backslash: '\\|',
  Comma: ',<',
  Period: '.>',
  Slash: '/?',
  Minus: '-_',
  Equal: '=+',
};

/**
 * On layouts whose digits need Shift, the bare key stands for the digit, which leaves Shift plus the
 * digit free for its own shortcut. These digits are the exceptions: their bare keys type `+` (Czech)
 * and `-` (French), which are shortcuts themselves, and Shift+0 is not a shortcut.
 */
const DIGITS_TYPED_WITH_SHIFT = '016';

const withShift = ({ shiftKey }: KeyPress, name: string): string =>
  shiftKey ? `Shift+${name}` : name;

/** Returns the shortcut for the character that was typed, or for a named key such as Home. */
function typedShortcut(press: KeyPress): string | undefined {
  const { key, code } = press;
  // Whether a symbol needs Shift depends on the layout, so Shift is not part of its shortcut.
  if (SYMBOL.test(key)) return key;
  if (DIGIT.test(key))
    return code.startsWith('Digit') && DIGITS_TYPED_WITH_SHIFT.includes(key)
      ? key
      : withShift(press, key);
  if (NAMED_KEY.test(key)) return withShift(press, key === ' ' ? 'Space' : key);
  // Caps Lock changes a letter's case, so only the Shift key counts.
  const upper = key.toUpperCase();
  return LETTER.test(upper) ? withShift(press, upper) : undefined;
}

/**
 * Returns the shortcut that the physical key has on the US layout. This applies to the digit row,
 * and to keys that type a letter outside A to Z.
 */
function physicalShortcut(press: KeyPress): string | undefined {
  const { key, code, shiftKey } = press;
  if (code.startsWith('Digit')) return withShift(press, code.slice(-1));
  if (!NON_ASCII_LETTER.test(key)) return undefined;
  if (code.startsWith('Key')) return withShift(press, code.slice(-1));
  // Latin layouts can type these symbols, on other keys.
  return LATIN_LETTER.test(key) ? undefined : US_SYMBOLS[code]?.[Number(shiftKey)];
}

/** True if Alt is held to type a symbol, and not as part of a browser or system shortcut. */
function typesSymbolWithAlt(press: KeyPress, isApple: boolean): boolean {
  const { key, ctrlKey, altKey, metaKey, altGraph } = press;
  if (metaKey || !SYMBOL.test(key)) return false;
  if (isApple) return !ctrlKey;
  // Windows reports AltGr as Ctrl+Alt, and also accepts those two keys in its place.
  if (ctrlKey) return altKey && (altGraph || ALT_GRAPH_SYMBOL.test(key));
  return altGraph;
}

/**
 * Returns the shortcuts that a key press can mean, written like `Ctrl+Shift+Z`. The typed character
 * comes first, and the physical key is the fallback.
 */
export function shortcutsForKey(press: KeyPress, isApple: boolean): readonly string[] {
  const { key, ctrlKey, metaKey, altKey, altGraph } = press;
  if (altKey || altGraph) return typesSymbolWithAlt(press, isApple) ? [key] : [];
  // Undo and redo take Control on a Mac too, as they do in released embeds of a log.
  if (isApple ? ctrlKey && !/^[yz]$/i.test(key) : metaKey) return [];
  const prefix = ctrlKey || metaKey ? 'Ctrl+' : '';
  return [typedShortcut(press), physicalShortcut(press)].flatMap((name) =>
    name ? [prefix + name] : [],
  );
}

/**
 * True if the shortcut is disabled when single-key shortcuts are off. Ctrl chords, F2, F6, and
 * Escape type no character, so they stay enabled.
 */
const isSingleKeyShortcut = (keys: string): boolean =>
  !/^(?:Ctrl\+|(?:Shift\+)?F6$|F2$|Escape$)/.test(keys);

function activeShortcuts(command: Command, focus: FocusContext): readonly string[] {
  switch (focus) {
    case 'text':
      // A text field needs most keys, including Ctrl+Z. Only the shortcuts for search and for
      // moving focus stay active.
      return command.keys.filter((keys) => keys.endsWith('F6') || keys === 'Ctrl+K');
    case 'menu or dialog':
      return [];
    case 'read-only dialog':
      return command.keys.filter((keys) => keys === 'Ctrl+K');
    case 'timeline':
      return [...command.keys, ...(command.timelineKeys ?? [])];
    case 'stage':
      return [...command.keys, ...(command.stageKeys ?? [])];
    case 'widget':
      return command.keys;
  }
}

export function findCommandForKey(
  press: KeyPress,
  focus: FocusContext,
  commands: readonly Command[],
  { singleKeys, isApple }: ShortcutOptions,
): Command | null {
  const [found] = shortcutsForKey(press, isApple)
    .filter((keys) => singleKeys || !isSingleKeyShortcut(keys))
    .flatMap((keys) =>
      commands.filter((command) => activeShortcuts(command, focus).includes(keys)),
    );
  return found && (found.repeats || !press.repeat) ? found : null;
}
