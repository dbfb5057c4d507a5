import { useEffect, useState } from 'react';
import type { DialogName } from '../../../app/store/app-store.ts';
import { useAppState, usePage } from '../../kit/hooks/page.ts';
import { isBlankScreenKey } from '../keyboard-shortcuts.ts';
import { BlankScreen } from './blank-screen.tsx';
import { useFullScreen } from './use-full-screen.ts';
import { useHidingControls } from './use-hiding-controls.ts';
import './wall.css';

/** What Present does to the whole window, whichever screen is open. */
export const Wall = () => (useAppState(({ presenting }) => presenting) ? <ActiveWall /> : null);

function ActiveWall() {
  const { store } = usePage();
  const [isBlank, setBlank] = useState(false);
  useFullScreen();
  useHidingControls();
  useRemoteCloses();
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent): void => {
      if (!isBlankScreenKey(event, store.getState())) return;
      event.preventDefault();
      setBlank(true);
    };
    addEventListener('keydown', onKeyDown);
    return () => removeEventListener('keydown', onKeyDown);
  }, [store]);
  return isBlank ? <BlankScreen onClose={() => setBlank(false)} /> : null;
}

/** The contents can be a tour's moment, so a remote moves on from them. */
const OVERLAYS = '[role=dialog]:not(#course), [role=menu]';
/** Closing these discards no input. A menu or a definition is not the store's dialog. */
const CLOSABLE: readonly (DialogName | null)[] = [null, 'palette', 'share', 'help'];

/** Most remotes have no Escape key, so Page Down and Page Up close what covers the wall. */
function useRemoteCloses(): void {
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
