import { useEffect, useRef } from 'react';
import type { ViewAction } from '../../../../app/store/look.ts';
import { usePage } from '../../hooks/page.ts';

interface SaysProps {
  readonly says: string;
  readonly action: ViewAction | null;
}

/** Puts a view's sentence and its deed below the picture, for as long as it is there. */
export function Says({ says, action }: SaysProps): null {
  const { setViewTelling } = usePage().store.getState();
  const latest = useRef(action);
  latest.current = action;
  const words = action?.words;
  useEffect(() => {
    const run = (): void => latest.current?.run();
    setViewTelling({ says, action: words === undefined ? null : { words, run } });
  }, [setViewTelling, says, words]);
  useEffect(() => () => setViewTelling(null), [setViewTelling]);
  return null;
}
