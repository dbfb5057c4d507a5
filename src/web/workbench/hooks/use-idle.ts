import { useEffect, useState } from 'react';
import { whenIdle } from '../../../app/browser/browser.ts';

/** True from the first moment on in which the browser has nothing else to do. */
export function useIdle(): boolean {
  const [idle, setIdle] = useState(false);
  useEffect(() => whenIdle(() => setIdle(true)), []);
  return idle;
}
