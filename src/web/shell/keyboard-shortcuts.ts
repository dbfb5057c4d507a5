import type { AppServices } from '../../app/app.ts';
import { type FocusContext, findCommandForKey } from '../../app/commands/keyboard.ts';
import type { DialogName } from '../../app/store/app-store.ts';
import { isApplePlatform, keyPressOf } from '../kit/key-press.ts';

const TEXT_INPUT_SELECTOR =
  'input:not([type=checkbox], [type=radio], [data-keys]), textarea, select, [contenteditable=true]';

/** Classifies the focused element, which determines the shortcuts that apply. */
function focusContextOf(target: EventTarget | null): FocusContext {
  if (!(target instanceof Element) || target === document.body) return 'stage';
  if (target.closest(TEXT_INPUT_SELECTOR)) return 'text';
  if (target.closest('[role=menu], [role=dialog]')) return 'menu or dialog';
  if (target.closest('[data-keys=timeline]')) return 'timeline';
  const isStage = target.matches('#stage, [data-frame=picture]');
  return isStage || target.closest('[data-keys=stage]') ? 'stage' : 'widget';
}

/** Search may replace a dialog only if that discards no input. */
const dialogContextOf = (dialog: DialogName): FocusContext =>
  dialog === 'help' || dialog === 'about' ? 'read-only dialog' : 'menu or dialog';

/** Listens for key presses and runs the matching command from the command registry. */
export function listenForShortcuts(
  { store, commands }: Pick<AppServices, 'store' | 'commands'>,
  isActive = (): boolean => true,
): void {
  window.addEventListener('keydown', (event) => {
    if (event.defaultPrevented || !isActive()) return;
    const { settings, dialog, course } = store.getState();
    const { singleKeys } = settings;
    const pageFocus = course === null ? focusContextOf(event.target) : 'read-only dialog';
    // An open dialog may still be loading and not have focus yet. Keys pressed meanwhile are meant
    // for the dialog.
    const focus = dialog === null ? pageFocus : dialogContextOf(dialog);
    const command = findCommandForKey(keyPressOf(event), focus, commands, {
      singleKeys,
      isApple: isApplePlatform,
    });
    if (!command) return;
    // Page Up and Page Down scroll the page unless their command can run.
    if (event.key.startsWith('Page') && command.enabled() !== true) return;
    event.preventDefault();
    void command.run();
  });
}
