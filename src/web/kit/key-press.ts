import { type KeyPress, shortcutsForKey } from '../../app/commands/keyboard.ts';

export const isApplePlatform = /Mac|iPhone|iPad/.test(navigator.platform);

export function keyPressOf(event: KeyboardEvent): KeyPress {
  // A browser's autofill sends `keydown` events that have none of these members.
  const { key = '', code = '', ctrlKey, metaKey, altKey, shiftKey, repeat } = event;
  const altGraph = key !== '' && event.getModifierState('AltGraph');
  return { key, code, ctrlKey, metaKey, altKey, shiftKey, repeat, altGraph };
}

/** True if the key press means `keys`, such as `S`, on the user's keyboard layout. */
export const isShortcut = (event: KeyboardEvent, keys: string): boolean =>
  shortcutsForKey(keyPressOf(event), isApplePlatform).includes(keys);

/** Writes a shortcut for this keyboard. On a Mac, Command takes the place of Ctrl. */
export const formatShortcut = (keys: string): string =>
  isApplePlatform ? keys.replace('Ctrl+', 'Cmd+') : keys;
