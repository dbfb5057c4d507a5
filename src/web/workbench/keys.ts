import type { AppServices } from '../../app/app.ts';
import { type FocusContext, findCommandForKey } from '../../app/commands/keyboard.ts';

const TEXT = 'input:not([type=checkbox], [type=radio]), textarea, select, [contenteditable=true]';

/** Where keyboard focus is, as far as shortcuts care. */
function focusOf(target: EventTarget | null): FocusContext {
  if (!(target instanceof Element) || target === document.body) return 'stage';
  if (target.closest(TEXT)) return 'text';
  if (target.closest('[role=menu], [role=dialog], dialog')) return 'menu or dialog';
  if (target.closest('[data-keys=timeline]')) return 'timeline';
  return target.closest('[data-keys=stage]') || target.id === 'stage' ? 'stage' : 'widget';
}

const apple = /Mac|iPhone|iPad/.test(navigator.platform);

/** Lets the registry's keys reach the registry's commands. */
export function listenForKeys({ store, commands }: Pick<AppServices, 'store' | 'commands'>): void {
  window.addEventListener('keydown', (event) => {
    if (event.defaultPrevented) return;
    const { key, code, ctrlKey, metaKey, altKey, shiftKey, repeat, isComposing } = event;
    const altGraph = event.getModifierState('AltGraph');
    const held = { ctrlKey, metaKey, altKey, shiftKey, altGraph };
    const { settings, dialog } = store.getState();
    const { singleKeys } = settings;
    // A dialog may be on its way: what is typed meanwhile is meant for it.
    const focus = dialog === null ? focusOf(event.target) : 'menu or dialog';
    const press = { key, code, ...held, repeat, isComposing };
    const command = findCommandForKey(press, focus, commands, { singleKeys, isApple: apple });
    if (!command) return;
    event.preventDefault();
    void command.run();
  });
}
