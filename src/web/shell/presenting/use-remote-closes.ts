import { useEffect } from 'react';
import type { DialogName } from '../../../app/store/app-store.ts';
import { usePage } from '../../kit/hooks/page.ts';

/** The contents can be a tour's moment, so a remote moves on from them. */
const OVERLAYS = '[role=dialog]:not(#course), [role=menu]';
/** Closing these discards no input. A menu or a definition is not the store's dialog. */
const CLOSABLE: readonly (DialogName | null)[] = [null, 'palette', 'share', 'help'];

/** Most remotes have no Escape key, so Page Down and Page Up close what covers the wall. */
export function useRemoteCloses(): void {
  const { store } = usePage();
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent): void => {
      const { key, target } = event;
      if (!key.startsWith('Page') || !CLOSABLE.includes(store.getState().dialog)) return;
      if (!(target instanceof Element && target.closest(OVERLAYS))) return;
      event.preventDefault();
      event.stopPropagation();
      // Each overlay has its own way to close and to return the focus.
      const escapeKey = { key: 'Escape', bubbles: true, cancelable: true };
      if (!event.repeat) target.dispatchEvent(new KeyboardEvent('keydown', escapeKey));
    };
    addEventListener('keydown', onKeyDown, true);
    return () => removeEventListener('keydown', onKeyDown, true);
  }, [store]);
}
