import { useEffect, useState } from 'react';
import { useAppState, usePage } from '../../kit/hooks/page.ts';
import { isBlankScreenKey } from '../keyboard-shortcuts.ts';
import { BlankScreen } from './blank-screen.tsx';
import { useFullScreen } from './use-full-screen.ts';
import { useHidingControls } from './use-hiding-controls.ts';
import { useRemoteCloses } from './use-remote-closes.ts';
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
