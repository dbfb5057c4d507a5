import { useEffect, useRef } from 'react';
import type { Zoomable } from '../../../app/store/ui-state.ts';
import { usePage } from '../../kit/hooks/page.ts';

/** Registers the current view as the target of the zoom commands. */
export function useRegisterZoomTarget(picture: Zoomable): void {
  const { store } = usePage();
  const latest = useRef(picture);
  latest.current = picture;
  const canReveal = picture.zoomTo !== undefined;
  useEffect(() => {
    const target: Zoomable = {
      zoomIn: () => latest.current.zoomIn(),
      zoomOut: () => latest.current.zoomOut(),
      fit: () => latest.current.fit(),
      ...(canReveal ? { zoomTo: (selection) => latest.current.zoomTo?.(selection) ?? false } : {}),
    };
    const { setZoomable } = store.getState();
    setZoomable(target);
    return () => {
      // The next view may already have registered itself.
      if (store.getState().zoomable === target) setZoomable(null);
    };
  }, [store, canReveal]);
}
