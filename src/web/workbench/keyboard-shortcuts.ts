import type { AppServices } from '../../app/app.ts';
import { type FocusContext, findCommandForKey } from '../../app/commands/keyboard.ts';

const TEXT_INPUT_SELECTOR =
  'input:not([type=checkbox], [type=radio]), textarea, select, [contenteditable=true]';

/** Where keyboard focus is, as far as shortcuts care. */
function focusContextOf(target: EventTarget | null): FocusContext {
  if (!(target instanceof Element) || target === document.body) return 'stage';
  if (target.closest(TEXT_INPUT_SELECTOR)) return 'text';
  if (target.closest('[role=menu], [role=dialog], dialog')) return 'menu or dialog';
  if (target.closest('[data-keys=timeline]')) return 'timeline';
  return target.closest('[data-keys=stage]') || target.id === 'stage' ? 'stage' : 'widget';
}

const isApplePlatform = /Mac|iPhone|iPad/.test(navigator.platform);

/** Lets the registry's keys reach the registry's commands. */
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
    // A dialog may be on its way: what is typed meanwhile is meant for it.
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
