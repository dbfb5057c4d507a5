type Modifiers = Pick<KeyboardEvent, 'altKey' | 'ctrlKey' | 'metaKey'>;

/**
 * True if Alt, Ctrl or Command is held. Widgets leave such key presses to the browser, which uses
 * Alt+Left to go back and Ctrl+PageDown to switch tabs.
 */
export const hasBrowserModifier = ({ altKey, ctrlKey, metaKey }: Modifiers): boolean =>
  altKey || ctrlKey || metaKey;
