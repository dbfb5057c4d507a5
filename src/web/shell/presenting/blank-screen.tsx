import { type KeyboardEvent, useLayoutEffect, useRef } from 'react';
import { usePage } from '../../kit/hooks/page.ts';
import { hasBrowserModifier } from '../../kit/modifiers.ts';

/** Covers the screen in black, and stops time. Any key or click ends it, and does nothing else. */
export function BlankScreen({ onClose }: { onClose(): void }) {
  const { director } = usePage();
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => dialog.current?.showModal(), []);
  useLayoutEffect(() => director.hold(), [director]);
  const close = (): void => {
    // Unlike unmounting, closing returns the focus. Its event can come after the next key press.
    dialog.current?.close();
    onClose();
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (hasBrowserModifier(event.nativeEvent) || event.key === 'Shift') return;
    event.preventDefault();
    event.stopPropagation();
    if (!event.repeat) close();
  };
  return (
    <dialog
      ref={dialog}
      id="blank-screen"
      // biome-ignore lint/a11y/noRedundantRoles: the other key handlers look for this attribute.
      role="dialog"
      aria-label="The screen is blank. Press any key to continue."
      onKeyDown={onKeyDown}
      onClick={close}
      onClose={onClose}
    />
  );
}
