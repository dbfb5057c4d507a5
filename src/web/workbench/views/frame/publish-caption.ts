import { useEffect, useRef } from 'react';
import type { ViewAction } from '../../../../app/store/ui-state.ts';
import { usePage } from '../../hooks/page.ts';

interface PublishCaptionProps {
  readonly text: string;
  readonly action: ViewAction | null;
}

/** Puts a view's sentence and its deed below the picture, for as long as it is there. */
export function PublishCaption({ text, action }: PublishCaptionProps): null {
  const { setViewCaption } = usePage().store.getState();
  const latest = useRef(action);
  latest.current = action;
  const label = action?.label;
  useEffect(() => {
    const run = (): void => latest.current?.run();
    setViewCaption({ text, action: label === undefined ? null : { label, run } });
  }, [setViewCaption, text, label]);
  useEffect(() => () => setViewCaption(null), [setViewCaption]);
  return null;
}
