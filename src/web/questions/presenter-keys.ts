interface PresenterKeyHandlers {
  /** True if presenter keys are currently active. */
  isActive(): boolean;
  next(): void;
  back(): void;
  exit(): void;
}

type PresenterCommand = Exclude<keyof PresenterKeyHandlers, 'isActive'>;

/**
 * Maps keys to commands. Covers both the keys that presentation remotes send and those convenient
 * on a keyboard.
 */
const COMMAND_BY_KEY: Readonly<Record<string, PresenterCommand>> = {
  ' ': 'next',
  Enter: 'next',
  ArrowRight: 'next',
  ArrowDown: 'next',
  PageDown: 'next',
  ArrowLeft: 'back',
  ArrowUp: 'back',
  PageUp: 'back',
  Backspace: 'back',
  Escape: 'exit',
};

function commandForKey({
  key,
  ctrlKey,
  metaKey,
  altKey,
  target,
}: KeyboardEvent): PresenterCommand | undefined {
  const isInOverlay = target instanceof Element && target.closest('[role=dialog], [role=menu]');
  return ctrlKey || metaKey || altKey || isInOverlay ? undefined : COMMAND_BY_KEY[key];
}

/**
 * Listens for the keys used in presentation mode: forward (run the suggested action or advance),
 * back (undo), and exit.
 */
export function listenForPresenterKeys(handlers: PresenterKeyHandlers): void {
  addEventListener(
    'keydown',
    (event) => {
      const command = handlers.isActive() ? commandForKey(event) : undefined;
      if (!command) return;
      // Prevent the browser and the app's other shortcuts from also handling the key.
      event.preventDefault();
      event.stopImmediatePropagation();
      if (!event.repeat) handlers[command]();
    },
    { capture: true },
  );
}
