import { useEffect } from 'react';
import { usePage } from '../../kit/hooks/page.ts';

interface KeyboardLock {
  lock(keys: readonly string[]): Promise<void>;
  unlock(): void;
}

/** Only Chromium has this. It lets Escape close a dialog without leaving full screen. */
const { keyboard } = navigator as { readonly keyboard?: KeyboardLock };

/** Present works in a window too, so a refusal needs no message. */
const ignore = (): void => {};

/** Fills the screen while the caller is mounted, unless a link rather than a press has started Present. */
export function useFullScreen(): void {
  const { store } = usePage();
  useEffect(() => {
    if (!document.fullscreenEnabled || !navigator.userActivation?.isActive) return;
    // Other browsers use Escape to leave full screen, and do not send the key to the page.
    const onChange = (): void => {
      const { dialog, openDialog, setPresenting } = store.getState();
      if (document.fullscreenElement) return;
      if (dialog) openDialog(null);
      else setPresenting(false);
    };
    document.addEventListener('fullscreenchange', onChange);
    const entered = document.documentElement.requestFullscreen();
    keyboard?.lock(['Escape']).catch(ignore);
    entered.catch(ignore);
    return () => {
      document.removeEventListener('fullscreenchange', onChange);
      keyboard?.unlock();
      entered.then(() => document.exitFullscreen()).catch(ignore);
    };
  }, [store]);
}
