interface Ways {
  /** Whether the keys belong to the lecture now. */
  isOn(): boolean;
  onward(): void;
  back(): void;
  leave(): void;
}

type Way = Exclude<keyof Ways, 'isOn'>;

/** What the keys of a presenter's remote mean, which also are those under a lecturer's hand. */
const MEANT: Readonly<Record<string, Way>> = {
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

function meantBy({ key, ctrlKey, metaKey, altKey, target }: KeyboardEvent): Way | undefined {
  const isElsewhere = target instanceof Element && target.closest('[role=dialog], [role=menu]');
  return ctrlKey || metaKey || altKey || isElsewhere ? undefined : MEANT[key];
}

/** In a lecture hall one key does what is proposed, then goes on; another takes it back. */
export function listenForClicker(ways: Ways): void {
  addEventListener(
    'keydown',
    (event) => {
      const way = ways.isOn() ? meantBy(event) : undefined;
      if (!way) return;
      // No other key may mean something else at the same time.
      event.preventDefault();
      event.stopImmediatePropagation();
      if (!event.repeat) ways[way]();
    },
    { capture: true },
  );
}
