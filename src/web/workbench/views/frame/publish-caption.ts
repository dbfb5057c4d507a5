import { useEffect, useRef } from 'react';
import type { ViewAction } from '../../../../app/store/ui-state.ts';
import { usePage } from '../../../kit/hooks/page.ts';

interface PublishCaptionProps {
  /** Without a text, the cluster's caption stays. */
  readonly text: string | undefined;
  readonly action: ViewAction | null;
}

/** Shows a view's caption and suggested action while this component is mounted. */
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
