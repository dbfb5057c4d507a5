import { useEffect, useState } from 'react';
import { whenIdle } from '../../../app/browser/browser.ts';
import { isOpening } from '../../../app/run/opened-after-acts.ts';
import { usePage } from './page.ts';

/** Returns false until the link has opened and the browser has become idle, and true from then on. */
export function useIdle(): boolean {
  const { player } = usePage();
  const [idle, setIdle] = useState(false);
  useEffect(() => {
    const check = (): void => {
      if (isOpening(player)) void player.settled().then(() => whenIdle(check));
      else setIdle(true);
    };
    return whenIdle(check);
  }, [player]);
  return idle;
}
