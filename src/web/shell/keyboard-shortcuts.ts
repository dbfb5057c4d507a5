import type { AppServices } from '../../app/app.ts';
import {
  type FocusContext,
  findCommandForKey,
  shortcutsForKey,
} from '../../app/commands/keyboard.ts';
import type { AppState, DialogName } from '../../app/store/app-store.ts';
import { isApplePlatform, keyPressOf } from '../kit/key-press.ts';

const TEXT_INPUT_SELECTOR =
  'input:not([type=checkbox], [type=radio], [data-keys]), textarea, select, [contenteditable=true]';

/** The shortcuts that work while presenting. None changes the run, because a remote sends stray keys. */
const PRESENTER_COMMANDS = new Set([
  ...['presenting', 'escape', 'palette', 'help', 'share', 'copy-link'],
  ...['menu', 'say-status', 'next-region', 'previous-region'],
]);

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

/** True for the keys that a remote's black-screen button sends, unless the user is typing. */
export function isBlankScreenKey(event: KeyboardEvent, { settings, dialog }: AppState): boolean {
  if (event.defaultPrevented || event.repeat || dialog || !settings.singleKeys) return false;
  if (['text', 'menu or dialog'].includes(focusContextOf(event.target))) return false;
  const shortcuts = shortcutsForKey(keyPressOf(event), isApplePlatform);
  return shortcuts.some((keys) => ['B', 'Shift+B', '.'].includes(keys));
}

/** Listens for key presses and runs the matching command from the command registry. */
export function listenForShortcuts(
  { store, commands }: Pick<AppServices, 'store' | 'commands'>,
  isActive = (): boolean => true,
): void {
  window.addEventListener('keydown', (event) => {
    if (event.defaultPrevented || !isActive()) return;
    const { settings, dialog, course, presenting } = store.getState();
    const { singleKeys } = settings;
    const pageFocus = course === null ? focusContextOf(event.target) : 'read-only dialog';
    // An open dialog may still be loading and not have focus yet. Keys pressed meanwhile are meant
    // for the dialog.
    const focus = dialog === null ? pageFocus : dialogContextOf(dialog);
    const active = commands.filter(({ id }) => !presenting || PRESENTER_COMMANDS.has(id));
    const command = findCommandForKey(keyPressOf(event), focus, active, {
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
