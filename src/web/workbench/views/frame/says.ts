import { useEffect, useRef } from 'react';
import type { ViewDeed } from '../../../../app/store/look.ts';
import { usePage } from '../../hooks/page.ts';

interface SaysProps {
  readonly says: string;
  readonly deed: ViewDeed | null;
}

/** Puts a view's sentence and its deed below the picture, for as long as it is there. */
export function Says({ says, deed }: SaysProps): null {
  const { setViewTelling } = usePage().store.getState();
  const latest = useRef(deed);
  latest.current = deed;
  const words = deed?.words;
  useEffect(() => {
    const run = (): void => latest.current?.run();
    setViewTelling({ says, deed: words === undefined ? null : { words, run } });
  }, [setViewTelling, says, words]);
  useEffect(() => () => setViewTelling(null), [setViewTelling]);
  return null;
}
