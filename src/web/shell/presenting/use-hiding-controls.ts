import { useLayoutEffect } from 'react';
import { usePage } from '../../kit/hooks/page.ts';

/** How long the controls stay after the pointer has stopped. */
const LINGER_MS = 3_000;
const FOCUSED_CONTROL = ':is(#tour, #presenter, #header, #playback, #stage) :focus';

/**
 * Hides the controls and the hints while the caller is mounted, except while the pointer moves or
 * the user has tabbed to one. `:focus-visible` would not do: a remote's key turns it on for the
 * button that was clicked last.
 */
export function useHidingControls(): void {
  const { sandbox } = usePage();
  useLayoutEffect(() => {
    let isTabbing = false;
    let timer: number | undefined;
    const setHidden = (isHidden: boolean): void => {
      document.documentElement.toggleAttribute('data-hides-controls', isHidden);
      sandbox.setHidesHints(isHidden);
    };
    const update = (): void =>
      setHidden(timer === undefined && !(isTabbing && document.querySelector(FOCUSED_CONTROL)));
    const onPointer = ({ type }: Event): void => {
      isTabbing &&= type === 'pointermove';
      clearTimeout(timer);
      timer = window.setTimeout(() => {
        timer = undefined;
        update();
      }, LINGER_MS);
      update();
    };
    const onKeyDown = ({ key }: KeyboardEvent): void => {
      isTabbing ||= ['Tab', 'F6'].includes(key);
    };
    const listeners = new AbortController();
    const options = { capture: true, signal: listeners.signal };
    for (const type of ['pointermove', 'pointerdown']) addEventListener(type, onPointer, options);
    for (const type of ['focusin', 'keyup']) addEventListener(type, update, options);
    addEventListener('keydown', onKeyDown, options);
    update();
    return () => {
      listeners.abort();
      clearTimeout(timer);
      setHidden(false);
    };
  }, [sandbox]);
}
