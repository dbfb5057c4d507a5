interface PresenterKeyHandlers {
  /** Whether the keys belong to the lecture now. */
  isOn(): boolean;
  onward(): void;
  back(): void;
  leave(): void;
}

type PresenterCommand = Exclude<keyof PresenterKeyHandlers, 'isOn'>;

/** What the keys of a presenter's remote mean, which also are those under a lecturer's hand. */
const MEANT: Readonly<Record<string, PresenterCommand>> = {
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

function meantBy({
  key,
  ctrlKey,
  metaKey,
  altKey,
  target,
}: KeyboardEvent): PresenterCommand | undefined {
  const isElsewhere = target instanceof Element && target.closest('[role=dialog], [role=menu]');
  return ctrlKey || metaKey || altKey || isElsewhere ? undefined : MEANT[key];
}

/** In a lecture hall one key does what is proposed, then goes on; another takes it back. */
export function listenForClicker(handlers: PresenterKeyHandlers): void {
  addEventListener(
    'keydown',
    (event) => {
      const command = handlers.isOn() ? meantBy(event) : undefined;
      if (!command) return;
      // No other key may mean something else at the same time.
      event.preventDefault();
      event.stopImmediatePropagation();
      if (!event.repeat) handlers[command]();
    },
    { capture: true },
  );
}
