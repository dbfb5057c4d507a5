import { type ComponentType, cloneElement, type ReactElement, useState } from 'react';
import { lazyComponent } from './lazy-component.tsx';

/** A popup receives the button that opens it, and renders that button itself. */
interface PopupProps {
  readonly trigger: ReactElement<{ readonly onClick?: () => void }>;
}

/** Returns a lazily loaded popup that renders only its trigger button until its code has loaded. */
export const lazyPopup = (
  load: () => Promise<ComponentType<PopupProps>>,
): ComponentType<PopupProps> => lazyComponent(load, ({ trigger }) => trigger);

interface LazyPopupTriggerProps extends PopupProps {
  readonly popup: ComponentType<PopupProps>;
}

/**
 * Renders `trigger`, and mounts the lazy popup on the first click. The popup must be open on mount,
 * since that click has already happened.
 */
export function LazyPopupTrigger({ popup: Popup, trigger }: LazyPopupTriggerProps) {
  const [requested, setRequested] = useState(false);
  if (requested) return <Popup trigger={trigger} />;
  return cloneElement(trigger, { onClick: () => setRequested(true) });
}
