import type { AppServices } from '../../app/app.ts';
import { type FocusContext, findCommandForKey } from '../../app/commands/keyboard.ts';

const TEXT_INPUT_SELECTOR =
  'input:not([type=checkbox], [type=radio]), textarea, select, [contenteditable=true]';

/** Classifies the focused element, which determines the shortcuts that apply. */
function focusContextOf(target: EventTarget | null): FocusContext {
  if (!(target instanceof Element) || target === document.body) return 'stage';
  if (target.closest(TEXT_INPUT_SELECTOR)) return 'text';
  if (target.closest('[role=menu], [role=dialog], dialog')) return 'menu or dialog';
  if (target.closest('[data-keys=timeline]')) return 'timeline';
  return target.closest('[data-keys=stage]') || target.id === 'stage' ? 'stage' : 'widget';
}

const isApplePlatform = /Mac|iPhone|iPad/.test(navigator.platform);

/** Listens for key presses and runs the matching command from the command registry. */
export function listenForShortcuts({
  store,
  commands,
}: Pick<AppServices, 'store' | 'commands'>): void {
  window.addEventListener('keydown', (event) => {
    if (event.defaultPrevented) return;
    const { key, code, ctrlKey, metaKey, altKey, shiftKey, repeat, isComposing } = event;
    const altGraph = event.getModifierState('AltGraph');
    const modifiers = { ctrlKey, metaKey, altKey, shiftKey, altGraph };
    const { settings, dialog } = store.getState();
    const { singleKeys } = settings;
    // An open dialog may still be loading and not have focus yet. Keys pressed meanwhile are meant
    // for the dialog.
    const focus = dialog === null ? focusContextOf(event.target) : 'menu or dialog';
    const keyPress = { key, code, ...modifiers, repeat, isComposing };
    const command = findCommandForKey(keyPress, focus, commands, {
      singleKeys,
      isApple: isApplePlatform,
    });
    if (!command) return;
    event.preventDefault();
    void command.run();
  });
}
