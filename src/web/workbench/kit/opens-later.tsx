import { type ComponentType, cloneElement, type ReactElement, useState } from 'react';
import { loadedLater } from './later.tsx';

/** What opens from a button gets that button, whatever it looks like. */
interface Opened {
  readonly trigger: ReactElement<{ readonly onClick?: () => void }>;
}

/** Until its code is there, the button stands alone. */
export const openedLater = (load: () => Promise<ComponentType<Opened>>): ComponentType<Opened> =>
  loadedLater(load, ({ trigger }) => trigger);

interface OpensLaterProps extends Opened {
  readonly what: ComponentType<Opened>;
}

/**
 * A button and what opens from it: its code comes with the first press, and it is open from the start, since it was
 * asked for before.
 */
export function OpensLater({ what: What, trigger }: OpensLaterProps) {
  const [requested, setRequested] = useState(false);
  if (requested) return <What trigger={trigger} />;
  return cloneElement(trigger, { onClick: () => setRequested(true) });
}
