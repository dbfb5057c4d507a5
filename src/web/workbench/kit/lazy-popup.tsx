import { type ComponentType, cloneElement, type ReactElement, useState } from 'react';
import { lazyComponent } from './lazy-component.tsx';

/** What opens from a button gets that button, whatever it looks like. */
interface PopupProps {
  readonly trigger: ReactElement<{ readonly onClick?: () => void }>;
}

/** Until its code is there, the button stands alone. */
export const lazyPopup = (
  load: () => Promise<ComponentType<PopupProps>>,
): ComponentType<PopupProps> => lazyComponent(load, ({ trigger }) => trigger);

interface LazyPopupTriggerProps extends PopupProps {
  readonly popup: ComponentType<PopupProps>;
}

/**
 * A button and what opens from it: its code comes with the first press, and it is open from the start, since it was
 * asked for before.
 */
export function LazyPopupTrigger({ popup: Popup, trigger }: LazyPopupTriggerProps) {
  const [requested, setRequested] = useState(false);
  if (requested) return <Popup trigger={trigger} />;
  return cloneElement(trigger, { onClick: () => setRequested(true) });
}
