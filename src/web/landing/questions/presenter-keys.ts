interface PresenterKeyHandlers {
  /** Whether the keys belong to the lecture now. */
  isOn(): boolean;
  onward(): void;
  back(): void;
  leave(): void;
}

type PresenterCommand = Exclude<keyof PresenterKeyHandlers, 'isOn'>;

/** What the keys of a presenter's remote mean, which also are those under a lecturer's hand. */
const COMMAND_BY_KEY: Readonly<Record<string, PresenterCommand>> = {
  ' ': 'onward',
  Enter: 'onward',
  ArrowRight: 'onward',
  ArrowDown: 'onward',
  PageDown: 'onward',
  ArrowLeft: 'back',
  ArrowUp: 'back',
  PageUp: 'back',
  Backspace: 'back',
  Escape: 'leave',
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

/** In a lecture hall one key does what is proposed, then goes on; another takes it back. */
export function listenForPresenterKeys(handlers: PresenterKeyHandlers): void {
  addEventListener(
    'keydown',
    (event) => {
      const command = handlers.isOn() ? commandForKey(event) : undefined;
      if (!command) return;
      // No other key may mean something else at the same time.
      event.preventDefault();
      event.stopImmediatePropagation();
      if (!event.repeat) handlers[command]();
    },
    { capture: true },
  );
}
