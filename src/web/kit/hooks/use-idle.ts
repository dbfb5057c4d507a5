import { useEffect, useState } from 'react';
import { whenIdle } from '../../../app/browser/browser.ts';

/** Returns false until the browser first becomes idle, and true from then on. */
export function useIdle(): boolean {
  const [idle, setIdle] = useState(false);
  useEffect(() => whenIdle(() => setIdle(true)), []);
  return idle;
}
